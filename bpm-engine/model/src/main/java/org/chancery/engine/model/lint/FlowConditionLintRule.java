package org.chancery.engine.model.lint;

import org.chancery.engine.model.graph.BpmnFlow;
import org.chancery.engine.model.graph.BpmnNode;
import org.chancery.engine.model.graph.BpmnScope;

/** Checks the use of conditions and default flows (§8.4.13, §10.6.2). */
final class FlowConditionLintRule {

    private FlowConditionLintRule() {}

    static void check(BpmnScope scope, LintReport report) {
        for (BpmnNode node : scope.nodes()) {
            if (!node.attribute("default").isEmpty() && node.outgoing().stream().noneMatch(BpmnFlow::isDefault)) {
                report.add(node.element(), "bpmn.default", node.attribute("default"));
            }
            node.outgoing().forEach(flow -> check(node, flow, report));
            if (needsDefaultFlow(node)) {
                report.add(node, "advice.no-default");
            }
        }
    }

    private static void check(BpmnNode source, BpmnFlow flow, LintReport report) {
        boolean onlyFlow = source.outgoing().size() == 1;
        if (!flow.isConditional()) {
            if (source.is("exclusiveGateway") && !onlyFlow && !flow.isDefault()) {
                report.add(flow.element(), "unrunnable.no-condition");
            }
        } else if (ignoresConditions(source)) {
            report.add(flow.element(), "bpmn.condition-ignored");
        } else if (flow.isDefault()) {
            report.add(flow.element(), "unrunnable.default-condition");
        } else if (onlyFlow) {
            report.add(
                    flow.element(),
                    source.isActivity() ? "bpmn.single-conditional-flow" : "unrunnable.single-conditional-flow");
        } else {
            ExpressionSyntaxCheck.checkCondition(flow.condition().orElseThrow(), report);
        }
    }

    private static boolean ignoresConditions(BpmnNode source) {
        return source.is("parallelGateway") || source.is("eventBasedGateway") || source.is("startEvent");
    }

    /** §13.4.2: the case fails if no condition is true and there is no default flow. */
    private static boolean needsDefaultFlow(BpmnNode node) {
        return node.outgoing().size() > 1
                && !ignoresConditions(node)
                && node.outgoing().stream().allMatch(flow -> flow.isConditional() && !flow.isDefault())
                && !ConditionCoverage.areExhaustive(node.outgoing().stream()
                        .map(flow -> flow.condition().orElseThrow().getTextContent())
                        .toList());
    }
}
