package org.chancery.engine.dmnanalysis;

import java.util.List;

/**
 * A rule of a decision table, with one cell per column.
 *
 * @param number the 1-based number shown in the editor
 */
record ParsedRule(String id, int number, List<ParsedCell> inputs, List<ParsedCell> outputs) {}
