package org.chancery.engine.dmnanalysis;

import java.util.List;

/**
 * A parsed decision table.
 *
 * @param hitPolicy the DMN name of the hit policy
 * @param aggregation the {@code COLLECT} aggregation; otherwise empty
 * @param allowed the allowed values of each input
 * @param rules the rules that have a cell for every column
 */
record ParsedDecisionTable(
        String hitPolicy,
        String aggregation,
        List<DmnColumn> inputs,
        List<ParsedCell> allowed,
        List<ParsedRule> rules) {}
