package org.chancery.features.accounts.console;

import com.vaadin.flow.router.Route;
import jakarta.annotation.security.PermitAll;
import org.chancery.console.page.HtmlPage;

/** Shows a book's accounts and its latest transfers. */
@Route(AbstractBookView.ROUTE)
@PermitAll
public class BookView extends AbstractBookView {

    BookView(BookContext context) {
        super(context);
    }

    @Override
    void write(HtmlPage page) {
        writer(page).writeBook();
    }
}
