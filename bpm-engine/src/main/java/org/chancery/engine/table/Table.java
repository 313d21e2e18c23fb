package org.chancery.engine.table;

import java.util.List;

/**
 * A decision table, read.
 *
 * @param policy the hit policy, as DMN spells it
 * @param aggregation of {@code COLLECT}; or empty
 * @param allowed the allowed values of each input
 * @param rows those that have a cell for each column
 */
record Table(String policy, String aggregation, List<Column> inputs, List<Cell> allowed, List<Row> rows) {}
