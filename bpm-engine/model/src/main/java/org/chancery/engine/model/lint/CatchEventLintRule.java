package org.chancery.engine.model.lint;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.model.graph.BpmnDom;
import org.chancery.engine.model.graph.BpmnNode;
import org.chancery.engine.model.graph.BpmnScope;

/** Checks that each trigger has one catch event (§10.5.1, §10.5.6). With two, the engine fires one or neither. */
final class CatchEventLintRule {

    private static final Map<String, String> IDENTIFYING_ATTRIBUTE =
            Map.of("message", "name", "signal", "name", "error", "errorCode", "escalation", "escalationCode");

    private CatchEventLintRule() {}

    static void check(BpmnScope scope, LintReport report) {
        checkDistinct(scope.eventSubProcessStarts(), report);
        if (scope.owner().isEmpty()) {
            checkDistinct(scope.nodesOfKind("startEvent"), report);
        }
        for (BpmnNode node : scope.nodes()) {
            checkDistinct(node.boundaryEvents().stream(), report);
            if (node.is("eventBasedGateway")) {
                checkDistinct(node.targets().distinct(), report);
            }
        }
        List<BpmnNode> errorEnds = scope.nodesOfKind("endEvent")
                .filter(end -> end.hasTrigger("error"))
                .toList();
        Set<String> caught = errorEnds.isEmpty() ? Set.of() : caughtTriggers(scope);
        errorEnds.stream()
                .filter(end -> !caught.contains("error ") && triggerKeys(end).noneMatch(caught::contains))
                .forEach(end -> report.add(end, opensCases(scope) ? "unrunnable.uncaught" : "advice.uncaught"));
    }

    /** Returns whether the scope's process can run without a caller that could catch its errors. */
    private static boolean opensCases(BpmnScope scope) {
        return scope.owner()
                .map(owner -> opensCases(owner.scope()))
                .orElseGet(() -> scope.starts().stream()
                        .anyMatch(start -> !start.definitions().isEmpty()
                                || BpmnDom.formKey(start.element()).isPresent()));
    }

    private static void checkDistinct(Stream<BpmnNode> events, LintReport report) {
        Set<String> seen = new HashSet<>();
        events.filter(event -> triggerKeys(event).anyMatch(key -> !seen.add(key)))
                .forEach(event -> report.add(event, "unrunnable.same-trigger"));
    }

    /** Returns the triggers caught by this scope and its enclosing scopes. */
    private static Set<String> caughtTriggers(BpmnScope scope) {
        Set<String> caught =
                scope.owner().map(holder -> caughtTriggers(holder.scope())).orElseGet(HashSet::new);
        Stream.concat(
                        scope.eventSubProcessStarts(),
                        scope.owner().stream().flatMap(holder -> holder.boundaryEvents().stream()))
                .flatMap(CatchEventLintRule::triggerKeys)
                .forEach(caught::add);
        return caught;
    }

    /** Returns keys of trigger type, space, and name or code. An error or escalation without a code matches any. */
    private static Stream<String> triggerKeys(BpmnNode event) {
        return event.definitions().stream()
                .filter(definition -> IDENTIFYING_ATTRIBUTE.containsKey(BpmnNode.trigger(definition)))
                .flatMap(definition -> {
                    String trigger = BpmnNode.trigger(definition);
                    String name = event.scope()
                            .file()
                            .find(definition.getAttribute(trigger + "Ref"))
                            .map(at -> at.getAttribute(IDENTIFYING_ATTRIBUTE.get(trigger)))
                            .orElse("");
                    boolean unnamed =
                            name.isEmpty() && IDENTIFYING_ATTRIBUTE.get(trigger).equals("name");
                    return unnamed ? Stream.empty() : Stream.of(trigger + " " + name);
                });
    }
}
