package org.chancery.engine.model.standard;

import java.util.List;
import java.util.Set;
import org.chancery.engine.model.Bpmn;
import org.w3c.dom.Element;

/** Checks the allowed triggers and required attributes of each event (§10.5.2 to §10.5.5, tables 10.84 to 10.90). */
final class Triggers {

    private static final String NONE = "none";

    private enum Place {
        PROCESS_START("bpmn.start-kind", "none message timer conditional signal"),
        SUB_PROCESS_START("bpmn.subprocess-start-kind", "none"),
        HANDLER_START("bpmn.handler-start-kind", "message timer conditional signal error escalation compensate"),
        CATCH("bpmn.catch-kind", "message timer conditional signal link"),
        THROW("bpmn.throw-kind", "none message signal escalation compensate link"),
        BOUNDARY("bpmn.boundary-kind", "message timer conditional signal error escalation compensate cancel"),
        END("bpmn.end-kind", "none message signal error escalation compensate cancel terminate");

        private final String code;
        private final Set<String> allowed;

        Place(String code, String allowed) {
            this.code = code;
            this.allowed = Set.of(allowed.split(" "));
        }

        static Place of(Node event) {
            return switch (event.kind()) {
                case "intermediateCatchEvent" -> CATCH;
                case "intermediateThrowEvent" -> THROW;
                case "boundaryEvent" -> BOUNDARY;
                case "endEvent" -> END;
                default ->
                    event.scope()
                            .holder()
                            .map(holder -> holder.isEventSubProcess() ? HANDLER_START : SUB_PROCESS_START)
                            .orElse(PROCESS_START);
            };
        }
    }

    private Triggers() {}

    static void check(Scope scope, Faults faults) {
        scope.nodes().stream().filter(Node::isEvent).forEach(event -> check(event, faults));
        scope.all("receiveTask").forEach(task -> {
            if (task.attribute("messageRef").isEmpty()) {
                faults.add(task, "advice.receives-nothing");
            } else {
                named(task, task.element(), "message", "name", faults);
            }
        });
    }

    private static void check(Node event, Faults faults) {
        Place place = Place.of(event);
        List<String> triggers = event.definitions().stream().map(Node::trigger).toList();
        if (!place.allowed.containsAll(triggers.isEmpty() ? List.of(NONE) : triggers)) {
            faults.add(event, place.code);
        } else if (!event.interrupts() && (event.has("error") || event.has("cancel"))) {
            faults.add(event, "bpmn.must-interrupt");
        } else if (triggers.size() > 1) {
            faults.add(event, "unrunnable.multiple"); // the engine uses only one of them
        } else if (event.children("eventDefinitionRef").findAny().isPresent()) {
            faults.add(event, "unrunnable.definition-ref");
        } else {
            event.definitions().forEach(definition -> complete(event, definition, faults));
        }
    }

    private static void complete(Node event, Element definition, Faults faults) {
        switch (Node.trigger(definition)) {
            case "message" -> {
                if (!event.isThrowing()) {
                    named(event, definition, "message", "name", faults);
                } else if (!Activities.namesWork(definition)) {
                    faults.add(event, "unrunnable.sends-nothing");
                }
            }
            case "signal" -> named(event, definition, "signal", "name", faults);
            case "error", "escalation" -> {
                if (event.isThrowing()) {
                    named(event, definition, Node.trigger(definition), Node.trigger(definition) + "Code", faults);
                }
            }
            case "conditional" ->
                Bpmn.children(definition)
                        .filter(at -> Bpmn.is(at, "condition"))
                        .findFirst()
                        .ifPresentOrElse(
                                condition -> Formulas.condition(condition, faults),
                                () -> faults.add(event, "unrunnable.empty-condition"));
            default -> {}
        }
    }

    /** Dangling references are reported by {@link References}. */
    private static void named(Node node, Element holder, String trigger, String by, Faults faults) {
        String reference = holder.getAttribute(trigger + "Ref");
        boolean nameless = node.scope()
                .file()
                .find(reference)
                .filter(at -> Bpmn.is(at, trigger) && at.getAttribute(by).isBlank())
                .isPresent();
        if (reference.isEmpty() || nameless) {
            faults.add(node, "unrunnable.which-" + trigger);
        }
    }
}
