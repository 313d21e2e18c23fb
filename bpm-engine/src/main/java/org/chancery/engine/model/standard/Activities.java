package org.chancery.engine.model.standard;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.model.Bpmn;
import org.w3c.dom.Element;

/** Checks that activities have an implementation that the engine supports (§10.3). */
final class Activities {

    private static final List<String> WORK =
            List.of("delegateExpression", "expression", "type", "class", "decisionRef");
    private static final Set<String> WORKING = Set.of("serviceTask", "sendTask", "businessRuleTask");

    private Activities() {}

    static void check(Scope scope, Faults faults) {
        for (Node node : scope.nodes()) {
            if (WORKING.contains(node.kind()) && !namesWork(node.element())) {
                faults.add(node, "unrunnable.no-work");
            } else if (node.is("task") || node.is("manualTask")) {
                faults.add(node, "advice.passed-through");
            } else if (node.is("adHocSubProcess")) {
                faults.add(node, "unrunnable.ad-hoc");
            } else if (node.is("callActivity")) {
                called(node, faults);
            }
            if (node.says("instantiate")) { // §10.3.3, §10.6.6
                faults.add(node, node.incoming().isEmpty() ? "unrunnable.instantiate" : "bpmn.instantiate");
            }
            Stream.of("startQuantity", "completionQuantity")
                    .map(node::attribute)
                    .filter(quantity -> !quantity.isEmpty() && !quantity.equals("1"))
                    .forEach(quantity ->
                            faults.add(node, quantity.matches("0+|-\\d+") ? "bpmn.quantity" : "unrunnable.quantity"));
            Stream.concat(node.children("dataInputAssociation"), node.children("dataOutputAssociation"))
                    .forEach(association -> data(association, faults));
        }
    }

    /** Returns whether a task or a thrown message's definition specifies an implementation. */
    static boolean namesWork(Element at) {
        return WORK.stream()
                        .anyMatch(name -> Bpmn.extension(at, name)
                                .filter(value -> !value.isBlank())
                                .isPresent())
                || Bpmn.all(at).anyMatch(part -> Bpmn.isExtension(part, "connector")); // connectors are rejected by another rule
    }

    /** §10.5.2: a called process must have a start event without a trigger. */
    private static void called(Node call, Faults faults) {
        call.scope()
                .file()
                .scope(call.attribute("calledElement"))
                .filter(process -> process.holder().isEmpty() && !process.beginsUnasked())
                .ifPresent(process -> faults.add(call, "bpmn.called-start"));
    }

    /** §10.4.1: the engine does not move data along associations. Purely illustrative ones are allowed. */
    private static void data(Element association, Faults faults) {
        List<String> parts =
                Bpmn.children(association).map(Element::getLocalName).toList();
        if (parts.contains("transformation") || parts.contains("assignment")) {
            faults.add(association, "unrunnable.data-mapping");
        } else if (Collections.frequency(parts, "sourceRef") > 1) {
            faults.add(association, "bpmn.data-sources");
        }
    }
}
