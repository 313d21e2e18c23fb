package org.chancery.features.accounts.console;

import com.vaadin.flow.router.Route;
import jakarta.annotation.security.PermitAll;
import org.chancery.console.page.HtmlPage;

/** Shows a transfer with its case and its proof. */
@Route(AbstractBookView.ROUTE + "/transfers/:id(" + BookContext.TRANSFER + ")")
@PermitAll
public class TransferView extends AbstractBookView {

    TransferView(BookContext context) {
        super(context);
    }

    @Override
    void write(HtmlPage page) {
        writer(page).writeTransfer(routeParameter("id"));
    }
}
