package org.chancery.engine.conformance;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.operaton.bpm.model.xml.instance.DomElement;

/** Reads elements of a model file through the model API's DOM. */
public final class ModelDom {

    private static final List<String> EXTENSIONS = List.of(
            "http://camunda.org/schema/1.0/bpmn",
            "http://operaton.org/schema/1.0/bpmn",
            "http://activiti.org/bpmn",
            "http://camunda.org/schema/1.0/dmn");

    private ModelDom() {}

    /** Removes other vendors' BPMN extension elements, which the engine ignores whatever they are called. */
    static void removeForeignExtensions(DomElement element) {
        for (DomElement child : element.getChildElements()) {
            boolean ours = EXTENSIONS.contains(String.valueOf(child.getNamespaceURI()))
                    && child.getNamespaceURI().endsWith("/bpmn");
            if (element.getLocalName().equals("extensionElements") && !ours) {
                element.removeChild(child);
            } else {
                removeForeignExtensions(child);
            }
        }
    }

    public static Stream<DomElement> children(DomElement element, String localName) {
        return element.getChildElements().stream()
                .filter(child -> child.getLocalName().equals(localName));
    }

    public static Optional<DomElement> child(DomElement element, String localName) {
        return children(element, localName).findFirst();
    }

    /** Returns an attribute, or an empty string if it is missing. */
    public static String attribute(DomElement element, String name) {
        return Optional.ofNullable(element.getAttribute(name)).orElse("").strip();
    }

    /** Returns an attribute in the engine's extension namespace, or an empty string if it is missing. */
    public static String extension(DomElement element, String name) {
        return EXTENSIONS.stream()
                .map(namespace -> element.getAttribute(namespace, name))
                .filter(value -> value != null && !value.isBlank())
                .findFirst()
                .orElse("")
                .strip();
    }

    static boolean isSet(DomElement element, String extension) {
        return extension(element, extension).equals("true");
    }

    public static String text(DomElement element) {
        return Optional.ofNullable(element.getTextContent()).orElse("").strip();
    }

    /** Returns the elements with this name at any depth below {@code extensionElements}. */
    public static Stream<DomElement> extensions(DomElement element, String localName) {
        return children(element, "extensionElements").flatMap(all -> descendants(all, localName));
    }

    private static Stream<DomElement> descendants(DomElement element, String localName) {
        return element.getChildElements().stream()
                .flatMap(child -> Stream.concat(
                        child.getLocalName().equals(localName) ? Stream.of(child) : Stream.empty(),
                        descendants(child, localName)));
    }

    static ModelExpression expression(DomElement element) {
        String language = attribute(element, "language");
        return new ModelExpression(
                text(element), language.isEmpty() ? attribute(element, "expressionLanguage") : language);
    }

    /** Returns a task's result variable, which has two spellings. */
    static String resultVariable(DomElement task) {
        String name = extension(task, "resultVariable");
        return name.isEmpty() ? extension(task, "resultVariableName") : name;
    }

    static Stream<DomElement> walk(DomElement element) {
        return Stream.concat(
                Stream.of(element), element.getChildElements().stream().flatMap(ModelDom::walk));
    }
}
