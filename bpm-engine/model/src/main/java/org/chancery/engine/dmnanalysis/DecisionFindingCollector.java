package org.chancery.engine.dmnanalysis;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.expression.DmnDom;
import org.w3c.dom.Element;

/** Collects the findings for one decision. Every finding has the {@code decision} detail. */
final class DecisionFindingCollector {

    /** Maximum findings reported per code; further ones appear once these are fixed. */
    private static final int MAX_PER_CODE = 25;

    private static final int MAX_DETAIL_LENGTH = 400;

    private final String file;
    private final String id;
    private final String name;
    private final List<Finding> errors;
    private final List<Finding> warnings;
    private final Map<String, Integer> counts = new HashMap<>();

    DecisionFindingCollector(String file, Element decision, List<Finding> errors, List<Finding> warnings) {
        this.file = file;
        this.id = decision.getAttribute("id");
        this.name = DmnDom.displayName(decision);
        this.errors = errors;
        this.warnings = warnings;
    }

    /** @param rule the rule id; empty for the decision as a whole */
    void error(String rule, String code, Map<String, Object> details) {
        add(errors, rule, code, details);
    }

    void warning(String rule, String code, Map<String, Object> details) {
        add(warnings, rule, code, details);
    }

    private void add(List<Finding> into, String rule, String code, Map<String, Object> details) {
        int count = counts.merge(code, 1, Integer::sum);
        if (count <= MAX_PER_CODE) {
            into.add(finding(rule, code, details));
        } else if (count == MAX_PER_CODE + 1) {
            warnings.add(finding("", "table.more", Map.of("max", MAX_PER_CODE)));
        }
    }

    private Finding finding(String rule, String code, Map<String, Object> details) {
        Map<String, Object> all = new HashMap<>(details);
        all.put("decision", name);
        all.put("decisionId", id);
        all.replaceAll((key, value) -> value instanceof String text ? abbreviate(text) : value);
        return new Finding(file, rule.isEmpty() ? id : rule, code, Map.copyOf(all));
    }

    private static String abbreviate(String text) {
        return text.codePointCount(0, text.length()) <= MAX_DETAIL_LENGTH
                ? text
                : text.substring(0, text.offsetByCodePoints(0, MAX_DETAIL_LENGTH)) + "…";
    }
}
