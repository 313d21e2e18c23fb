package org.chancery.engine.conformance;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.chancery.engine.conformance.Order.Place;

/** A process instance modification, which cancels activities by id and starts others that have no token. */
final class Modification implements Intervention {

    private final Scope process;
    private final Set<String> cancelled;
    private final List<Order> orders = new ArrayList<>();

    /** The elements before or after which it cancelled a waiting token. */
    private final Set<String> waited = new TreeSet<>();

    Modification(Step step, Scope process) {
        this.process = process;
        this.cancelled = Set.copyOf(elements(step, "cancelled"));
        elements(step, "before").forEach(id -> orders.add(new Order(Place.BEFORE, id, process.model)));
        elements(step, "after").forEach(id -> orders.add(new Order(Place.AFTER, id, process.model)));
        step.texts("on").forEach(id -> orders.add(new Order(Place.ON, id, process.model)));
    }

    private static List<String> elements(Step step, String member) {
        return step.texts(member).stream().map(Step::unframed).toList();
    }

    Set<String> cancelled() {
        return new TreeSet<>(cancelled);
    }

    /** Returns the elements at which the modification makes the case continue. */
    Set<String> begun() {
        Set<String> begun = new TreeSet<>();
        for (Order order : orders) {
            switch (order.place) {
                case BEFORE -> begun.add(order.id);
                case AFTER ->
                    process.model
                            .node(order.id)
                            .ifPresent(from -> from.out().forEach(flow -> begun.add(flow.target())));
                case ON -> process.model.flow(order.id).ifPresent(flow -> begun.add(flow.target()));
            }
        }
        return begun;
    }

    /** Cancels tokens at asynchronous continuations, for which no transition is recorded. */
    void cancelWaiting(CaseState state) {
        state.scopes().stream().filter(this::isOfProcess).forEach(scope -> {
            scope.tokens.forEach(token -> waited.add(token.target.id()));
            waited.addAll(scope.leaving.keySet());
            waited.retainAll(cancelled);
            scope.tokens.removeIf(token -> cancelled.contains(token.target.id()));
            scope.leaving.keySet().removeAll(cancelled);
        });
    }

    /** Allows one recorded cancellation of such a token, which the engine emits if it was the process's only one. */
    boolean tellsOfWaiting(String element) {
        return waited.remove(element);
    }

    private boolean isOfProcess(Scope scope) {
        return scope.model == process.model && scope.isWithin(process);
    }

    /** Cancels the listed activities, everything inside them and any enclosing scope left empty. */
    @Override
    public boolean stops(Visit visit) {
        Optional<Visit> at = Optional.of(visit);
        while (at.isPresent()) {
            Visit around = at.get();
            if (isOfProcess(around.scope) && cancelled.contains(around.node.id())) {
                return true;
            }
            at = around.scope.visit;
        }
        return isOfProcess(visit.scope) && cancelled.stream().anyMatch(id -> process.model.isInside(id, visit.node));
    }

    @Override
    public Optional<Begin> begins(Scope scope, Node node) {
        if (!isOfProcess(scope)) {
            return Optional.empty();
        }
        boolean isLedTo =
                scope.tokens.stream().anyMatch(token -> token.target.id().equals(node.id()));
        for (Order order : orders) { // instructions are executed in order
            if (order.is(Place.BEFORE, node.id())) {
                orders.remove(order);
                return Optional.of(Begin.ORDERED);
            }
            if (!isLedTo && order.opens(node)) {
                return Optional.of(Begin.AROUND);
            }
        }
        return Optional.empty();
    }

    @Override
    public boolean takes(Scope scope, Node from, String flow) {
        return isOfProcess(scope) && (carriedOut(Place.ON, flow) || carriedOut(Place.AFTER, from.id()));
    }

    private boolean carriedOut(Place place, String id) {
        Optional<Order> found =
                orders.stream().filter(order -> order.is(place, id)).findFirst();
        found.ifPresent(orders::remove);
        return found.isPresent();
    }

    /** An element with an asynchronous start appears in a later record, so it is not missing. */
    @Override
    public Set<String> lacking(CaseState state) {
        orders.removeIf(order -> order.place == Place.BEFORE && waits(order.id, state));
        return new TreeSet<>(orders.stream().map(order -> order.id).toList());
    }

    private boolean waits(String id, CaseState state) {
        return process.model
                .node(id)
                .filter(Node::waitsBefore)
                .flatMap(node -> state.scopes().stream()
                        .filter(scope -> isOfProcess(scope) && scope.node.id().equals(node.parent()))
                        .findFirst()
                        .map(scope -> scope.tokens.add(new Scope.Token("", node))))
                .isPresent();
    }
}
