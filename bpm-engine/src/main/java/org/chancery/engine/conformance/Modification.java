package org.chancery.engine.conformance;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.chancery.engine.conformance.Order.Place;

/** Visits of a process are cancelled by name, others begun where no token is. */
final class Modification implements Intervention {

    private final Scope process;
    private final Set<String> cancelled;
    private final List<Order> orders = new ArrayList<>();

    /** Elements before or behind which a token waited that it cancelled. */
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

    /** Elements at which the case goes on by it. */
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

    /** What waits to begin is cancelled without a word of its own. */
    void cancelWaiting(CaseState state) {
        state.scopes().stream().filter(this::isOfProcess).forEach(scope -> {
            scope.tokens.forEach(token -> waited.add(token.target.id()));
            waited.addAll(scope.leaving.keySet());
            waited.retainAll(cancelled);
            scope.tokens.removeIf(token -> cancelled.contains(token.target.id()));
            scope.leaving.keySet().removeAll(cancelled);
        });
    }

    /** Unless it was the only token of its process: then the engine tells, once, of the element as if it were stopped. */
    boolean tellsOfWaiting(String element) {
        return waited.remove(element);
    }

    private boolean isOfProcess(Scope scope) {
        return scope.model == process.model && scope.isWithin(process);
    }

    /** What is named, all inside it, and what is around it once nothing else is there. */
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
        for (Order order : orders) { // they are carried out one after the other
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

    /** Behind an asynchronous begin the element is told of later. */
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
