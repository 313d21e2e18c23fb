package org.chancery.engine.conformance;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.chancery.engine.spi.conformance.CheckerFinding;

/** Collects the findings for one case. */
final class FindingCollector {

    private final String caseName;
    private final List<CheckerFinding> all = new ArrayList<>();
    private final Set<Object> known = new HashSet<>();
    private int drained;

    FindingCollector(String caseName) {
        this.caseName = caseName;
    }

    void addDeviation(RecordStep step, String element, String code, Map<String, String> details) {
        add(newDeviation(step, element, code, details));
    }

    void addUnchecked(RecordStep step, String element, ExpressionResult result) {
        addUnchecked(step, element, result.reason(), result.missing());
    }

    void addUnchecked(RecordStep step, String element, String code, Set<String> facts) {
        add(newUnchecked(step, element, code, facts));
    }

    void add(CheckerFinding.Kind kind, long leaf, int step, String element, String code, Map<String, String> details) {
        add(new CheckerFinding(kind, caseName, leaf, step, element, code, details));
    }

    /** Lists a premise only where it first occurs. */
    void add(CheckerFinding finding) {
        boolean premise = finding.kind() == CheckerFinding.Kind.PREMISE;
        if (known.add(premise ? List.of(finding.element(), finding.code(), finding.details()) : finding)) {
            all.add(finding);
        }
    }

    /** Adds a finding at the step's own element. */
    void add(CheckerFinding.Kind kind, RecordStep step, String code, Map<String, String> details) {
        add(kind, step.leaf(), step.number(), step.element(), code, details);
    }

    /** Creates a deviation without adding it. */
    CheckerFinding newDeviation(RecordStep step, String element, String code, Map<String, String> details) {
        return new CheckerFinding(
                CheckerFinding.Kind.DEVIATION, caseName, step.leaf(), step.number(), element, code, details);
    }

    /** Creates an unchecked finding, or a premise if facts are withheld, without adding it. */
    CheckerFinding newUnchecked(RecordStep step, String element, String code, Set<String> facts) {
        Map<String, String> details = Map.of("facts", String.join(", ", new TreeSet<>(facts)));
        return new CheckerFinding(
                code.equals("withheld") ? CheckerFinding.Kind.PREMISE : CheckerFinding.Kind.NOT_JUDGED,
                caseName,
                step.leaf(),
                step.number(),
                element,
                code,
                details);
    }

    /** Returns the findings added since the previous call, except premises. */
    List<CheckerFinding> drainNew() {
        List<CheckerFinding> fresh = all.subList(drained, all.size()).stream()
                .filter(finding -> finding.kind() != CheckerFinding.Kind.PREMISE)
                .toList();
        drained = all.size();
        return fresh;
    }

    boolean hasDeviationAt(long leaf) {
        return all.stream().anyMatch(found -> found.kind() == CheckerFinding.Kind.DEVIATION && found.leaf() == leaf);
    }

    List<CheckerFinding> all() {
        return List.copyOf(all);
    }
}
