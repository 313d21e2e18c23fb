package org.chancery.engine.model.standard;

/** Checks the use of conditions and default flows (§8.4.13, §10.6.2). */
final class Conditions {

    private Conditions() {}

    static void check(Scope scope, Faults faults) {
        for (Node node : scope.nodes()) {
            if (!node.attribute("default").isEmpty() && node.outgoing().stream().noneMatch(Flow::isDefault)) {
                faults.add(node.element(), "bpmn.default", node.attribute("default"));
            }
            node.outgoing().forEach(flow -> check(node, flow, faults));
            if (mayLeaveNoWay(node)) {
                faults.add(node, "advice.no-default");
            }
        }
    }

    private static void check(Node source, Flow flow, Faults faults) {
        boolean alone = source.outgoing().size() == 1;
        if (!flow.isConditional()) {
            if (source.is("exclusiveGateway") && !alone && !flow.isDefault()) {
                faults.add(flow.element(), "unrunnable.no-condition");
            }
        } else if (takesNoCondition(source)) {
            faults.add(flow.element(), "bpmn.condition-ignored");
        } else if (flow.isDefault()) {
            faults.add(flow.element(), "unrunnable.default-condition");
        } else if (alone) {
            faults.add(flow.element(), source.isActivity() ? "bpmn.only-way" : "unrunnable.only-way");
        } else {
            Formulas.condition(flow.condition().orElseThrow(), faults);
        }
    }

    private static boolean takesNoCondition(Node source) {
        return source.is("parallelGateway") || source.is("eventBasedGateway") || source.is("startEvent");
    }

    /** §13.4.2: the case fails if no condition is true and there is no default flow. */
    private static boolean mayLeaveNoWay(Node node) {
        return node.outgoing().size() > 1
                && !takesNoCondition(node)
                && node.outgoing().stream().allMatch(flow -> flow.isConditional() && !flow.isDefault())
                && !Alternatives.areComplete(node.outgoing().stream()
                        .map(flow -> flow.condition().orElseThrow().getTextContent())
                        .toList());
    }
}
