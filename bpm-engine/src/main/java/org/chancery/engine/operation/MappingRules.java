package org.chancery.engine.operation;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.Operations.Mapping;
import org.chancery.engine.model.DrawnProcess;
import org.chancery.engine.model.Outline.Step;

/**
 * Determines which elements may be mapped to which in a migration. An element that keeps its id maps to itself. Only
 * removed elements can be mapped manually, and only to new ones.
 */
final class MappingRules {

    private final DrawnProcess from;
    private final DrawnProcess to;
    private final Map<String, String> alike;
    private final Map<String, String> mapped = new TreeMap<>();

    /**
     * @param alike the elements that map to themselves
     * @throws NotPermitted if a manual mapping is not allowed
     */
    MappingRules(DrawnProcess from, DrawnProcess to, Map<String, String> alike, Map<String, String> renamed) {
        this.from = from;
        this.to = to;
        this.alike = alike;
        mapped.putAll(alike);
        renamed.forEach(this::rename);
    }

    private void rename(String element, String target) {
        if (!choices(element).contains(target)) {
            throw new NotPermitted("operation.unfit-mapping", Map.of("element", element));
        }
        mapped.put(element, target);
        if (from.outline().steps().get(element).many()) {
            mapped.put(element + OpenCases.FRAME, target + OpenCases.FRAME);
        }
    }

    /** Returns the target for each element of the old version. */
    Map<String, String> mapped() {
        return mapped;
    }

    Mapping mapping(String element, long cases) {
        return new Mapping(
                element, cases, Optional.ofNullable(mapped.get(element)), choices(element), obstacle(element));
    }

    private List<String> choices(String element) {
        Map<String, Step> before = from.outline().steps();
        Map<String, Step> after = to.outline().steps();
        Step old = before.get(element);
        if (old == null || alike.containsKey(element)) {
            return List.of();
        }
        return after.values().stream()
                .filter(step -> after.containsKey(element) ? step.id().equals(element) : !before.containsKey(step.id()))
                .filter(step -> step.tag().equals(old.tag()) && step.kind() == old.kind() && step.many() == old.many())
                .map(Step::id)
                .toList();
    }

    /** An open task must keep its department, and pending mandatory steps that still exist must stay reachable. */
    Optional<String> obstacle(String element) {
        String target = mapped.get(element);
        if (target == null) {
            return Optional.of("operation.unmapped");
        }
        if (!groups(from, element).equals(groups(to, target))) {
            return Optional.of("operation.other-department");
        }
        if (target.equals(element)) {
            return Optional.empty(); // the analyst may reorder steps
        }
        Set<String> still = ways(to).forward(List.of(target));
        boolean passes = ways(from).owed(List.of(element)).stream()
                .map(id -> mapped.getOrDefault(id, id))
                .anyMatch(id -> to.outline().steps().containsKey(id) && !still.contains(id));
        return passes ? Optional.of("operation.mapping-passes") : Optional.empty();
    }

    private static Ways ways(DrawnProcess drawn) {
        return new Ways(drawn.outline().steps(), drawn.process().flows());
    }

    private static Set<String> groups(DrawnProcess drawn, String element) {
        return drawn.process().taskGroups().getOrDefault(element, Set.of());
    }
}
