package org.chancery.engine.conformance;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.conformance.Node.Kind;

/** A running process, subprocess or multi-instance body, with its tokens, activity instances and facts. */
final class Scope {

    /** A token at an element that has not started yet. */
    static final class Token {
        final String flow;
        final Node target;
        /** True once its failure to continue has been reported. */
        boolean told;

        Token(String flow, Node target) {
            this.flow = flow;
            this.target = target;
        }
    }

    /**
     * An element's remaining outgoing flows, each to be taken separately.
     *
     * @param certain true if all must be taken; false if it is unknown which
     */
    record Rest(String from, List<String> flows, boolean certain) {}

    /**
     * A cancellation that awaits its asynchronous event.
     *
     * @param stopped the cancelled element's id, or this scope's id if all its contents were cancelled
     * @param since when that element had started
     */
    record Awaited(String stopped, Instant since, LaterEvents.Objections objections) {}

    final String tag;
    /** The activity instance that owns this scope; empty for the case's root process. */
    final Optional<Visit> visit;

    Node node;
    final boolean frame;
    ProcessModel model;
    ModelRef ref;
    final Instant since;
    /** Present if the scope was migrated to this model while it was open. */
    Optional<Migration.Carried> carried = Optional.empty();

    final List<Token> tokens = new ArrayList<>();
    final List<Visit> visits = new ArrayList<>();
    /** The number of uncompensated completions of each compensable activity. */
    final Map<String, Integer> done = new HashMap<>();
    /** Ended elements whose outgoing flows have not been taken yet. */
    final Map<String, Integer> leaving = new HashMap<>();
    /** The flows whose tokens have arrived at each join. */
    final Map<String, List<String>> gathered = new HashMap<>();
    /** Elements that have taken some outgoing flows, with the others to follow in separate records. */
    final List<Rest> rest = new ArrayList<>();

    final Map<String, Object> facts = new HashMap<>();
    /** Cancellations whose events will appear in later records. */
    final List<Awaited> awaited = new ArrayList<>();

    /** The non-interrupting event subprocesses that have started here, by id. */
    final Map<String, Coming> came = new HashMap<>();

    boolean begun;
    boolean told;
    /** True if the last element has an asynchronous continuation, so the scope ends in a later record. */
    boolean endsLater;
    /** True if its own event subprocess compensates it and determines which inner handlers start. */
    boolean compensatesItself;

    /** The instance count according to the model; empty until the count is recorded. */
    Optional<Truth> due = Optional.empty();

    int instancesBegun;
    int instancesDone;

    Scope(String tag, Optional<Visit> visit, Node node, boolean frame, ProcessModel model, ModelRef ref, Instant at) {
        this.tag = tag;
        this.visit = visit;
        this.node = node;
        this.frame = frame;
        this.model = model;
        this.ref = ref;
        this.since = at;
    }

    Optional<Scope> outer() {
        return visit.map(opened -> opened.scope);
    }

    /** Returns the number of enclosing scopes. */
    int depth() {
        return outer().map(at -> at.depth() + 1).orElse(0);
    }

    boolean isWithin(Scope ancestor) {
        Optional<Scope> at = Optional.of(this);
        while (at.isPresent()) {
            if (at.get() == ancestor) {
                return true;
            }
            at = at.get().outer();
        }
        return false;
    }

    /** Returns whether this or an enclosing scope below the ancestor is compensated by its event subprocess. */
    boolean isInCareOfItself(Scope ancestor) {
        return this != ancestor
                && (compensatesItself
                        || outer().filter(at -> at.isInCareOfItself(ancestor)).isPresent());
    }

    /** Returns whether this scope belongs to, or is nested in, the element, searching up to the ancestor. */
    boolean isWithin(String element, Scope ancestor) {
        return this != ancestor
                && (node.id().equals(element)
                        || outer().filter(at -> at.isWithin(element, ancestor)).isPresent());
    }

    boolean isEmpty() {
        return tokens.isEmpty()
                && visits.isEmpty()
                && leaving.isEmpty()
                && gathered.isEmpty()
                && awaited.isEmpty()
                && rest.stream().noneMatch(Rest::certain);
    }

    /** Discards all tokens and pending flows and events. */
    void clear() {
        tokens.clear();
        leaving.clear();
        gathered.clear();
        awaited.clear();
        rest.clear();
    }

    /** Marks a pending flow as taken and returns whether it was pending. */
    boolean takes(String node, String flow) {
        Optional<Rest> open = rest.stream()
                .filter(found -> found.from().equals(node) && found.flows().contains(flow))
                .findFirst();
        open.ifPresent(found -> {
            List<String> left = new ArrayList<>(found.flows());
            left.remove(flow);
            rest.remove(found);
            if (!left.isEmpty()) {
                rest.add(new Rest(node, List.copyOf(left), found.certain()));
            }
        });
        return open.isPresent();
    }

    /** Consumes a cancellation that awaits this event, preferring one at which the event could occur. */
    Optional<Awaited> awaited(Node event) {
        List<Awaited> found = awaited.stream()
                .filter(one -> one.objections().byEvent().containsKey(event.id()))
                .toList();
        Optional<Awaited> used = found.stream()
                .filter(one -> one.objections().of(event).isEmpty())
                .findFirst()
                .or(() -> found.stream().findFirst());
        used.ifPresent(awaited::remove);
        return used;
    }

    /** Returns the facts visible here: this scope's and those of enclosing scopes in the same process. */
    Map<String, Object> known() {
        Map<String, Object> known = node.is(Kind.PROCESS)
                ? new HashMap<>()
                : outer().map(Scope::known).orElseGet(HashMap::new);
        known.putAll(facts);
        return known;
    }

    Facts view() {
        return Facts.of(known(), model.publicFacts());
    }

    /** Returns the element's open activity instances. */
    List<Visit> open(String element) {
        return visits.stream().filter(open -> open.node.id().equals(element)).toList();
    }

    /** Returns the distinct ids of the open elements, comma-separated. */
    String openElements() {
        List<String> open = new ArrayList<>();
        visits.forEach(found -> open.add(found.node.id()));
        tokens.forEach(token -> open.add(token.target.id()));
        open.addAll(leaving.keySet());
        open.addAll(gathered.keySet());
        rest.forEach(left -> open.add(left.from()));
        return String.join(", ", open.stream().distinct().sorted().toList());
    }

    static void count(Map<String, Integer> counts, String id, int by) {
        counts.merge(id, by, Integer::sum);
        counts.remove(id, 0);
    }
}
