package org.chancery.features.accounts.console;

import com.vaadin.flow.router.Route;
import jakarta.annotation.security.PermitAll;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.page.HtmlPage;

/** Shows the fund-flow diagram of an account. */
@Route(AbstractBookView.ROUTE + "/flow")
@PermitAll
public class FundFlowView extends AbstractBookView {

    FundFlowView(BookContext context) {
        super(context);
        addClassName("wide");
    }

    @Override
    void write(HtmlPage page) {
        new FundFlowWriter(context, page, CurrentUser.actor(), routeParameter("book")).write();
    }
}
