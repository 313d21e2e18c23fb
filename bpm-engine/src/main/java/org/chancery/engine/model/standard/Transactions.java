package org.chancery.engine.model.standard;

import java.util.Optional;
import java.util.stream.Stream;

/** Checks that cancel events are thrown inside a transaction and caught on its boundary (§10.3.5, §10.5.5). */
final class Transactions {

    private Transactions() {}

    static void check(Scope scope, Faults faults) {
        Optional<Node> transaction = scope.holder().filter(holder -> holder.is("transaction"));
        scope.all("endEvent").filter(end -> end.has("cancel")).forEach(end -> {
            if (transaction.isEmpty()) {
                faults.add(end, isWithinOne(scope) ? "unrunnable.cancel-nested" : "bpmn.cancel-end");
            } else if (cancels(transaction.get()).findAny().isEmpty()) {
                faults.add(end, "unrunnable.cancel-uncaught");
            }
        });
        for (Node node : scope.nodes()) {
            if (node.is("transaction")) {
                cancels(node).skip(1).forEach(event -> faults.add(event, "unrunnable.same-trigger"));
            } else {
                cancels(node).forEach(event -> faults.add(event, "bpmn.cancel-boundary"));
            }
        }
    }

    private static boolean isWithinOne(Scope scope) {
        return scope.holder()
                .filter(holder -> holder.is("transaction") || isWithinOne(holder.scope()))
                .isPresent();
    }

    private static Stream<Node> cancels(Node host) {
        return host.boundary().stream().filter(event -> event.has("cancel"));
    }
}
