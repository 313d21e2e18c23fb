package org.chancery.engine.operation;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.engine.model.Outline.Kind;
import org.chancery.engine.model.Outline.Step;
import org.chancery.engine.model.ProcessFile.Flow;

/** Computes where a token can go in a process. A path is <i>forward</i> if it uses no flow that closes a loop. */
final class Ways {

    private final Map<String, Step> steps;
    private final List<Flow> flows;
    private final Set<List<String>> loops = new HashSet<>();

    Ways(Map<String, Step> steps, List<Flow> flows) {
        this.steps = steps;
        this.flows = flows;
        Set<String> seen = new HashSet<>();
        steps.values().stream()
                .filter(step -> step.kind() == Kind.START)
                .forEach(start -> findLoops(start.id(), seen, new HashSet<>()));
    }

    private void findLoops(String at, Set<String> seen, Set<String> way) {
        if (seen.add(at)) {
            way.add(at);
            any(at).forEach(next -> {
                if (way.contains(next)) {
                    loops.add(List.of(at, next));
                } else {
                    findLoops(next, seen, way);
                }
            });
            way.remove(at);
        }
    }

    Collection<Step> steps() {
        return steps.values();
    }

    boolean is(String id, Kind... kinds) {
        return steps.containsKey(id) && List.of(kinds).contains(steps.get(id).kind());
    }

    /** Returns whether the element synchronises several branches. */
    boolean isJoin(String id) {
        return is(id, Kind.PARALLEL) && before(id).size() > 1;
    }

    /** Returns the sources of the element's incoming flows. */
    List<String> before(String id) {
        return flows.stream()
                .filter(flow -> flow.target().equals(id))
                .map(Flow::source)
                .toList();
    }

    /** Returns the targets of the element's outgoing flows. */
    List<String> after(String id) {
        return flows.stream()
                .filter(flow -> flow.source().equals(id))
                .map(Flow::target)
                .toList();
    }

    /** Returns the user tasks, call activities and timers ahead of these tokens, ignoring boundary events. */
    Set<String> owed(Collection<String> tokens) {
        Set<String> owed = reach(tokens, at -> forward(at, plain(at)));
        owed.removeIf(id -> !is(id, Kind.TASK, Kind.CALL, Kind.TIMER));
        return owed;
    }

    /** Returns these elements and all elements on forward paths from them. */
    Set<String> forward(Collection<String> from) {
        return reach(from, at -> forward(at, any(at)));
    }

    /** Returns these elements and all elements reachable from them. */
    Set<String> ever(Collection<String> from) {
        return reach(from, this::any);
    }

    /** Returns the elements that the token can reach by skipping automated tasks, but no decisions. */
    Set<String> byLeavingOutWork(String token) {
        return reach(
                List.of(token),
                at -> is(at, Kind.WORK, Kind.CHOICE) && after(at).size() == 1 ? after(at).stream() : Stream.empty());
    }

    private Stream<String> forward(String at, Stream<String> next) {
        return next.filter(to -> !loops.contains(List.of(at, to)));
    }

    private Stream<String> any(String at) {
        return Stream.concat(plain(at), tied(Kind.BOUNDARY, at));
    }

    private Stream<String> plain(String at) {
        Step step = steps.get(at);
        if (step == null) {
            return Stream.empty();
        }
        if (step.kind() == Kind.SUBPROCESS) {
            return steps.values().stream()
                    .filter(inner ->
                            inner.kind() == Kind.START && inner.parent().equals(at))
                    .map(Step::id);
        }
        return step.kind() == Kind.LINK && after(at).isEmpty()
                ? tied(Kind.LINK, step.tie()).filter(other -> !after(other).isEmpty())
                : leaving(step);
    }

    /** A step without outgoing flows ends its subprocess, and the token continues after it. */
    private Stream<String> leaving(Step step) {
        List<String> next = after(step.id());
        return next.isEmpty() && steps.containsKey(step.parent()) ? leaving(steps.get(step.parent())) : next.stream();
    }

    private Stream<String> tied(Kind kind, String tie) {
        return steps.values().stream()
                .filter(step -> step.kind() == kind && step.tie().equals(tie))
                .map(Step::id);
    }

    /** Traverses breadth-first. */
    private static Set<String> reach(Collection<String> from, Function<String, Stream<String>> next) {
        Set<String> reached = new LinkedHashSet<>(from);
        Deque<String> open = new ArrayDeque<>(reached);
        while (!open.isEmpty()) {
            next.apply(open.remove()).filter(reached::add).forEach(open::add);
        }
        return reached;
    }
}
