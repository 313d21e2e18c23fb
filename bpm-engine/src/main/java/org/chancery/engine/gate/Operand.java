package org.chancery.engine.gate;

import org.chancery.engine.image.ColumnKind;

/** The source of a value in an SQL statement. */
sealed interface Operand {

    /** A bind parameter, by 1-based index. */
    record Parameter(int index) implements Operand {}

    /** A literal in the SQL text; {@code null} for SQL NULL. */
    record Constant(Object value) implements Operand {}

    /** An expression that only the database can evaluate. */
    record Computed() implements Operand {}

    /** Returns the value as the column's Java type. Not supported for {@link Computed}. */
    default Object value(ColumnKind kind, Parameters parameters) {
        return switch (this) {
            case Parameter parameter -> kind.normalise(parameters.get(parameter.index()));
            case Constant constant -> kind.normalise(constant.value());
            case Computed computed -> throw new IllegalStateException("a computed value must be read from the database");
        };
    }
}
