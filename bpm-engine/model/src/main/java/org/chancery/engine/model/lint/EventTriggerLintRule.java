package org.chancery.engine.model.lint;

import java.util.List;
import java.util.Set;
import org.chancery.engine.model.graph.BpmnDom;
import org.chancery.engine.model.graph.BpmnNode;
import org.chancery.engine.model.graph.BpmnScope;
import org.w3c.dom.Element;

/** Checks the allowed triggers and required attributes of each event (§10.5.2 to §10.5.5, tables 10.84 to 10.90). */
final class EventTriggerLintRule {

    private static final String NONE = "none";

    private enum Position {
        PROCESS_START("bpmn.start-kind", "none message timer conditional signal"),
        SUB_PROCESS_START("bpmn.subprocess-start-kind", "none"),
        HANDLER_START("bpmn.handler-start-kind", "message timer conditional signal error escalation compensate"),
        CATCH("bpmn.catch-kind", "message timer conditional signal link"),
        THROW("bpmn.throw-kind", "none message signal escalation compensate link"),
        BOUNDARY("bpmn.boundary-kind", "message timer conditional signal error escalation compensate cancel"),
        END("bpmn.end-kind", "none message signal error escalation compensate cancel terminate");

        private final String code;
        private final Set<String> allowed;

        Position(String code, String allowed) {
            this.code = code;
            this.allowed = Set.of(allowed.split(" "));
        }

        static Position of(BpmnNode event) {
            return switch (event.kind()) {
                case "intermediateCatchEvent" -> CATCH;
                case "intermediateThrowEvent" -> THROW;
                case "boundaryEvent" -> BOUNDARY;
                case "endEvent" -> END;
                default ->
                    event.scope()
                            .owner()
                            .map(owner -> owner.isEventSubProcess() ? HANDLER_START : SUB_PROCESS_START)
                            .orElse(PROCESS_START);
            };
        }
    }

    private EventTriggerLintRule() {}

    static void check(BpmnScope scope, LintReport report) {
        scope.nodes().stream().filter(BpmnNode::isEvent).forEach(event -> check(event, report));
        scope.nodesOfKind("receiveTask").forEach(task -> {
            if (task.attribute("messageRef").isEmpty()) {
                report.add(task, "advice.receives-nothing");
            } else {
                checkNamedReference(task, task.element(), "message", "name", report);
            }
        });
    }

    private static void check(BpmnNode event, LintReport report) {
        Position position = Position.of(event);
        List<String> triggers =
                event.definitions().stream().map(BpmnNode::trigger).toList();
        if (!position.allowed.containsAll(triggers.isEmpty() ? List.of(NONE) : triggers)) {
            report.add(event, position.code);
        } else if (!event.isInterrupting() && (event.hasTrigger("error") || event.hasTrigger("cancel"))) {
            report.add(event, "bpmn.must-interrupt");
        } else if (triggers.size() > 1) {
            report.add(event, "unrunnable.multiple"); // the engine uses only one of them
        } else if (event.children("eventDefinitionRef").findAny().isPresent()) {
            report.add(event, "unrunnable.definition-ref");
        } else {
            event.definitions().forEach(definition -> checkDefinition(event, definition, report));
        }
    }

    private static void checkDefinition(BpmnNode event, Element definition, LintReport report) {
        switch (BpmnNode.trigger(definition)) {
            case "message" -> {
                if (!event.isThrowing()) {
                    checkNamedReference(event, definition, "message", "name", report);
                } else if (!ActivityLintRule.hasImplementation(definition)) {
                    report.add(event, "unrunnable.sends-nothing");
                }
            }
            case "signal" -> checkNamedReference(event, definition, "signal", "name", report);
            case "error", "escalation" -> {
                if (event.isThrowing()) {
                    checkNamedReference(
                            event,
                            definition,
                            BpmnNode.trigger(definition),
                            BpmnNode.trigger(definition) + "Code",
                            report);
                }
            }
            case "conditional" ->
                BpmnDom.children(definition, "condition")
                        .findFirst()
                        .ifPresentOrElse(
                                condition -> ExpressionSyntaxCheck.checkCondition(condition, report),
                                () -> report.add(event, "unrunnable.empty-condition"));
            default -> {}
        }
    }

    /** Dangling references are reported by {@link ReferenceLintRule}. */
    private static void checkNamedReference(
            BpmnNode node, Element owner, String trigger, String attribute, LintReport report) {
        String reference = owner.getAttribute(trigger + "Ref");
        boolean nameless = node.scope()
                .file()
                .find(reference)
                .filter(at ->
                        BpmnDom.is(at, trigger) && at.getAttribute(attribute).isBlank())
                .isPresent();
        if (reference.isEmpty() || nameless) {
            report.add(node, "unrunnable.which-" + trigger);
        }
    }
}
