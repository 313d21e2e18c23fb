package org.chancery.features.accounts.console;

import com.vaadin.flow.router.Route;
import jakarta.annotation.security.PermitAll;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.page.HtmlPage;

/** Lists the books that the user may read. */
@Route(BookPageWriter.CONSOLE_ROOT)
@PermitAll
public class BooksView extends AbstractBookView {

    BooksView(BookContext context) {
        super(context);
    }

    @Override
    void write(HtmlPage page) {
        BookPageWriter.writeList(context, page.heading(t("books.title")).lead(t("books.lead")), CurrentUser.actor());
    }
}
