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
record LenientBpmnElement(Element element) {

    static LenientBpmnElement parse(String xml) {
        return new LenientBpmnElement(Jsoup.parse(xml, "", Parser.xmlParser()));
    }

    String kind() {
        return localName(element.tagName());
    }

    String id() {
        return element.attr("id");
    }

    /** Returns the attribute's value, or an empty string if it is missing. */
    String attribute(String attribute) {
        return element.attributes().asList().stream()
                .filter(one -> localName(one.getKey()).equals(attribute))
                .map(Attribute::getValue)
                .findFirst()
                .orElse("")
                .strip();
    }

    /** Returns a coordinate, or 0 if it is invalid or implausibly large. */
    double coordinate(String attribute) {
        try {
            double number = Double.parseDouble(attribute(attribute));
            return Math.abs(number) < 1e6 ? number : 0;
        } catch (NumberFormatException invalid) {
            return 0;
        }
    }

    String text() {
        return element.wholeOwnText().strip();
    }

    Stream<LenientBpmnElement> children() {
        return element.children().stream().map(LenientBpmnElement::new);
    }

    Stream<LenientBpmnElement> children(String kind) {
        return children().filter(child -> child.kind().equals(kind));
    }

    Optional<LenientBpmnElement> child(String kind) {
        return children(kind).findFirst();
    }

    /** Returns this element and its descendants in document order. */
    Stream<LenientBpmnElement> selfAndDescendants() {
        return element.stream().map(LenientBpmnElement::new);
    }

    /** Returns the value of an extension property, or an empty string if it is missing. */
    String property(String name) {
        return children("extensionElements")
                .flatMap(extensions -> extensions.children("properties"))
                .flatMap(properties -> properties.children("property"))
                .filter(property -> property.attribute("name").equals(name))
                .map(property -> property.attribute("value"))
                .findFirst()
                .orElse("");
    }

    /** Returns the event's definition, such as {@code timerEventDefinition}. */
    Optional<LenientBpmnElement> eventDefinition() {
        return children()
                .filter(child -> child.kind().endsWith("EventDefinition"))
                .findFirst();
    }

    private static String localName(String name) {
        return name.substring(name.indexOf(':') + 1);
    }
}
