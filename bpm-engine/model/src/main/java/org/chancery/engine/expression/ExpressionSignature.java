package org.chancery.engine.expression;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.chancery.engine.spi.expression.StaticType;

/**
 * The variables that an expression or decision reads, and what it returns.
 *
 * @param copies whether it only returns its one input
 */
public record ExpressionSignature(Map<String, Input> inputs, StaticType result, boolean copies) {

    /** How an expression deals with a variable that has no value. If it does so in several ways, the last counts. */
    public enum Absence {
        /** It passes the null on, or compares it. */
        PASSED,
        /** It cannot give a result. */
        FAILS,
        /** It tests for null, but the variable must be set. */
        TESTED,
        /** The variable may also be unset. */
        HANDLED,
        /** The name is inside a filter, and may be a field of the items instead. */
        EXPECTED
    }

    /** What an expression requires of a variable. */
    public record Input(StaticType type, Absence absence) {

        public static final Input ANY = new Input(StaticType.ANY, Absence.PASSED);
        public static final Input OPTIONAL = new Input(StaticType.ANY, Absence.HANDLED);

        public static Input of(StaticType type) {
            return new Input(type, Absence.PASSED);
        }

        public static Input required(StaticType type) {
            return new Input(type, Absence.FAILS);
        }

        public boolean mayBeUnset() {
            return absence.compareTo(Absence.HANDLED) >= 0;
        }

        public Input and(Input other) {
            return new Input(
                    type == StaticType.ANY ? other.type : type, Collections.max(List.of(absence, other.absence)));
        }
    }

    public static ExpressionSignature constant(StaticType type) {
        return new ExpressionSignature(Map.of(), type, false);
    }

    public static ExpressionSignature variable(String name) {
        return new ExpressionSignature(Map.of(name, Input.ANY), StaticType.ANY, true);
    }

    /** Returns the signature of an operation on these operands. */
    public static ExpressionSignature combine(StaticType result, Stream<ExpressionSignature> operands) {
        Map<String, Input> inputs = new TreeMap<>();
        operands.forEach(operand -> operand.inputs.forEach((name, input) -> inputs.merge(name, input, Input::and)));
        return new ExpressionSignature(inputs, result, false);
    }

    /** Returns the signature in a place that has this requirement. */
    public ExpressionSignature usedAs(Input requirement) {
        if (result == StaticType.STRING && requirement.absence == Absence.FAILS) { // a text such as PT${hours}H
            return requiring(Input.required(StaticType.ANY));
        }
        return copies ? requiring(requirement) : this;
    }

    /** Adds a requirement to every input. */
    public ExpressionSignature requiring(Input requirement) {
        Map<String, Input> all = new TreeMap<>(inputs);
        all.replaceAll((name, input) -> input.and(requirement));
        return new ExpressionSignature(all, result, copies);
    }
}
