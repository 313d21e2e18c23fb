package org.chancery.engine.gate;

import java.util.List;
import org.chancery.engine.rowimage.TableDefinition;

/** Describes which rows an SQL statement affects. Parsed once per SQL text. */
sealed interface ParsedSql {

    /** A statement that changes no rows. */
    record Read() implements ParsedSql {}

    /**
     * Inserts one row whose key appears in the statement.
     *
     * @param columns the columns named by the statement
     * @param values one value per column
     * @param readBack whether the row must be read back because the database generates some values
     */
    record Insert(TableDefinition table, int[] columns, List<SqlOperand> values, List<SqlOperand> key, boolean readBack)
            implements ParsedSql {}

    /** Updates at most one row, whose key appears in the statement. */
    record KeyedUpdate(TableDefinition table, int[] columns, List<SqlOperand> values, List<SqlOperand> key)
            implements ParsedSql {}

    /** Deletes at most one row, whose key appears in the statement. */
    record KeyedDelete(TableDefinition table, List<SqlOperand> key) implements ParsedSql {}

    /**
     * Updates the rows that match a predicate. Their keys are resolved first, then each is updated by key.
     *
     * @param selectKeys finds and locks the keys; takes the parameters after {@code setParameters}
     * @param updateByKey takes the first {@code setParameters} parameters, then the key
     */
    record PredicateUpdate(
            TableDefinition table,
            int[] columns,
            List<SqlOperand> values,
            String selectKeys,
            String updateByKey,
            int setParameters,
            int allParameters)
            implements ParsedSql {}

    /** Deletes the rows that match a predicate. Their keys are resolved first, then each is deleted by key. */
    record PredicateDelete(TableDefinition table, String selectKeys, String deleteByKey, int allParameters)
            implements ParsedSql {}
}
