package org.chancery.engine.dmnanalysis;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.chancery.engine.expression.DmnDom;
import org.w3c.dom.Element;

/** Checks that the requirements of a file's decisions (DMN 1.3 §6.3.13) are in the same file and have no cycles. */
final class DecisionRequirementsCheck {

    private final Element definitions;
    private final Map<String, Set<String>> ids = new HashMap<>();
    private final Map<String, List<String>> required = new HashMap<>();

    DecisionRequirementsCheck(Element definitions) {
        this.definitions = definitions;
        for (Element decision : DmnDom.children(definitions, "decision")) {
            required.put(decision.getAttribute("id"), DmnDom.references(decision, "requiredDecision"));
        }
    }

    void check(Element decision, DmnAnalysisBudget budget, DecisionFindingCollector report) {
        reportMissing(decision, "requiredDecision", "decision", report);
        reportMissing(decision, "requiredInput", "inputData", report);
        reportMissing(decision, "requiredAuthority", "knowledgeSource", report);

        if (requiresItself(decision.getAttribute("id"), budget)) {
            report.error("", "table.cycle", Map.of());
        }
    }

    private void reportMissing(Element decision, String reference, String kind, DecisionFindingCollector report) {
        Set<String> present = ids.computeIfAbsent(
                kind,
                name -> DmnDom.children(definitions, name).stream()
                        .map(element -> element.getAttribute("id"))
                        .collect(Collectors.toSet()));
        DmnDom.references(decision, reference).stream()
                .filter(id -> !present.contains(id))
                .forEach(id -> report.error("", "table.requirement", Map.of("ref", id)));
    }

    private boolean requiresItself(String id, DmnAnalysisBudget budget) {
        Set<String> reached = new HashSet<>();
        Deque<String> open = new ArrayDeque<>(required.get(id));
        while (!open.isEmpty() && !reached.contains(id)) {
            budget.spend(16);
            String next = open.pop();
            if (reached.add(next)) {
                open.addAll(required.getOrDefault(next, List.of()));
            }
        }
        return reached.contains(id);
    }
}
