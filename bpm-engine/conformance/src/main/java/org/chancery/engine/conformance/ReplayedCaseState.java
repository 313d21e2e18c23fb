package org.chancery.engine.conformance;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The execution state of a case, derived from its records. */
final class ReplayedCaseState {

    private final Map<String, ReplayScope> scopes = new HashMap<>();
    private final Map<String, ReplayedActivity> activities = new HashMap<>();
    /** Ended subprocesses that contain activities that can still be compensated. */
    private final List<ReplayScope> compensable = new ArrayList<>();

    private Optional<ReplayScope> root = Optional.empty();
    /** The applicant's key; empty if there is none. */
    String applicant = "";
    /** The key of the person who has joined as each party, by party name. */
    final Map<String, String> parties = new HashMap<>();
    /** The data subject of each party, by the person's key. */
    final Map<String, String> partySubjects = new HashMap<>();

    /** The personal fields that an entitled witness knows. */
    final Map<String, Object> fields = new HashMap<>();

    /** True once anyone has changed the case by hand, other than by a migration that skipped nothing. */
    boolean changed;

    boolean ended;
    Optional<Instant> endedAt = Optional.empty();
    /** The start of the retention period. The node that records the end can shift it by at most a minute. */
    Optional<Instant> retentionStart = Optional.empty();

    /** The time until which a recorded deadline counts as a running clock. */
    Optional<Instant> dueUntil = Optional.empty();

    /** The actor key of each deviating entry. */
    final Map<Long, String> deviatingActors = new HashMap<>();

    private ZoneId zone = ZoneOffset.UTC;

    /** Returns the zone of times without an offset. The first record fixes it for the whole case. */
    ZoneId zone() {
        return zone;
    }

    /** Reads the zone from the case's first step; UTC if it names none. An unknown zone makes the case uncheckable. */
    void readZone(RecordStep first) {
        zone = first.members().containsKey("zone") ? ZoneId.of(first.text("zone")) : ZoneOffset.UTC;
    }

    Optional<ReplayScope> root() {
        return root;
    }

    Optional<ReplayScope> scope(String tag) {
        return Optional.ofNullable(scopes.get(tag));
    }

    /** Returns the process that this step ends, if any. */
    Optional<ReplayScope> endedProcess(RecordStep step) {
        return scope(step.instance())
                .filter(scope -> scope.node.is(ProcessNode.Kind.PROCESS)
                        && scope.node.id().equals(step.element()));
    }

    /** Marks the case as ended. */
    void end(RecordStep step) {
        ended = true;
        endedAt = Optional.of(step.at());
        retentionStart = Optional.of(step.effectiveTime());
    }

    Optional<ReplayedActivity> activity(String tag) {
        return Optional.ofNullable(activities.get(tag));
    }

    List<ReplayScope> scopes() {
        return List.copyOf(scopes.values());
    }

    /** Returns whether an open activity instance allows compensation handlers to start. */
    boolean isCompensating() {
        return activities.values().stream().anyMatch(open -> open.node.triggersCompensation());
    }

    ReplayScope start(ProcessModel model, ModelRef ref, String tag, Optional<ReplayedActivity> caller, Instant at) {
        ReplayScope scope = new ReplayScope(tag, caller, model.process(), false, model, ref, at);
        scope.fields = fields;
        scopes.put(tag, scope);
        caller.ifPresentOrElse(activity -> activity.childScope = Optional.of(scope), () -> root = Optional.of(scope));
        return scope;
    }

    void open(ReplayedActivity activity) {
        activity.scope.activities.add(activity);
        activity.scope.owner.ifPresent(parent -> parent.awaitingChild = false);
        activities.put(activity.tag, activity);
        if (activity.multiInstanceBody || activity.node.isSubprocess()) {
            ReplayScope inside = new ReplayScope(
                    activity.tag,
                    Optional.of(activity),
                    activity.node,
                    activity.multiInstanceBody,
                    activity.scope.model,
                    activity.scope.ref,
                    activity.since);
            inside.started = activity.awaitingChild
                    && !activity.multiInstanceBody; // started manually, not by its own start event
            activity.childScope = Optional.of(inside);
            scopes.put(activity.tag, inside);
        }
    }

    /** Moves an activity instance into a scope, even if its previous scope has been closed. */
    void move(ReplayedActivity activity, ReplayScope scope) {
        // A body has no start event. Its own scope may still wait at one, if it is an event subprocess.
        scope.started |= !scope.multiInstanceBody && scope != activity.scope;
        activity.scope.activities.remove(activity);
        activity.scope = scope;
        scope.activities.add(activity);
        scope.owner.ifPresent(parent -> parent.awaitingChild = false);
        activities.put(activity.tag, activity);
        activity.childScope.ifPresent(inside -> scopes.put(inside.tag, inside));
    }

    /** Ends an activity instance. Work completed inside it can still be compensated. */
    void end(ReplayedActivity activity) {
        activity.childScope.filter(inside -> !inside.compensable.isEmpty()).ifPresent(inside -> {
            inside.reported = true;
            compensable.add(inside);
        });
        close(activity);
    }

    /** Compensation reaches neither into a cancelled scope nor into a called process that has ended. */
    void discardCompensable(ReplayScope scope) {
        compensable.removeIf(ended -> ended.isWithin(scope));
    }

    /** Returns the ended subprocesses and multi-instance bodies of a process that can still be compensated. */
    List<ReplayScope> compensableScopes(ReplayScope process) {
        return compensable.stream().filter(ended -> ended.process() == process).toList();
    }

    /** Finds an ended subprocess or multi-instance body of this element that had something to compensate. */
    Optional<ReplayScope> findCompensable(String element) {
        return compensable.stream()
                .filter(scope -> scope.node.id().equals(element))
                .findFirst();
    }

    /** Finds the ended subprocess that is now compensating itself and registers it under this tag too. */
    Optional<ReplayScope> reopenForSelfCompensation(String tag, String element) {
        Optional<ReplayScope> found = compensable.stream()
                .filter(scope -> scope.node.id().equals(element)
                        && scope.model
                                .compensationSubprocess(scope.node)
                                .filter(event -> scope.compensable.containsKey(event.id()))
                                .isPresent())
                .findFirst();
        found.ifPresent(scope -> scopes.put(tag, scope));
        return found;
    }

    /** Finds the ended subprocess that this handler compensates and registers it under this tag too. */
    Optional<ReplayScope> reopenForHandler(String tag, String handler) {
        Optional<ReplayScope> found = compensable.stream()
                .filter(scope -> scope.model
                        .node(handler)
                        .filter(node -> node.forCompensation() && scope.compensable.containsKey(node.attachedTo()))
                        .isPresent())
                .findFirst();
        found.ifPresent(scope -> scopes.put(tag, scope));
        return found;
    }

    /**
     * Returns the uncompensated activities of ended subprocesses and multi-instance bodies in this scope.
     *
     * @param only the element being compensated; empty for all
     */
    List<String> uncompensated(ReplayScope scope, String only) {
        return compensable.stream()
                .filter(ended -> ended.isWithin(scope))
                .filter(ended -> !ended.isSelfCompensating(scope) && !isInsideOpen(ended, scope))
                .filter(ended -> only.isEmpty() || ended.isWithin(only, scope))
                .flatMap(ended -> ended.compensable.keySet().stream())
                .toList();
    }

    /** Returns whether an enclosing activity is still open, in which case its finished parts are not compensated. */
    private boolean isInsideOpen(ReplayScope ended, ReplayScope ancestor) {
        Optional<ReplayScope> at = ended.parent();
        while (at.isPresent() && at.get() != ancestor) {
            if (at.get()
                    .owner
                    .filter(activity -> activities.get(activity.tag) == activity)
                    .isPresent()) {
                return true;
            }
            at = at.get().parent();
        }
        return false;
    }

    void close(ReplayedActivity activity) {
        activity.childScope.ifPresent(this::close);
        activity.scope.activities.remove(activity);
        activities.remove(activity.tag, activity);
    }

    void close(ReplayScope scope) {
        List.copyOf(scope.activities).forEach(this::close);
        scopes.remove(scope.tag, scope);
    }
}
