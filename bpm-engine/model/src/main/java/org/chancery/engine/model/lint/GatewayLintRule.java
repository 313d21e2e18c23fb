package org.chancery.engine.model.lint;

import org.chancery.engine.model.graph.BpmnNode;
import org.chancery.engine.model.graph.BpmnScope;

/** Checks that a gateway splits or joins according to its direction (§8.4.9, §10.6.1). */
final class GatewayLintRule {

    private GatewayLintRule() {}

    static void check(BpmnScope scope, LintReport report) {
        scope.nodes().stream().filter(BpmnNode::isGateway).forEach(gateway -> check(gateway, report));
        scope.nodesOfKind("complexGateway").forEach(gateway -> report.add(gateway, "unrunnable.complex-gateway"));
    }

    private static void check(BpmnNode gateway, LintReport report) {
        boolean joins = gateway.incoming().size() > 1;
        boolean splits = gateway.outgoing().size() > 1;
        String direction = gateway.attribute("gatewayDirection");
        boolean matchesDirection = switch (direction) {
            case "Converging" -> joins && !splits;
            case "Diverging" -> splits && !joins;
            case "Mixed" -> joins && splits;
            default -> true;
        };
        if (gateway.is("eventBasedGateway") && gateway.outgoing().size() == 1) {
            report.add(gateway, "bpmn.event-gateway-single-event"); // §10.6.6
        } else if (!joins && gateway.outgoing().size() == 1) {
            report.add(gateway, "bpmn.idle-gateway");
        } else if (!matchesDirection && !gateway.outgoing().isEmpty()) {
            report.add(gateway.element(), "bpmn.gateway-direction", direction);
        }
    }
}
