package org.chancery.features.accounts.console;

import com.vaadin.flow.router.Route;
import jakarta.annotation.security.PermitAll;
import org.chancery.console.page.HtmlPage;

/** Shows an account's transfers. */
@Route(AbstractBookView.ROUTE + "/statement")
@PermitAll
public class StatementView extends AbstractBookView {

    StatementView(BookContext context) {
        super(context);
    }

    @Override
    void write(HtmlPage page) {
        writer(page).writeStatement();
    }
}
