package org.chancery.engine.modeldiff;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.chancery.engine.modeldiff.BpmnDiffModel.Flow;

/**
 * Detects inserted, removed and moved steps: those that can be bypassed in both revisions to leave matching flows. The
 * remainder is compared flow by flow, so correctness does not depend on this detection.
 */
final class StepMoveDetector {

    /** Budget in flows times attempts. Beyond it, the remaining changes are reported flow by flow. */
    private static final int MAX_EFFORT = 300_000;

    private static final int MAX_RUN_LENGTH = 50;

    /** A flow extended past any bypassed steps. Its ends refer to the later revision where they exist there. */
    record Route(Flow flow, ModelPart source, ModelPart target, boolean bypassing) {

        List<ModelPart> ends() {
            return List.of(source, target);
        }
    }

    /** The bypassed steps, from the later revision where they exist there. */
    final Set<ModelPart> bypassed = new HashSet<>();

    List<Route> earlier;
    List<Route> later;

    private final RevisionMatcher<ModelPart> elements;
    private int effort;

    StepMoveDetector(BpmnDiffModel before, BpmnDiffModel after, RevisionMatcher<ModelPart> elements) {
        this.elements = elements;
        earlier = routes(before);
        later = routes(after);
        Map<ModelPart, ModelPart> next = new HashMap<>();
        elements.removed().stream()
                .filter(step -> isPassThrough(before, step))
                .forEach(step -> next.put(step, next(before, step)));
        elements.added().stream()
                .filter(step -> isPassThrough(after, step))
                .forEach(step -> next.put(step, next(after, step)));
        List<Collection<ModelPart>> attempts = new ArrayList<>(runs(next));
        elements.forEachPair((previous, current) -> {
            if (isPassThrough(before, previous)
                    && isPassThrough(after, current)
                    && !neighbours(before, previous).equals(neighbours(after, current))) {
                attempts.add(List.of(current));
            }
        });
        boolean found = true;
        while (found) { // bypassing one step may make another possible
            found = attempts.removeIf(this::tryBypass);
        }
    }

    private List<Route> routes(BpmnDiffModel process) {
        return process.flows.stream()
                .map(flow -> new Route(flow, counterpart(flow.source()), counterpart(flow.target()), false))
                .toList();
    }

    private ModelPart counterpart(ModelPart element) {
        return elements.later(element) == null ? element : elements.later(element);
    }

    /** Returns whether the step has incoming flows and exactly one outgoing flow, which has no properties. */
    private static boolean isPassThrough(BpmnDiffModel process, ModelPart step) {
        return !process.incoming(step).isEmpty()
                && process.outgoing(step).size() == 1
                && process.outgoing(step).getFirst().part().properties().isEmpty();
    }

    private ModelPart next(BpmnDiffModel process, ModelPart step) {
        return counterpart(process.outgoing(step).getFirst().target());
    }

    private List<Object> neighbours(BpmnDiffModel process, ModelPart step) {
        return List.of(
                process.incoming(step).stream()
                        .map(flow -> counterpart(flow.source()))
                        .collect(Collectors.toSet()),
                next(process, step));
    }

    /** Groups the steps that exist in only one revision by the element that they lead to. */
    private Collection<List<ModelPart>> runs(Map<ModelPart, ModelPart> next) {
        List<ModelPart> steps = new ArrayList<>(elements.removed());
        steps.addAll(elements.added());
        steps.retainAll(next.keySet());
        return steps.stream()
                .collect(Collectors.groupingBy(step -> endOfRun(step, next), LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    private static ModelPart endOfRun(ModelPart step, Map<ModelPart, ModelPart> next) {
        ModelPart reached = step;
        for (int i = 0; i < MAX_RUN_LENGTH && next.containsKey(reached); i++) {
            reached = next.get(reached);
        }
        return reached;
    }

    private boolean tryBypass(Collection<ModelPart> run) {
        effort += earlier.size() + later.size();
        if (effort > MAX_EFFORT) {
            return false;
        }
        Set<ModelPart> steps = Set.copyOf(run);
        List<Route> previous = without(steps, earlier);
        List<Route> current = without(steps, later);
        if (!bypassesMatch(previous, current, steps) || !bypassesMatch(current, previous, steps) || isUnmoved(steps)) {
            return false;
        }
        earlier = previous;
        later = current;
        bypassed.addAll(steps);
        return true;
    }

    /** Returns whether the steps' neighbours differed only because of steps bypassed since. */
    private boolean isUnmoved(Set<ModelPart> steps) {
        return adjacentRoutes(steps, earlier).equals(adjacentRoutes(steps, later));
    }

    private static Set<List<ModelPart>> adjacentRoutes(Set<ModelPart> steps, List<Route> routes) {
        return routes.stream()
                .filter(route -> steps.contains(route.source()) || steps.contains(route.target()))
                .map(Route::ends)
                .collect(Collectors.toSet());
    }

    private static List<Route> without(Set<ModelPart> steps, List<Route> routes) {
        Map<ModelPart, ModelPart> next = new HashMap<>();
        routes.stream()
                .filter(route -> steps.contains(route.source()))
                .forEach(route -> next.put(route.source(), route.target()));
        return routes.stream()
                .filter(route -> !steps.contains(route.source()))
                .map(route -> steps.contains(route.target())
                        ? new Route(route.flow(), route.source(), endOfRun(route.target(), next), true)
                        : route)
                .toList();
    }

    /** Returns whether every route that bypasses a step also exists in the other revision. */
    private static boolean bypassesMatch(List<Route> routes, List<Route> others, Set<ModelPart> steps) {
        Map<List<ModelPart>, Long> theirs =
                others.stream().collect(Collectors.groupingBy(Route::ends, Collectors.counting()));
        Map<List<ModelPart>, Long> ours =
                routes.stream().collect(Collectors.groupingBy(Route::ends, Collectors.counting()));
        return routes.stream()
                .filter(Route::bypassing)
                .allMatch(route -> !steps.contains(route.target())
                        && ours.get(route.ends()).equals(theirs.get(route.ends())));
    }
}
