package org.chancery.engine.table;

import java.util.Locale;
import java.util.Optional;
import org.w3c.dom.Element;

/**
 * An input or an output of a table.
 *
 * @param label what stands above it
 * @param expression what an input computes; the name of an output
 * @param type as it is declared; empty if it is not
 * @param allowed the text of its allowed values; empty if it names none
 */
record Column(String label, String expression, String type, String allowed) {

    static Column input(Element input) {
        Optional<Element> computed = Dmn.child(input, "inputExpression");
        return of(
                input,
                computed.map(Dmn::text).orElse(""),
                computed.map(element -> element.getAttribute("typeRef")).orElse(""),
                "inputValues");
    }

    static Column output(Element output) {
        return of(output, output.getAttribute("name"), output.getAttribute("typeRef"), "outputValues");
    }

    private static Column of(Element column, String expression, String type, String values) {
        String label = column.getAttribute("label");
        return new Column(
                label.isBlank() ? expression : label,
                expression,
                type.toLowerCase(Locale.ROOT),
                Dmn.child(column, values).map(Dmn::text).orElse(""));
    }

    /** The engine makes a moment of what is declared a date, and leaves values of types that it does not know alone. */
    Optional<Value.Kind> kind() {
        return Optional.ofNullable(
                switch (type) {
                    case "number", "integer", "long", "double" -> Value.Kind.NUMBER;
                    case "string" -> Value.Kind.STRING;
                    case "boolean" -> Value.Kind.BOOLEAN;
                    case "date" -> Value.Kind.MOMENT;
                    default -> null;
                });
    }

    boolean isWhole() {
        return type.equals("integer") || type.equals("long");
    }
}
