package org.chancery.features.accounts.console;

import com.vaadin.flow.component.Html;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.RouteParameters;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.page.HtmlPage;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.EngineException;

/** A console page that is written as plain HTML. Each navigation draws it again. */
abstract class AbstractBookView extends AbstractConsoleView implements BeforeEnterObserver {

    static final String ROUTE = BookPageWriter.CONSOLE_ROOT + "/:book(" + BookContext.BOOK + ")";

    final transient BookContext context;
    private RouteParameters route;

    AbstractBookView(BookContext context) {
        super("books.title");
        this.context = context;
        addClassName("books");
    }

    /** Adds the content. An {@link EngineException} replaces it with an explanation. */
    abstract void write(HtmlPage page);

    /** Adds components below the HTML. */
    void addControls(HtmlPage page) {}

    @Override
    public final void beforeEnter(BeforeEnterEvent event) {
        removeAll();
        route = event.getRouteParameters();
        HtmlPage page = new HtmlPage(
                context.messages(), getLocale(), event.getLocation().getQueryParameters()::getSingleParameter);
        try {
            write(page);
            setPageTitle(page.title());
            add(new Html(HtmlPage.toHtml(page.content())));
            addControls(page);
        } catch (EngineException error) {
            removeAll();
            setPageTitle(t("books.title"));
            add(Widgets.styled(new Anchor(BookPageWriter.CONSOLE_ROOT, t("books.all")), "back"));
            add(new H1(t("books.title")), context.errors().banner(error, getLocale()));
        }
    }

    final String routeParameter(String name) {
        return route.get(name).orElseThrow();
    }

    final BookPageWriter writer(HtmlPage page) {
        return new BookPageWriter(context, page, CurrentUser.actor(), routeParameter("book"));
    }
}
