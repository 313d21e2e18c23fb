package org.chancery.engine.model.lint;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.model.graph.BpmnDom;
import org.chancery.engine.model.graph.BpmnNode;
import org.chancery.engine.model.graph.BpmnScope;
import org.w3c.dom.Element;

/** Checks that activities have an implementation that the engine supports (§10.3). */
final class ActivityLintRule {

    private static final List<String> IMPLEMENTATION_ATTRIBUTES =
            List.of("delegateExpression", "expression", "type", "class", "decisionRef");
    private static final Set<String> AUTOMATED_TASKS = Set.of("serviceTask", "sendTask", "businessRuleTask");

    private ActivityLintRule() {}

    static void check(BpmnScope scope, LintReport report) {
        for (BpmnNode node : scope.nodes()) {
            if (AUTOMATED_TASKS.contains(node.kind()) && !hasImplementation(node.element())) {
                report.add(node, "unrunnable.no-implementation");
            } else if (node.is("task") && !setsVariables(node) || node.is("manualTask")) {
                report.add(node, "advice.passed-through");
            } else if (node.is("adHocSubProcess")) {
                report.add(node, "unrunnable.ad-hoc");
            } else if (node.is("callActivity")) {
                checkCalledProcess(node, report);
            }
            if (node.isTrue("instantiate")) { // §10.3.3, §10.6.6
                report.add(node, node.incoming().isEmpty() ? "unrunnable.instantiate" : "bpmn.instantiate");
            }
            Stream.of("startQuantity", "completionQuantity")
                    .map(node::attribute)
                    .filter(quantity -> !quantity.isEmpty() && !quantity.equals("1"))
                    .forEach(quantity ->
                            report.add(node, quantity.matches("0+|-\\d+") ? "bpmn.quantity" : "unrunnable.quantity"));
            Stream.concat(node.children("dataInputAssociation"), node.children("dataOutputAssociation"))
                    .forEach(association -> checkDataAssociation(association, report));
        }
    }

    /** Returns whether a task or a thrown message's definition specifies an implementation. */
    static boolean hasImplementation(Element element) {
        return IMPLEMENTATION_ATTRIBUTES.stream()
                        .anyMatch(name -> BpmnDom.extension(element, name)
                                .filter(value -> !value.isBlank())
                                .isPresent())
                || BpmnDom.walk(element)
                        .anyMatch(part ->
                                BpmnDom.isExtension(part, "connector")); // connectors are rejected by another rule
    }

    /** §10.5.2: a called process must have a start event without a trigger. */
    private static void checkCalledProcess(BpmnNode call, LintReport report) {
        call.scope()
                .file()
                .scope(call.attribute("calledElement"))
                .filter(process -> process.owner().isEmpty() && !process.canStartWithoutTrigger())
                .ifPresent(process -> report.add(call, "bpmn.called-start"));
    }

    /** §10.4.1: the engine does not move data along associations. Purely illustrative ones are allowed. */
    private static void checkDataAssociation(Element association, LintReport report) {
        List<String> parts =
                BpmnDom.children(association).map(Element::getLocalName).toList();
        if (parts.contains("transformation") || parts.contains("assignment")) {
            report.add(association, "unrunnable.data-mapping");
        } else if (Collections.frequency(parts, "sourceRef") > 1) {
            report.add(association, "bpmn.data-sources");
        }
    }

    private static boolean setsVariables(BpmnNode task) {
        return BpmnDom.walk(task.element()).anyMatch(part -> BpmnDom.isExtension(part, "outputParameter"));
    }
}
