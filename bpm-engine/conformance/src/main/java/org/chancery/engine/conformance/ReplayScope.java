package org.chancery.engine.conformance;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.conformance.ProcessNode.Kind;

/** A running process, subprocess or multi-instance body, with its tokens, activity instances and facts. */
final class ReplayScope {

    /** Stands for the value of a variable that is set but not disclosed. */
    static final Object WITHHELD = new Object();

    /** A token at an element that has not started yet. */
    static final class Token {
        final String flow;
        final ProcessNode target;
        /** True once its failure to continue has been reported. */
        boolean reported;

        Token(String flow, ProcessNode target) {
            this.flow = flow;
            this.target = target;
        }
    }

    /**
     * An element's remaining outgoing flows, each to be taken separately.
     *
     * @param certain true if all must be taken; false if it is unknown which
     */
    record PendingFlows(String from, List<String> flows, boolean certain) {}

    /**
     * A cancellation that awaits its asynchronous event.
     *
     * @param cancelled the cancelled element's id, or this scope's id if all its contents were cancelled
     * @param since when that element had started
     */
    record AwaitedEvent(String cancelled, Instant since, AsyncEventChecker.Violations violations) {}

    final String tag;
    /** The activity instance that owns this scope; empty for the case's root process. */
    final Optional<ReplayedActivity> owner;

    ProcessNode node;
    final boolean multiInstanceBody;
    ProcessModel model;
    ModelRef ref;
    final Instant since;
    /** Present if the scope was migrated to this model while it was open. */
    Optional<ReplayedMigration.MigratedTimers> migration = Optional.empty();

    /** In a process, the ids of the elements that it has completed, including those in subprocesses. */
    final Set<String> completed = new HashSet<>();

    final List<Token> tokens = new ArrayList<>();
    final List<ReplayedActivity> activities = new ArrayList<>();
    /** The number of uncompensated completions of each compensable activity. */
    final Map<String, Integer> compensable = new HashMap<>();
    /** Ended elements whose outgoing flows have not been taken yet. */
    final Map<String, Integer> pendingExits = new HashMap<>();
    /** The flows whose tokens have arrived at each join. */
    final Map<String, List<String>> joinArrivals = new HashMap<>();
    /** Elements that have taken some outgoing flows, with the others to follow in separate records. */
    final List<PendingFlows> pendingFlows = new ArrayList<>();

    final Map<String, Object> facts = new HashMap<>();

    /** In the root scope, the personal fields that an entitled witness knows. */
    Map<String, Object> fields = Map.of();

    /** Cancellations whose events will appear in later records. */
    final List<AwaitedEvent> awaited = new ArrayList<>();

    /** The non-interrupting event subprocesses that have started here, by id. */
    final Map<String, EventOccurrences> occurrences = new HashMap<>();

    /** The values that computed timers were set with. */
    final Map<EventTimingChecker.TimerKey, ExpressionResult> timerValues = new HashMap<>();

    boolean started;
    boolean reported;
    /** True if the last element has an asynchronous continuation, so the scope ends in a later record. */
    boolean endsLater;
    /** True if its own event subprocess compensates it and determines which inner handlers start. */
    boolean compensatesItself;

    /** The instance count according to the model; empty until the count is recorded. */
    Optional<ExpressionResult> expectedInstances = Optional.empty();

    /** The collection of a multi-instance body when it started, if known. */
    Optional<List<?>> items = Optional.empty();

    final Set<Object> startedIndexes = new HashSet<>();
    int instancesStarted;
    int instancesCompleted;

    ReplayScope(
            String tag,
            Optional<ReplayedActivity> owner,
            ProcessNode node,
            boolean multiInstanceBody,
            ProcessModel model,
            ModelRef ref,
            Instant at) {
        this.tag = tag;
        this.owner = owner;
        this.node = node;
        this.multiInstanceBody = multiInstanceBody;
        this.model = model;
        this.ref = ref;
        this.since = at;
    }

    Optional<ReplayScope> parent() {
        return owner.map(opened -> opened.scope);
    }

    /** Returns the process that this scope is or belongs to. */
    ReplayScope process() {
        return node.is(Kind.PROCESS) ? this : parent().orElseThrow().process();
    }

    /** Returns the number of enclosing scopes. */
    int depth() {
        return parent().map(at -> at.depth() + 1).orElse(0);
    }

    boolean isWithin(ReplayScope ancestor) {
        Optional<ReplayScope> at = Optional.of(this);
        while (at.isPresent()) {
            if (at.get() == ancestor) {
                return true;
            }
            at = at.get().parent();
        }
        return false;
    }

    /** Returns whether this or an enclosing scope below the ancestor is compensated by its event subprocess. */
    boolean isSelfCompensating(ReplayScope ancestor) {
        return this != ancestor
                && (compensatesItself
                        || parent().filter(at -> at.isSelfCompensating(ancestor))
                                .isPresent());
    }

    /** Returns whether this scope belongs to, or is nested in, the element, searching up to the ancestor. */
    boolean isWithin(String element, ReplayScope ancestor) {
        return this != ancestor
                && (node.id().equals(element)
                        || parent().filter(at -> at.isWithin(element, ancestor)).isPresent());
    }

    boolean isEmpty() {
        return tokens.isEmpty()
                && activities.isEmpty()
                && pendingExits.isEmpty()
                && joinArrivals.isEmpty()
                && awaited.isEmpty()
                && pendingFlows.stream().noneMatch(PendingFlows::certain);
    }

    /** Discards all tokens and pending flows and events. */
    void clear() {
        tokens.clear();
        pendingExits.clear();
        joinArrivals.clear();
        awaited.clear();
        pendingFlows.clear();
    }

    /** Marks a pending flow as taken and returns whether it was pending. */
    boolean consumePendingFlow(String node, String flow) {
        Optional<PendingFlows> open = pendingFlows.stream()
                .filter(found -> found.from().equals(node) && found.flows().contains(flow))
                .findFirst();
        open.ifPresent(found -> {
            List<String> remaining = new ArrayList<>(found.flows());
            remaining.remove(flow);
            pendingFlows.remove(found);
            if (!remaining.isEmpty()) {
                pendingFlows.add(new PendingFlows(node, List.copyOf(remaining), found.certain()));
            }
        });
        return open.isPresent();
    }

    /** Consumes a cancellation that awaits this event, preferring one at which the event could occur. */
    Optional<AwaitedEvent> consumeAwaited(ProcessNode event) {
        List<AwaitedEvent> found = awaited.stream()
                .filter(candidate -> candidate.violations().byEvent().containsKey(event.id()))
                .toList();
        Optional<AwaitedEvent> used = found.stream()
                .filter(candidate -> candidate.violations().forEvent(event).isEmpty())
                .findFirst()
                .or(() -> found.stream().findFirst());
        used.ifPresent(awaited::remove);
        return used;
    }

    /** Returns a copy of this scope's variables and those of enclosing scopes in the same process. */
    Map<String, Object> variables() {
        Map<String, Object> all = node.is(Kind.PROCESS)
                ? new HashMap<>()
                : parent().map(ReplayScope::variables).orElseGet(HashMap::new);
        all.putAll(facts);
        return all;
    }

    /** Returns the facts of the nearest scope that has the variable, or else of the process. */
    Map<String, Object> holderOf(String name) {
        return facts.containsKey(name) || node.is(Kind.PROCESS)
                ? facts
                : parent().orElseThrow().holderOf(name);
    }

    /** Returns a copy of the values that are known here. */
    Map<String, Object> visibleFacts() {
        return evaluationFacts().values();
    }

    EvaluationFacts evaluationFacts() {
        return toEvaluationFacts(variables());
    }

    /** Returns the facts here, with some values added or replaced. */
    EvaluationFacts evaluationFacts(Map<String, Object> overrides) {
        Map<String, Object> all = variables();
        all.putAll(overrides);
        return toEvaluationFacts(all);
    }

    /** A checked fact that is not set is null. Any other unknown name may be a personal field. */
    EvaluationFacts toEvaluationFacts(Map<String, Object> variables) {
        Map<String, Object> known = new HashMap<>(root().fields);
        known.keySet().removeAll(model.checkedFacts());
        known.putAll(variables);
        known.values().removeIf(value -> value == WITHHELD);
        return new EvaluationFacts(
                known,
                name -> !known.containsKey(name)
                        && (variables.containsKey(name) || !model.checkedFacts().contains(name)));
    }

    private ReplayScope root() {
        return parent().map(ReplayScope::root).orElse(this);
    }

    /** Returns the timer events that run while an element of this scope is open. */
    List<ProcessNode> timersOf(ProcessNode current) {
        return model.nodes().values().stream()
                .filter(node -> node.isTriggeredBy(ProcessNode.Trigger.TIMER))
                // boundary timers belong to the multi-instance body, not its instances
                .filter(node -> !multiInstanceBody
                                && node.is(Kind.BOUNDARY)
                                && node.attachedTo().equals(current.id())
                        || node == current
                        || current.is(Kind.EVENT_GATEWAY)
                                && node.incoming().stream()
                                        .anyMatch(flow -> flow.source().equals(current.id())))
                .toList();
    }

    /** Returns the element's open activity instances. */
    List<ReplayedActivity> openInstances(String element) {
        return activities.stream()
                .filter(open -> open.node.id().equals(element))
                .toList();
    }

    /** Returns the distinct ids of the open elements, comma-separated. */
    String openElements() {
        List<String> open = new ArrayList<>();
        activities.forEach(found -> open.add(found.node.id()));
        tokens.forEach(token -> open.add(token.target.id()));
        open.addAll(pendingExits.keySet());
        open.addAll(joinArrivals.keySet());
        pendingFlows.forEach(remaining -> open.add(remaining.from()));
        return String.join(", ", open.stream().distinct().sorted().toList());
    }

    static void adjustCount(Map<String, Integer> counts, String id, int delta) {
        counts.merge(id, delta, Integer::sum);
        counts.remove(id, 0);
    }
}
