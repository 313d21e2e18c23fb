package org.chancery.engine.model.standard;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.model.Bpmn;
import org.w3c.dom.Element;

/** Checks Operaton's extensions, and the standard attributes that it misinterprets. */
final class Settings {

    /** XML Schema allows 1 for true, but the engine reads it as false. */
    private static final List<String> BOOLEANS =
            List.of("cancelActivity", "isInterrupting", "triggeredByEvent", "isForCompensation", "isSequential");

    private static final Set<String> FORM_BINDINGS = Set.of("deployment", "latest", "version");

    private Settings() {}

    static void check(Scope scope, Faults faults) {
        for (Node node : scope.nodes()) {
            Stream.of(
                            Stream.of(node.element()),
                            node.definitions().stream(),
                            node.children("multiInstanceLoopCharacteristics"))
                    .flatMap(parts -> parts)
                    .forEach(part -> check(part, faults));
            bindings(node.element(), faults);
            parameters(node, faults);
            node.children("extensionElements").flatMap(Bpmn::children).forEach(at -> complete(at, faults));
        }
    }

    private static void check(Element at, Faults faults) {
        BOOLEANS.stream()
                .filter(name -> at.getAttribute(name).strip().equals("1"))
                .forEach(name -> faults.add(at, "unrunnable.boolean", name));
        if (setting(at, "type").equals("external") && setting(at, "topic").isBlank()) {
            faults.add(at, "unrunnable.no-topic");
        }
        if (!setting(at, "delegateExpression").isEmpty()
                && !setting(at, "resultVariable").isEmpty()) {
            faults.add(at, "unrunnable.no-result");
        }
    }

    private static void bindings(Element at, Faults faults) {
        if (!setting(at, "formRef").isEmpty() && !FORM_BINDINGS.contains(setting(at, "formRefBinding"))) {
            faults.add(at, "unrunnable.form-binding");
        }
        if (Stream.of("formRef", "decisionRef", "calledElement")
                .anyMatch(name -> setting(at, name + "Binding").startsWith("version"))) {
            faults.add(at, "advice.pinned");
        }
    }

    private static void parameters(Node node, Faults faults) {
        List<Element> mappings = node.children("extensionElements")
                .flatMap(Bpmn::children)
                .filter(at -> Bpmn.isExtension(at, "inputOutput"))
                .toList();
        boolean outputs =
                mappings.stream().flatMap(Bpmn::children).anyMatch(at -> Bpmn.isExtension(at, "outputParameter"));
        boolean takesNone =
                node.isGateway() || node.is("startEvent") || node.is("boundaryEvent") || node.isEventSubProcess();
        boolean givesNone = node.is("endEvent")
                || node.children("multiInstanceLoopCharacteristics").findAny().isPresent();
        if (!mappings.isEmpty() && takesNone || outputs && givesNone) {
            faults.add(node, "unrunnable.parameters");
        }
    }

    /** Reports entries that were added in the properties panel but left empty. */
    private static void complete(Element at, Faults faults) {
        boolean handsOn = Bpmn.isExtension(at, "in") || Bpmn.isExtension(at, "out");
        boolean listens = Bpmn.isExtension(at, "executionListener") || Bpmn.isExtension(at, "taskListener");
        if (handsOn
                && !saysAny(at, "variables", "businessKey")
                && !(saysAny(at, "source", "sourceExpression") && saysAny(at, "target"))) {
            faults.add(at, "unrunnable.hands-on-nothing");
        }
        if (listens
                && !saysAny(at, "delegateExpression", "expression", "class")
                && Bpmn.children(at).noneMatch(part -> Bpmn.isExtension(part, "script"))) {
            faults.add(at, "unrunnable.idle-listener");
        }
    }

    private static boolean saysAny(Element at, String... names) {
        return Stream.of(names).anyMatch(name -> !at.getAttribute(name).isBlank());
    }

    private static String setting(Element at, String name) {
        return Bpmn.extension(at, name).orElse("");
    }
}
