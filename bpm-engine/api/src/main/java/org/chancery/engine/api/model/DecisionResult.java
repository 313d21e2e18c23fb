package org.chancery.engine.api.model;

import java.util.List;
import java.util.Map;

/**
 * The result of evaluating a decision outside a case.
 *
 * @param rows the outputs of each matched rule, parallel to the ids in {@code rules}
 */
public record DecisionResult(int version, String sha256, List<String> rules, List<Map<String, Object>> rows) {}
