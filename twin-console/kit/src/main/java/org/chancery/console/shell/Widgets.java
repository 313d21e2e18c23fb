package org.chancery.console.shell;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;

/** Creates the small elements that the console's stylesheets define. All texts are already translated. */
public final class Widgets {

    private Widgets() {}

    public static <T extends Component> T styled(T component, String... classNames) {
        component.addClassNames(classNames);
        return component;
    }

    public static Div box(String className, Component... content) {
        Div box = new Div(content);
        box.setClassName(className);
        return box;
    }

    public static Span span(String className, String text) {
        Span span = new Span(text);
        span.setClassName(className);
        return span;
    }

    /** Creates the introduction below a page's heading. */
    public static Paragraph lead(String text) {
        return styled(new Paragraph(text), "lead");
    }

    public static Paragraph hint(String text) {
        return styled(new Paragraph(text), "hint");
    }

    public static Paragraph muted(String text) {
        return styled(new Paragraph(text), "muted");
    }

    /** Creates the placeholder for a list without items. */
    public static Div emptyState(String text) {
        return box("empty", new Paragraph(text));
    }

    /** Creates a link to a file. The router ignores it, so the current view stays open. */
    public static Anchor downloadLink(String url, String text) {
        return downloadLink(url, "", text);
    }

    /** @param file the suggested file name; empty for the one that the server gives */
    public static Anchor downloadLink(String url, String file, String text) {
        Anchor link = new Anchor(url, text);
        link.getElement().setAttribute("download", file);
        link.setRouterIgnore(true);
        return link;
    }

    /** Returns a department's name in the user's language, or its code if it has no name. */
    public static String departmentName(Component view, String code) {
        String name = view.getTranslation("org." + code);
        return name.equals("org." + code) ? code : name;
    }
}
