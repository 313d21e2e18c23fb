package org.chancery.features.registers.console;

import com.vaadin.flow.component.Html;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.QueryParameters;
import java.util.function.Consumer;
import org.chancery.console.page.HtmlPage;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.EngineException;
import org.chancery.features.registers.RegisterService.Register;

/** A page of one register. Its whole state is in the URL, and each navigation draws it again. */
abstract class AbstractRegisterView extends AbstractConsoleView implements BeforeEnterObserver {

    static final String ROUTE = "registers/:register([\\w-]+)";

    final transient RegisterContext context;
    transient Register register;
    transient RegisterFormatter formatter;
    private QueryParameters query;

    AbstractRegisterView(RegisterContext context) {
        super("registers.title");
        this.context = context;
        addClassName("registers");
    }

    /** Adds the content. An {@link EngineException} replaces it with an explanation. */
    abstract void show(BeforeEnterEvent event);

    @Override
    public final void beforeEnter(BeforeEnterEvent event) {
        removeAll();
        query = event.getLocation().getQueryParameters();
        try {
            String name = event.getRouteParameters().get("register").orElseThrow();
            register = context.registers().get(RegistersConsoleModule.reader(), name);
            formatter = context.formatter(register, getLocale());
            show(event);
        } catch (EngineException error) {
            removeAll();
            addHeading("registers", t("registers.all"), t("registers.title"));
            add(context.errors().banner(error, getLocale()));
        }
    }

    /** Adds a page that the portal also shows. */
    final void addPage(Consumer<HtmlPage> writer) {
        HtmlPage page = new HtmlPage(context.messages(), getLocale(), query::getSingleParameter);
        writer.accept(page);
        setPageTitle(page.title());
        add(new Html(HtmlPage.toHtml(page.content())));
        getElement().executeJs("this.querySelector('[autofocus]')?.focus()");
    }

    final void addHeading(String backUrl, String backText, String title) {
        setPageTitle(title);
        add(Widgets.styled(new Anchor(backUrl, backText), "back"), new H1(title));
    }

    /** Returns a query parameter; empty if it is missing. */
    final String parameter(String name) {
        return query.getSingleParameter(name).orElse("").strip();
    }

    /** Returns a query parameter that is a natural number, or else the fallback. */
    final int number(String name, int fallback) {
        return parameter(name).matches("[1-9]\\d{0,8}") ? Integer.parseInt(parameter(name)) : fallback;
    }

    /**
     * Returns a URL of this register.
     *
     * @param path empty, or starting with a slash
     * @param parameters alternating names and values; empty values are omitted
     */
    final String url(String path, Object... parameters) {
        return RegisterPageWriter.withQuery(
                "registers/" + register.declaration().name() + path, parameters);
    }
}
