package org.chancery.engine.table;

import java.util.List;

/**
 * A parsed decision table.
 *
 * @param policy the DMN name of the hit policy
 * @param aggregation the {@code COLLECT} aggregation; otherwise empty
 * @param allowed the allowed values of each input
 * @param rows the rules that have a cell for every column
 */
record Table(String policy, String aggregation, List<Column> inputs, List<Cell> allowed, List<Row> rows) {}
