package org.chancery.engine.table;

import java.util.List;

/**
 * A rule of a decision table, with one cell per column.
 *
 * @param number the 1-based number shown in the editor
 */
record Row(String id, int number, List<Cell> inputs, List<Cell> outputs) {}
