package org.chancery.engine.admin;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.admin.ProcessAdminService.Mapping;
import org.chancery.engine.spi.model.ModelStep;
import org.chancery.engine.spi.model.ProcessMetadata;

/**
 * Determines which elements may be mapped to which in a migration. An element that keeps its id maps to itself. Only
 * removed elements can be mapped manually, and only to new ones.
 */
final class MigrationMappingRules {

    private final ProcessMetadata from;
    private final ProcessMetadata to;
    private final Map<String, String> unchanged;
    private final Map<String, String> mapped = new TreeMap<>();

    /**
     * @param unchanged the elements that map to themselves
     * @throws NotPermitted if a manual mapping is not allowed
     */
    MigrationMappingRules(
            ProcessMetadata from, ProcessMetadata to, Map<String, String> unchanged, Map<String, String> renamed) {
        this.from = from;
        this.to = to;
        this.unchanged = unchanged;
        mapped.putAll(unchanged);
        renamed.forEach(this::rename);
    }

    private void rename(String element, String target) {
        if (!candidates(element).contains(target)) {
            throw new NotPermitted("operation.invalid-mapping", Map.of("element", element));
        }
        mapped.put(element, target);
        if (from.steps().get(element).multiInstance()) {
            mapped.put(
                    element + RunningCaseOperations.MULTI_INSTANCE_SUFFIX,
                    target + RunningCaseOperations.MULTI_INSTANCE_SUFFIX);
        }
    }

    /** Returns the target for each element of the old version. */
    Map<String, String> mapped() {
        return mapped;
    }

    Mapping mapping(String element, long cases) {
        return new Mapping(
                element, cases, Optional.ofNullable(mapped.get(element)), candidates(element), findBlocker(element));
    }

    private List<String> candidates(String element) {
        Map<String, ModelStep> before = from.steps();
        Map<String, ModelStep> after = to.steps();
        ModelStep old = before.get(element);
        if (old == null || unchanged.containsKey(element)) {
            return List.of();
        }
        return after.values().stream()
                .filter(step -> after.containsKey(element) ? step.id().equals(element) : !before.containsKey(step.id()))
                .filter(step -> step.tag().equals(old.tag())
                        && step.kind() == old.kind()
                        && step.multiInstance() == old.multiInstance())
                .map(ModelStep::id)
                .toList();
    }

    /** An open task must keep its department or party, and pending mandatory steps that still exist must stay reachable. */
    Optional<String> findBlocker(String element) {
        String target = mapped.get(element);
        if (target == null) {
            return Optional.of("operation.unmapped");
        }
        if (!groups(from, element).equals(groups(to, target))
                || !Objects.equals(
                        from.taskParties().get(element), to.taskParties().get(target))) {
            return Optional.of("operation.other-department");
        }
        if (target.equals(element)) {
            return Optional.empty(); // the analyst may reorder steps
        }
        Set<String> reachable = new StepGraph(to).reachableForward(List.of(target));
        boolean skipsMandatoryStep = new StepGraph(from)
                .pendingMandatorySteps(List.of(element)).stream()
                        .map(id -> mapped.getOrDefault(id, id))
                        .anyMatch(id -> to.steps().containsKey(id) && !reachable.contains(id));
        return skipsMandatoryStep ? Optional.of("operation.mapping-skips-step") : Optional.empty();
    }

    private static Set<String> groups(ProcessMetadata structure, String element) {
        return structure.taskGroups().getOrDefault(element, Set.of());
    }
}
