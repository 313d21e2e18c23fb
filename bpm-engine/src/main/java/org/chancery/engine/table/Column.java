package org.chancery.engine.table;

import java.util.Locale;
import java.util.Optional;
import org.w3c.dom.Element;

/**
 * An input or output column of a decision table.
 *
 * @param label the column header
 * @param expression the input expression or output name
 * @param type the declared type; empty if none
 * @param allowed the text of the allowed values; empty if none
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

    /** The engine converts the type "date" to a date and time, and does not convert unknown types. */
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
