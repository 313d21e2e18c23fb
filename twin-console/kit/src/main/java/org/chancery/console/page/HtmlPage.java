package org.chancery.console.page;

import static org.chancery.console.page.HtmlElements.anchor;
import static org.chancery.console.page.HtmlElements.element;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.chancery.console.shell.MessageBundles;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;

/** The content of one plain HTML page, with the language and parameters of its request. Not thread-safe. */
public final class HtmlPage {

    private final MessageBundles messages;
    private final Locale locale;
    private final Function<String, Optional<String>> parameters;
    private final Element content = new Element("div");
    private String title = "";

    public HtmlPage(MessageBundles messages, Locale locale, Function<String, Optional<String>> parameters) {
        this.messages = messages;
        this.locale = locale;
        this.parameters = parameters;
    }

    /** Serialises an element without adding white space. */
    public static String toHtml(Element element) {
        Document document = new Document("");
        document.outputSettings().prettyPrint(false);
        return document.appendChild(element).html();
    }

    public Locale locale() {
        return locale;
    }

    /** Translates a message key. */
    public String t(String key, Object... arguments) {
        return messages.getTranslation(key, locale, arguments);
    }

    /** Translates a message key that may not exist. */
    public Optional<String> find(String key) {
        return messages.find(key, locale);
    }

    /** Returns a department's name, or its code if it has none. */
    public String departmentName(String code) {
        return find("org." + code).orElse(code);
    }

    /** Returns a request parameter without surrounding spaces; empty if it is missing. */
    public String parameter(String name) {
        return parameters.apply(name).orElse("").strip();
    }

    /** Adds the link to the page above this one. */
    public HtmlPage back(String url, String text) {
        return add(anchor(url, text).addClass("back"));
    }

    /** Adds the main heading, which is also the page's title. */
    public HtmlPage heading(String text) {
        title = text;
        return add(element("h1", "", text));
    }

    public HtmlPage lead(String text) {
        return add(element("p", "lead", text));
    }

    public HtmlPage add(Node... nodes) {
        content.appendChildren(List.of(nodes));
        return this;
    }

    public String title() {
        return title;
    }

    public Element content() {
        return content;
    }
}
