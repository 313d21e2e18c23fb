package org.chancery.console.documentation;

import java.util.Optional;
import java.util.stream.Stream;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Attribute;
import org.jsoup.nodes.Element;
import org.jsoup.parser.Parser;

/**
 * An element of a BPMN file, by its local names. A draft may hold anything: this parser takes what it can, and knows
 * neither entities nor anything outside the text.
 */
record Part(Element element) {

    static Part read(String xml) {
        return new Part(Jsoup.parse(xml, "", Parser.xmlParser()));
    }

    String kind() {
        return local(element.tagName());
    }

    String id() {
        return element.attr("id");
    }

    /** Empty if it has no such attribute. */
    String get(String attribute) {
        return element.attributes().asList().stream()
                .filter(one -> local(one.getKey()).equals(attribute))
                .map(Attribute::getValue)
                .findFirst()
                .orElse("")
                .strip();
    }

    /** A coordinate; 0 if it is none, or further out than anybody draws. */
    double number(String attribute) {
        try {
            double number = Double.parseDouble(get(attribute));
            return Math.abs(number) < 1e6 ? number : 0;
        } catch (NumberFormatException none) {
            return 0;
        }
    }

    String text() {
        return element.wholeOwnText().strip();
    }

    Stream<Part> children() {
        return element.children().stream().map(Part::new);
    }

    Stream<Part> children(String kind) {
        return children().filter(child -> child.kind().equals(kind));
    }

    Optional<Part> child(String kind) {
        return children(kind).findFirst();
    }

    /** Itself and all within, in the file's order. */
    Stream<Part> all() {
        return element.stream().map(Part::new);
    }

    /** The value of an extension property; empty if it has none. */
    String property(String name) {
        return children("extensionElements")
                .flatMap(extensions -> extensions.children("properties"))
                .flatMap(properties -> properties.children("property"))
                .filter(property -> property.get("name").equals(name))
                .map(property -> property.get("value"))
                .findFirst()
                .orElse("");
    }

    /** What an event waits for or causes, e.g. {@code timerEventDefinition}. */
    Optional<Part> trigger() {
        return children()
                .filter(child -> child.kind().endsWith("EventDefinition"))
                .findFirst();
    }

    private static String local(String name) {
        return name.substring(name.indexOf(':') + 1);
    }
}
