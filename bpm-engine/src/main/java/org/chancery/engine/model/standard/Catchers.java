package org.chancery.engine.model.standard;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Checks that each trigger has one catch event (§10.5.1, §10.5.6). With two, the engine fires one or neither. */
final class Catchers {

    private static final Map<String, String> TOLD_BY =
            Map.of("message", "name", "signal", "name", "error", "errorCode", "escalation", "escalationCode");

    private Catchers() {}

    static void check(Scope scope, Faults faults) {
        distinct(scope.handlers(), faults);
        if (scope.holder().isEmpty()) {
            distinct(scope.all("startEvent"), faults);
        }
        for (Node node : scope.nodes()) {
            distinct(node.boundary().stream(), faults);
            if (node.is("eventBasedGateway")) {
                distinct(node.targets().distinct(), faults);
            }
        }
        List<Node> failing =
                scope.all("endEvent").filter(end -> end.has("error")).toList();
        Set<String> caught = failing.isEmpty() ? Set.of() : caught(scope);
        failing.stream()
                .filter(end -> !caught.contains("error ") && awaited(end).noneMatch(caught::contains))
                .forEach(end -> faults.add(end, "advice.uncaught"));
    }

    private static void distinct(Stream<Node> rivals, Faults faults) {
        Set<String> seen = new HashSet<>();
        rivals.filter(event -> awaited(event).anyMatch(what -> !seen.add(what)))
                .forEach(event -> faults.add(event, "unrunnable.same-trigger"));
    }

    /** Returns the triggers caught by this scope and its enclosing scopes. */
    private static Set<String> caught(Scope scope) {
        Set<String> caught =
                scope.holder().map(holder -> caught(holder.scope())).orElseGet(HashSet::new);
        Stream.concat(scope.handlers(), scope.holder().stream().flatMap(holder -> holder.boundary().stream()))
                .flatMap(Catchers::awaited)
                .forEach(caught::add);
        return caught;
    }

    /** Returns keys of trigger type, space, and name or code. An error or escalation without a code matches any. */
    private static Stream<String> awaited(Node event) {
        return event.definitions().stream()
                .filter(definition -> TOLD_BY.containsKey(Node.trigger(definition)))
                .flatMap(definition -> {
                    String trigger = Node.trigger(definition);
                    String name = event.scope()
                            .file()
                            .find(definition.getAttribute(trigger + "Ref"))
                            .map(at -> at.getAttribute(TOLD_BY.get(trigger)))
                            .orElse("");
                    boolean unnamed = name.isEmpty() && TOLD_BY.get(trigger).equals("name");
                    return unnamed ? Stream.empty() : Stream.of(trigger + " " + name);
                });
    }
}
