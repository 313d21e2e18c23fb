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
 * Which element of a newer version may take the place of which. What keeps its id stays what it is; only what is gone is
 * mapped by hand, and only to what is new.
 */
final class MappingRules {

    private final DrawnProcess from;
    private final DrawnProcess to;
    private final Map<String, String> alike;
    private final Map<String, String> mapped = new TreeMap<>();

    /**
     * @param alike what maps to itself
     * @throws NotPermitted if something is renamed that is not to be mapped so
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

    /** By the element of the old version. */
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

    /** An open task keeps its department, and what the case still owes it owes in the new version, if that has it. */
    Optional<String> obstacle(String element) {
        String target = mapped.get(element);
        if (target == null) {
            return Optional.of("operation.unmapped");
        }
        if (!groups(from, element).equals(groups(to, target))) {
            return Optional.of("operation.other-department");
        }
        if (target.equals(element)) {
            return Optional.empty(); // the order of steps is the analyst's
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
