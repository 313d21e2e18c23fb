package org.chancery.engine.model.lint;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.model.graph.BpmnDom;
import org.chancery.engine.model.graph.BpmnNode;
import org.chancery.engine.model.graph.BpmnScope;
import org.w3c.dom.Element;

/** Checks Operaton's extensions, and the standard attributes that it misinterprets. */
final class ExtensionLintRule {

    /** XML Schema allows 1 for true, but the engine reads it as false. */
    private static final List<String> BOOLEANS =
            List.of("cancelActivity", "isInterrupting", "triggeredByEvent", "isForCompensation", "isSequential");

    private static final Set<String> FORM_BINDINGS = Set.of("deployment", "latest", "version");

    private ExtensionLintRule() {}

    static void check(BpmnScope scope, LintReport report) {
        for (BpmnNode node : scope.nodes()) {
            Stream.of(
                            Stream.of(node.element()),
                            node.definitions().stream(),
                            node.children("multiInstanceLoopCharacteristics"))
                    .flatMap(parts -> parts)
                    .forEach(part -> check(part, report));
            checkBindings(node.element(), report);
            checkParameters(node, report);
            node.children("extensionElements")
                    .flatMap(BpmnDom::children)
                    .forEach(element -> checkComplete(element, report));
        }
    }

    private static void check(Element element, LintReport report) {
        BOOLEANS.stream()
                .filter(name -> element.getAttribute(name).strip().equals("1"))
                .forEach(name -> report.add(element, "unrunnable.boolean", name));
        if (setting(element, "type").equals("external")
                && setting(element, "topic").isBlank()) {
            report.add(element, "unrunnable.no-topic");
        }
        if (!setting(element, "delegateExpression").isEmpty()
                && !setting(element, "resultVariable").isEmpty()) {
            report.add(element, "unrunnable.no-result");
        }
    }

    private static void checkBindings(Element element, LintReport report) {
        if (!setting(element, "formRef").isEmpty() && !FORM_BINDINGS.contains(setting(element, "formRefBinding"))) {
            report.add(element, "unrunnable.form-binding");
        }
        if (Stream.of("formRef", "decisionRef", "calledElement")
                .anyMatch(name -> setting(element, name + "Binding").startsWith("version"))) {
            report.add(element, "advice.pinned");
        }
    }

    private static void checkParameters(BpmnNode node, LintReport report) {
        List<Element> mappings = node.children("extensionElements")
                .flatMap(BpmnDom::children)
                .filter(element -> BpmnDom.isExtension(element, "inputOutput"))
                .toList();
        boolean outputs = mappings.stream()
                .flatMap(BpmnDom::children)
                .anyMatch(element -> BpmnDom.isExtension(element, "outputParameter"));
        boolean noMappingsAllowed =
                node.isGateway() || node.is("startEvent") || node.is("boundaryEvent") || node.isEventSubProcess();
        boolean noOutputsAllowed = node.is("endEvent") || node.isMultiInstance();
        if (!mappings.isEmpty() && noMappingsAllowed || outputs && noOutputsAllowed) {
            report.add(node, "unrunnable.parameters");
        }
    }

    /** Reports entries that were added in the properties panel but left empty. */
    private static void checkComplete(Element element, LintReport report) {
        boolean isMapping = BpmnDom.isExtension(element, "in") || BpmnDom.isExtension(element, "out");

        if (isMapping
                && !hasAnyAttribute(element, "variables", "businessKey")
                && !(hasAnyAttribute(element, "source", "sourceExpression") && hasAnyAttribute(element, "target"))) {
            report.add(element, "unrunnable.incomplete-mapping");
        }
        if (BpmnDom.isExtension(element, "taskListener")) {
            report.add(element, "unrunnable.task-listener");
        }
        if (BpmnDom.isExtension(element, "executionListener")
                && !hasAnyAttribute(element, "delegateExpression", "class")
                && BpmnDom.children(element).noneMatch(part -> BpmnDom.isExtension(part, "script"))) {
            report.add(element, "unrunnable.idle-listener");
        }
    }

    private static boolean hasAnyAttribute(Element element, String... names) {
        return Stream.of(names).anyMatch(name -> !element.getAttribute(name).isBlank());
    }

    private static String setting(Element element, String name) {
        return BpmnDom.extension(element, name).orElse("");
    }
}
