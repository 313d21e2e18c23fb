package org.chancery.engine.gate;

import java.util.List;
import org.chancery.engine.image.Table;

/** Describes which rows an SQL statement affects. Parsed once per SQL text. */
sealed interface SqlShape {

    /** A statement that changes no rows. */
    record Read() implements SqlShape {}

    /**
     * Inserts one row whose key appears in the statement.
     *
     * @param columns the columns named by the statement
     * @param values one value per column
     * @param readBack whether the row must be read back because the database generates some values
     */
    record Insert(Table table, int[] columns, List<Operand> values, List<Operand> key, boolean readBack)
            implements SqlShape {}

    /** Updates at most one row, whose key appears in the statement. */
    record KeyedUpdate(Table table, int[] columns, List<Operand> values, List<Operand> key) implements SqlShape {}

    /** Deletes at most one row, whose key appears in the statement. */
    record KeyedDelete(Table table, List<Operand> key) implements SqlShape {}

    /**
     * Updates the rows that match a predicate. Their keys are resolved first, then each is updated by key.
     *
     * @param selectKeys finds and locks the keys; takes the parameters after {@code setParameters}
     * @param updateByKey takes the first {@code setParameters} parameters, then the key
     */
    record PredicateUpdate(
            Table table,
            int[] columns,
            List<Operand> values,
            String selectKeys,
            String updateByKey,
            int setParameters,
            int allParameters)
            implements SqlShape {}

    /** Deletes the rows that match a predicate. Their keys are resolved first, then each is deleted by key. */
    record PredicateDelete(Table table, String selectKeys, String deleteByKey, int allParameters) implements SqlShape {}
}
