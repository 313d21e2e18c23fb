package org.chancery.console.page;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.chancery.console.search.TextIndex;
import org.chancery.console.shell.MessageBanner;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.nodes.TextNode;

/** Creates the plain HTML counterparts of the console's widgets. All texts are already translated, and are escaped. */
public final class HtmlElements {

    private HtmlElements() {}

    /** @param classNames separated by spaces; may be empty */
    public static Element element(String tag, String classNames, Node... children) {
        Element element = new Element(tag).appendChildren(List.of(children));
        return classNames.isEmpty() ? element : element.attr("class", classNames);
    }

    public static Element element(String tag, String classNames, String text) {
        return element(tag, classNames, text(text));
    }

    public static Node text(String text) {
        return new TextNode(text);
    }

    public static Element paragraph(String text) {
        return element("p", "", text);
    }

    public static Element paragraph(Node... children) {
        return element("p", "", children);
    }

    /** Creates a section with a second-level heading. */
    public static Element section(String heading, Node... children) {
        return element("section", "", element("h2", "", heading)).appendChildren(List.of(children));
    }

    /** @param url relative to the application's root */
    public static Element anchor(String url, String text) {
        return element("a", "", text).attr("href", url);
    }

    /** Creates a list with the tag {@code ul} or {@code ol}. */
    public static Element list(String tag, List<String> items) {
        return new Element(tag)
                .appendChildren(
                        items.stream().map(item -> element("li", "", item)).toList());
    }

    /** Creates a list of names and values. */
    public static Element facts(Collection<Map.Entry<String, String>> facts) {
        Element list = element("dl", "facts");
        facts.forEach(fact -> list.appendChild(
                element("div", "", element("dt", "", fact.getKey()), element("dd", "", fact.getValue()))));
        return list;
    }

    /** @param text may be empty */
    public static Element notice(MessageBanner.Kind kind, String title, String text) {
        Element notice = element(
                        "div",
                        "notice notice-" + kind.name().toLowerCase(Locale.ROOT),
                        element("p", "notice-title", title))
                .attr("role", kind == MessageBanner.Kind.PROBLEM ? "alert" : "status");
        return text.isEmpty() ? notice : notice.appendChild(paragraph(text));
    }

    public static Element emptyState(String text) {
        return element("div", "empty", paragraph(text));
    }

    public static Element input(String id, String name, String value) {
        return new Element("input").id(id).attr("name", name).attr("value", value);
    }

    /**
     * Labels a control that has an id.
     *
     * @param hint may be empty
     */
    public static Element field(String label, String hint, Element control) {
        Element field =
                element("div", "ground-field", element("label", "", label).attr("for", control.id()));
        if (!hint.isEmpty()) {
            field.appendChild(element("p", "muted", hint).id(control.id() + "-hint"));
            control.attr("aria-describedby", control.id() + "-hint");
        }
        return field.appendChild(control);
    }

    /** Creates the form of a full-text search, which sends the parameter {@code q}. */
    public static Element searchForm(String url, String label, String button, String query) {
        Element box = input("search", "q", query)
                .attr("type", "search")
                .attr("maxlength", String.valueOf(TextIndex.MAX_QUERY_LENGTH));
        return form(url, button, field(label, "", box))
                .addClass("portal-search")
                .attr("role", "search");
    }

    /** Creates a form that is sent with GET. */
    public static Element form(String url, String button, Node... fields) {
        return element("form", "", fields)
                .attr("action", url)
                .appendChild(element("button", "action primary", button).attr("type", "submit"));
    }
}
