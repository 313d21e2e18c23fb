package org.chancery.engine.table;

import java.util.List;

/**
 * A rule of a table, with a cell for each column.
 *
 * @param number as the editor shows it, from 1
 */
record Row(String id, int number, List<Cell> inputs, List<Cell> outputs) {}
