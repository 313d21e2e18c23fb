package org.chancery.console.shell;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.router.HasDynamicTitle;

/** Base class for views: the column of text and forms inside a layout. */
public abstract class AbstractConsoleView extends Div implements HasDynamicTitle {

    private String title;

    /** @param titleKey message key of the browser tab's title */
    protected AbstractConsoleView(String titleKey) {
        this.title = t(titleKey);
        addClassName("screen");
    }

    @Override
    public String getPageTitle() {
        return title + " · " + t("product.name");
    }

    /** Sets the page title once the content is known. */
    protected void setPageTitle(String name) {
        this.title = name;
    }

    /** Translates a key into the user's language, with {@link java.text.MessageFormat} parameters. */
    protected final String t(String key, Object... parameters) {
        return getTranslation(key, parameters);
    }

    protected static Span text(String text) {
        return new Span(text);
    }
}
