package org.chancery.engine.dmnanalysis;

import java.util.Locale;
import java.util.Optional;
import org.chancery.engine.expression.DmnDom;
import org.w3c.dom.Element;

/**
 * An input or output column of a decision table.
 *
 * @param label the column header
 * @param expression the input expression or output name
 * @param type the declared type; empty if none
 * @param allowed the text of the allowed values; empty if none
 */
record DmnColumn(String label, String expression, String type, String allowed) {

    static DmnColumn input(Element input) {
        Optional<Element> computed = DmnDom.child(input, "inputExpression");
        return of(
                input,
                computed.map(DmnDom::text).orElse(""),
                computed.map(element -> element.getAttribute("typeRef")).orElse(""),
                "inputValues");
    }

    static DmnColumn output(Element output) {
        return of(output, output.getAttribute("name"), output.getAttribute("typeRef"), "outputValues");
    }

    private static DmnColumn of(Element column, String expression, String type, String values) {
        String label = column.getAttribute("label");
        return new DmnColumn(
                label.isBlank() ? expression : label,
                expression,
                type.toLowerCase(Locale.ROOT),
                DmnDom.child(column, values).map(DmnDom::text).orElse(""));
    }

    boolean accepts(FeelConstant.Kind constant) {
        return type.equals("date")
                ? constant == FeelConstant.Kind.DATE || constant == FeelConstant.Kind.MOMENT
                : kind().orElse(constant) == constant;
    }

    /** Empty if the cells decide, as they do between days and moments in a column of type date. */
    Optional<FeelConstant.Kind> kind() {
        return Optional.ofNullable(
                switch (type) {
                    case "number", "integer", "long", "double" -> FeelConstant.Kind.NUMBER;
                    case "string" -> FeelConstant.Kind.STRING;
                    case "boolean" -> FeelConstant.Kind.BOOLEAN;
                    default -> null;
                });
    }

    /** Returns the kind of an example for a column in which neither the type nor a constant gives one. */
    FeelConstant.Kind defaultKind() {
        return switch (type) {
            case "date" -> FeelConstant.Kind.DATE;
            case "datetime", "date and time" -> FeelConstant.Kind.MOMENT;
            default -> FeelConstant.Kind.STRING;
        };
    }

    boolean isIntegral() {
        return type.equals("integer") || type.equals("long");
    }
}
