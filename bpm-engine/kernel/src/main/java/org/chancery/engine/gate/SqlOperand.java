package org.chancery.engine.gate;

import org.chancery.engine.rowimage.ColumnKind;

/** The source of a value in an SQL statement. */
sealed interface SqlOperand {

    /** A bind parameter, by 1-based index. */
    record Parameter(int index) implements SqlOperand {}

    /** A literal in the SQL text; {@code null} for SQL NULL. */
    record Constant(Object value) implements SqlOperand {}

    /** An expression that only the database can evaluate. */
    record Computed() implements SqlOperand {}

    /** Returns the value as the column's Java type. Not supported for {@link Computed}. */
    default Object value(ColumnKind kind, BoundParameters parameters) {
        return switch (this) {
            case Parameter parameter -> kind.normalise(parameters.get(parameter.index()));
            case Constant constant -> kind.normalise(constant.value());
            case Computed computed ->
                throw new IllegalStateException("a computed value must be read from the database");
        };
    }
}
