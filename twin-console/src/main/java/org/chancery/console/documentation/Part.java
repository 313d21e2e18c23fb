package org.chancery.console.documentation;

import java.util.Optional;
import java.util.stream.Stream;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Attribute;
import org.jsoup.nodes.Element;
import org.jsoup.parser.Parser;

/**
 * An element of a BPMN file, accessed by local names. A draft may contain anything, so the parser is lenient and
 * resolves neither entities nor external resources.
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

    /** Returns the attribute's value, or an empty string if it is missing. */
    String get(String attribute) {
        return element.attributes().asList().stream()
                .filter(one -> local(one.getKey()).equals(attribute))
                .map(Attribute::getValue)
                .findFirst()
                .orElse("")
                .strip();
    }

    /** Returns a coordinate, or 0 if it is invalid or implausibly large. */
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

    /** Returns this element and its descendants in document order. */
    Stream<Part> all() {
        return element.stream().map(Part::new);
    }

    /** Returns the value of an extension property, or an empty string if it is missing. */
    String property(String name) {
        return children("extensionElements")
                .flatMap(extensions -> extensions.children("properties"))
                .flatMap(properties -> properties.children("property"))
                .filter(property -> property.get("name").equals(name))
                .map(property -> property.get("value"))
                .findFirst()
                .orElse("");
    }

    /** Returns the event's definition, such as {@code timerEventDefinition}. */
    Optional<Part> trigger() {
        return children()
                .filter(child -> child.kind().endsWith("EventDefinition"))
                .findFirst();
    }

    private static String local(String name) {
        return name.substring(name.indexOf(':') + 1);
    }
}
