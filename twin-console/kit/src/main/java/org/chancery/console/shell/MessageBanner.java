package org.chancery.console.shell;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;

/** A boxed message at the top of a view, which screen readers announce when it appears. */
public class MessageBanner extends Div {

    /** The message type. Each has its own label and icon, so that it does not depend on colour alone. */
    public enum Kind {
        DONE,
        NOTE,
        PROBLEM
    }

    public MessageBanner(Kind kind, String title, String text, Component... content) {
        addClassNames("notice", "notice-" + kind.name().toLowerCase(java.util.Locale.ROOT));
        getElement().setAttribute("role", kind == Kind.PROBLEM ? "alert" : "status");
        Paragraph heading = Widgets.styled(new Paragraph(title), "notice-title");
        add(heading);
        if (!text.isEmpty()) {
            add(new Paragraph(text));
        }
        add(content);
    }

    public static MessageBanner done(String title, String text, Component... content) {
        return new MessageBanner(Kind.DONE, title, text, content);
    }

    public static MessageBanner note(String title, String text, Component... content) {
        return new MessageBanner(Kind.NOTE, title, text, content);
    }

    public static MessageBanner problem(String title, String text, Component... content) {
        return new MessageBanner(Kind.PROBLEM, title, text, content);
    }
}
