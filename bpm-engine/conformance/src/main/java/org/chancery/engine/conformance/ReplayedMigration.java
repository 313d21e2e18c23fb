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
import org.chancery.engine.conformance.ProcessNode.Kind;

/** The migration of a process to another model. Open elements continue as the elements they are mapped to. */
final class ReplayedMigration implements ManualIntervention {

    /**
     * The previous definitions of running timers, by their new ids.
     *
     * @param at the time of the migration
     */
    record MigratedTimers(Instant at, Map<String, ProcessNode> previousNodes) {}

    private final ProcessModel target;
    private final ModelRef ref;
    private final Map<String, String> elements;
    private final MigratedTimers timers;
    /** The elements that were open, and their targets. */
    final List<String> sources = new ArrayList<>();

    final List<String> targets = new ArrayList<>();
    private final Set<ReplayedActivity> ended = new HashSet<>();
    private final Set<String> entered = new HashSet<>();
    /** Subprocesses in the target model that newly enclose a migrated element. */
    private final Set<String> newEnclosing = new HashSet<>();

    /**
     * @param compensable its ended scopes, whose compensation handlers will run under the new model
     * @param elements maps source element ids to target element ids
     */
    ReplayedMigration(
            RecordStep step,
            ReplayScope process,
            List<ReplayScope> compensable,
            ProcessModel target,
            ModelRef ref,
            Map<String, String> elements) {
        this.target = target;
        this.ref = ref;
        this.elements = elements;
        Map<String, ProcessNode> previousNodes = new HashMap<>();
        elements.forEach((from, to) -> process.model.node(from).ifPresent(node -> previousNodes.put(to, node)));
        this.timers = new MigratedTimers(step.timerStart(), previousNodes);
        migrateScope(process, target.process());
        compensable.forEach(scope -> targetOf(scope.node).ifPresent(node -> migrateScope(scope, node)));
    }

    /** Returns whether one element may replace the other, using the same rule as the engine. */
    static boolean isCompatible(ProcessNode one, ProcessNode other) {
        return one.kind() == other.kind()
                || one.isSubprocess() && other.isSubprocess()
                || one.is(Kind.TASK, Kind.RULE) && other.is(Kind.TASK, Kind.RULE);
    }

    private Optional<ProcessNode> targetOf(ProcessNode node) {
        return Optional.ofNullable(elements.get(node.id()))
                .flatMap(target::node)
                .filter(found -> isCompatible(node, found));
    }

    private void migrateScope(ReplayScope scope, ProcessNode node) {
        scope.model = target;
        scope.ref = ref;
        scope.node = node;
        scope.migration = Optional.of(timers);
        scope.tokens.replaceAll(token -> targetOf(token.target)
                .map(found -> new ReplayScope.Token(mapFlow(token.flow, recordMove(token.target, found, scope)), found))
                .orElse(token));
        rename(scope.pendingExits);
        scope.pendingExits.keySet().stream()
                .flatMap(id -> target.node(id).stream())
                .forEach(found -> addEnclosingScopes(found, scope));
        rename(scope.compensable);
        for (ReplayedActivity activity : scope.activities) {
            targetOf(activity.node)
                    .ifPresentOrElse(
                            found -> {
                                activity.node = recordMove(activity.node, found, scope);
                                activity.via = mapFlow(activity.via, found);
                            },
                            () -> ended.add(activity));
            activity.childScope
                    .filter(inside -> !inside.node.is(Kind.PROCESS))
                    .ifPresent(inside -> migrateScope(inside, activity.node));
        }
    }

    private ProcessNode recordMove(ProcessNode before, ProcessNode mapped, ReplayScope scope) {
        sources.add(before.id());
        targets.add(mapped.id());
        addEnclosingScopes(mapped, scope);
        return mapped;
    }

    private void addEnclosingScopes(ProcessNode mapped, ReplayScope scope) {
        target.nodes().values().stream()
                .filter(outer ->
                        outer.isSubprocess() && target.isInside(mapped.id(), outer) && !isAlreadyInside(scope, outer))
                .forEach(outer -> newEnclosing.add(outer.id()));
    }

    /** Returns whether the scope is already inside the subprocess and stays there. */
    private boolean isAlreadyInside(ReplayScope scope, ProcessNode outer) {
        boolean here = scope.node.id().equals(outer.id())
                && scope.owner.filter(ended::contains).isEmpty();
        return here
                || !scope.node.is(Kind.PROCESS)
                        && scope.parent()
                                .filter(at -> isAlreadyInside(at, outer))
                                .isPresent();
    }

    /** Maps a flow missing from the target model to any unused incoming flow, since joins only count them. */
    private String mapFlow(String before, ProcessNode node) {
        List<String> in = node.incoming().stream().map(ProcessNode.Flow::id).toList();
        return before.isEmpty() || in.contains(before)
                ? before
                : in.stream().filter(entered::add).findFirst().orElse(before);
    }

    private void rename(Map<String, Integer> counts) {
        Map<String, Integer> before = Map.copyOf(counts);
        counts.clear();
        before.forEach((id, count) -> counts.merge(elements.getOrDefault(id, id), count, Integer::sum));
    }

    /** Returns whether every open step continues. Only a subprocess around such steps may end. */
    boolean keepsOpenSteps() {
        return ended.stream()
                .allMatch(activity -> activity.childScope
                        .filter(inside -> activity.node.isSubprocess() && !inside.isEmpty())
                        .isPresent());
    }

    /** An activity instance without a mapping is cancelled. */
    @Override
    public boolean cancels(ReplayedActivity activity) {
        return ended.contains(activity)
                || activity.scope.owner.filter(this::cancels).isPresent();
    }

    /** A subprocess that newly encloses a migrated element may start. */
    @Override
    public Optional<StartMode> tryStart(ReplayScope scope, ProcessNode node) {
        boolean opened =
                scope.model == target && newEnclosing.contains(node.id()) && entered.add(scope.tag + " " + node.id());
        return opened ? Optional.of(StartMode.AROUND) : Optional.empty();
    }

    @Override
    public boolean tryTakeFlow(ReplayScope scope, ProcessNode from, String flow) {
        return false;
    }

    /** Moves tokens at asynchronous continuations into their new scopes, since no move is recorded for them. */
    private void moveWaitingTokens(ReplayScope scope, ReplayedCaseState state) {
        for (ReplayScope.Token token : List.copyOf(scope.tokens)) {
            findNewScope(scope, token.target, state).ifPresent(inside -> {
                scope.tokens.remove(token);
                inside.tokens.add(token);
            });
        }
        for (String id : List.copyOf(scope.pendingExits.keySet())) {
            target.node(id)
                    .flatMap(node -> findNewScope(scope, node, state))
                    .ifPresent(
                            inside -> ReplayScope.adjustCount(inside.pendingExits, id, scope.pendingExits.remove(id)));
        }
    }

    private Optional<ReplayScope> findNewScope(ReplayScope scope, ProcessNode node, ReplayedCaseState state) {
        return scope.node.id().equals(node.parent())
                ? Optional.empty()
                : state.scopes().stream()
                        .filter(at -> newEnclosing.contains(at.node.id())
                                && at.node.id().equals(node.parent()))
                        .filter(at -> !at.multiInstanceBody && at != scope && at.isWithin(scope))
                        .findFirst();
    }

    @Override
    public Set<String> unfulfilledElements(ReplayedCaseState state) {
        state.scopes().stream()
                .filter(scope -> scope.model == target)
                .forEach(scope -> moveWaitingTokens(scope, state));
        Set<String> open = new TreeSet<>();
        ended.stream()
                .filter(activity ->
                        state.activity(activity.tag).filter(activity::equals).isPresent())
                .forEach(activity -> open.add(activity.node.id()));
        return open;
    }
}
