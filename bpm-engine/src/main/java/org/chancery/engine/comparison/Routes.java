package org.chancery.engine.comparison;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.chancery.engine.comparison.ProcessParts.Flow;

/**
 * Detects inserted, removed and moved steps: those that can be bypassed in both revisions to leave matching flows. The
 * remainder is compared flow by flow, so correctness does not depend on this detection.
 */
final class Routes {

    /** Budget in flows times attempts. Beyond it, the remaining changes are reported flow by flow. */
    private static final int EFFORT = 300_000;

    private static final int LONGEST_RUN = 50;

    /** A flow extended past any bypassed steps. Its ends refer to the later revision where they exist there. */
    record Route(Flow flow, Part source, Part target, boolean lengthened) {

        List<Part> ends() {
            return List.of(source, target);
        }
    }

    /** The bypassed steps, from the later revision where they exist there. */
    final Set<Part> lifted = new HashSet<>();

    List<Route> earlier;
    List<Route> later;

    private final Pairs<Part> elements;
    private int effort;

    Routes(ProcessParts before, ProcessParts after, Pairs<Part> elements) {
        this.elements = elements;
        earlier = routes(before);
        later = routes(after);
        Map<Part, Part> next = new HashMap<>();
        elements.removed().stream()
                .filter(step -> passes(before, step))
                .forEach(step -> next.put(step, next(before, step)));
        elements.added().stream()
                .filter(step -> passes(after, step))
                .forEach(step -> next.put(step, next(after, step)));
        List<Collection<Part>> attempts = new ArrayList<>(runs(next));
        elements.each((was, is) -> {
            if (passes(before, was)
                    && passes(after, is)
                    && !neighbours(before, was).equals(neighbours(after, is))) {
                attempts.add(List.of(is));
            }
        });
        boolean found = true;
        while (found) { // bypassing one step may make another possible
            found = attempts.removeIf(this::lift);
        }
    }

    private List<Route> routes(ProcessParts process) {
        return process.flows.stream()
                .map(flow -> new Route(flow, same(flow.source()), same(flow.target()), false))
                .toList();
    }

    private Part same(Part element) {
        return elements.later(element) == null ? element : elements.later(element);
    }

    /** Returns whether the step has incoming flows and exactly one outgoing flow, which has no properties. */
    private static boolean passes(ProcessParts process, Part step) {
        return !process.into(step).isEmpty()
                && process.outOf(step).size() == 1
                && process.outOf(step).getFirst().part().facts().isEmpty();
    }

    private Part next(ProcessParts process, Part step) {
        return same(process.outOf(step).getFirst().target());
    }

    private List<Object> neighbours(ProcessParts process, Part step) {
        return List.of(
                process.into(step).stream().map(flow -> same(flow.source())).collect(Collectors.toSet()),
                next(process, step));
    }

    /** Groups the steps that exist in only one revision by the element that they lead to. */
    private Collection<List<Part>> runs(Map<Part, Part> next) {
        List<Part> steps = new ArrayList<>(elements.removed());
        steps.addAll(elements.added());
        steps.retainAll(next.keySet());
        return steps.stream()
                .collect(Collectors.groupingBy(step -> beyond(step, next), LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    private static Part beyond(Part step, Map<Part, Part> next) {
        Part reached = step;
        for (int i = 0; i < LONGEST_RUN && next.containsKey(reached); i++) {
            reached = next.get(reached);
        }
        return reached;
    }

    private boolean lift(Collection<Part> run) {
        effort += earlier.size() + later.size();
        if (effort > EFFORT) {
            return false;
        }
        Set<Part> steps = Set.copyOf(run);
        List<Route> was = without(steps, earlier);
        List<Route> is = without(steps, later);
        if (!fit(was, is, steps) || !fit(is, was, steps) || standsAsBefore(steps)) {
            return false;
        }
        earlier = was;
        later = is;
        lifted.addAll(steps);
        return true;
    }

    /** Returns whether the steps' neighbours differed only because of steps bypassed since. */
    private boolean standsAsBefore(Set<Part> steps) {
        return touching(steps, earlier).equals(touching(steps, later));
    }

    private static Set<List<Part>> touching(Set<Part> steps, List<Route> routes) {
        return routes.stream()
                .filter(route -> steps.contains(route.source()) || steps.contains(route.target()))
                .map(Route::ends)
                .collect(Collectors.toSet());
    }

    private static List<Route> without(Set<Part> steps, List<Route> routes) {
        Map<Part, Part> next = new HashMap<>();
        routes.stream()
                .filter(route -> steps.contains(route.source()))
                .forEach(route -> next.put(route.source(), route.target()));
        return routes.stream()
                .filter(route -> !steps.contains(route.source()))
                .map(route -> steps.contains(route.target())
                        ? new Route(route.flow(), route.source(), beyond(route.target(), next), true)
                        : route)
                .toList();
    }

    /** Returns whether every route that bypasses a step also exists in the other revision. */
    private static boolean fit(List<Route> routes, List<Route> others, Set<Part> steps) {
        Map<List<Part>, Long> theirs =
                others.stream().collect(Collectors.groupingBy(Route::ends, Collectors.counting()));
        Map<List<Part>, Long> ours = routes.stream().collect(Collectors.groupingBy(Route::ends, Collectors.counting()));
        return routes.stream()
                .filter(Route::lengthened)
                .allMatch(route -> !steps.contains(route.target())
                        && ours.get(route.ends()).equals(theirs.get(route.ends())));
    }
}
