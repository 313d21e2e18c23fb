package org.chancery.engine.conformance;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.chancery.engine.conformance.Node.Kind;

/** The migration of a process to another model. Open elements continue as the elements they are mapped to. */
final class Migration implements Intervention {

    /**
     * The previous definitions of running timers, by their new ids.
     *
     * @param at the time of the migration
     */
    record Carried(Instant at, Map<String, Node> was) {}

    private final ProcessModel target;
    private final ModelRef ref;
    private final Map<String, String> elements;
    private final Carried carried;
    /** The elements that were open, and their targets. */
    final List<String> moved = new ArrayList<>();

    final List<String> became = new ArrayList<>();
    private final Set<Visit> ended = new HashSet<>();
    private final Set<String> entered = new HashSet<>();
    /** Subprocesses in the target model that newly enclose a migrated element. */
    private final Set<String> around = new HashSet<>();

    /** @param elements maps source element ids to target element ids */
    Migration(Step step, Scope process, ProcessModel target, ModelRef ref, Map<String, String> elements) {
        this.target = target;
        this.ref = ref;
        this.elements = elements;
        Map<String, Node> was = new HashMap<>();
        elements.forEach((from, to) -> process.model.node(from).ifPresent(node -> was.put(to, node)));
        this.carried = new Carried(step.begun(), was);
        carry(process, target.process());
    }

    /** Returns whether one element may replace the other, using the same rule as the engine. */
    static boolean isAlike(Node one, Node other) {
        return one.kind() == other.kind()
                || one.holdsOthers() && other.holdsOthers()
                || one.is(Kind.TASK, Kind.RULE) && other.is(Kind.TASK, Kind.RULE);
    }

    private Optional<Node> there(Node node) {
        return Optional.ofNullable(elements.get(node.id()))
                .flatMap(target::node)
                .filter(found -> isAlike(node, found));
    }

    private void carry(Scope scope, Node node) {
        scope.model = target;
        scope.ref = ref;
        scope.node = node;
        scope.carried = Optional.of(carried);
        scope.tokens.replaceAll(token -> there(token.target)
                .map(found -> new Scope.Token(flow(token.flow, told(token.target, found, scope)), found))
                .orElse(token));
        rename(scope.leaving);
        scope.leaving.keySet().stream()
                .flatMap(id -> target.node(id).stream())
                .forEach(found -> surround(found, scope));
        rename(scope.done);
        for (Visit visit : scope.visits) {
            there(visit.node)
                    .ifPresentOrElse(
                            found -> {
                                visit.node = told(visit.node, found, scope);
                                visit.via = flow(visit.via, found);
                            },
                            () -> ended.add(visit));
            visit.inside.filter(inside -> !inside.node.is(Kind.PROCESS)).ifPresent(inside -> carry(inside, visit.node));
        }
    }

    private Node told(Node before, Node now, Scope scope) {
        moved.add(before.id());
        became.add(now.id());
        surround(now, scope);
        return now;
    }

    private void surround(Node now, Scope scope) {
        target.nodes().values().stream()
                .filter(outer -> outer.holdsOthers() && target.isInside(now.id(), outer) && !isAround(scope, outer))
                .forEach(outer -> around.add(outer.id()));
    }

    /** Returns whether the scope is already inside the subprocess and stays there. */
    private boolean isAround(Scope scope, Node outer) {
        boolean here = scope.node.id().equals(outer.id())
                && scope.visit.filter(ended::contains).isEmpty();
        return here
                || !scope.node.is(Kind.PROCESS)
                        && scope.outer().filter(at -> isAround(at, outer)).isPresent();
    }

    /** Maps a flow missing from the target model to any unused incoming flow, since joins only count them. */
    private String flow(String before, Node node) {
        List<String> in = node.in().stream().map(Node.Flow::id).toList();
        return before.isEmpty() || in.contains(before)
                ? before
                : in.stream().filter(entered::add).findFirst().orElse(before);
    }

    private void rename(Map<String, Integer> counts) {
        Map<String, Integer> before = Map.copyOf(counts);
        counts.clear();
        before.forEach((id, count) -> counts.merge(elements.getOrDefault(id, id), count, Integer::sum));
    }

    /** An activity instance without a mapping is cancelled. */
    @Override
    public boolean stops(Visit visit) {
        return ended.contains(visit) || visit.scope.visit.filter(this::stops).isPresent();
    }

    /** A subprocess that newly encloses a migrated element may start. */
    @Override
    public Optional<Begin> begins(Scope scope, Node node) {
        boolean opened =
                scope.model == target && around.contains(node.id()) && entered.add(scope.tag + " " + node.id());
        return opened ? Optional.of(Begin.AROUND) : Optional.empty();
    }

    @Override
    public boolean takes(Scope scope, Node from, String flow) {
        return false;
    }

    /** Moves tokens at asynchronous continuations into their new scopes, since no move is recorded for them. */
    private void settle(Scope scope, CaseState state) {
        for (Scope.Token token : List.copyOf(scope.tokens)) {
            opened(scope, token.target, state).ifPresent(inside -> {
                scope.tokens.remove(token);
                inside.tokens.add(token);
            });
        }
        for (String id : List.copyOf(scope.leaving.keySet())) {
            target.node(id)
                    .flatMap(node -> opened(scope, node, state))
                    .ifPresent(inside -> Scope.count(inside.leaving, id, scope.leaving.remove(id)));
        }
    }

    private Optional<Scope> opened(Scope scope, Node node, CaseState state) {
        return scope.node.id().equals(node.parent())
                ? Optional.empty()
                : state.scopes().stream()
                        .filter(at ->
                                around.contains(at.node.id()) && at.node.id().equals(node.parent()))
                        .filter(at -> !at.frame && at != scope && at.isWithin(scope))
                        .findFirst();
    }

    @Override
    public Set<String> lacking(CaseState state) {
        state.scopes().stream().filter(scope -> scope.model == target).forEach(scope -> settle(scope, state));
        Set<String> open = new TreeSet<>();
        ended.stream()
                .filter(visit -> state.visit(visit.tag).filter(visit::equals).isPresent())
                .forEach(visit -> open.add(visit.node.id()));
        return open;
    }
}
