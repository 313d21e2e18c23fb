package org.chancery.engine.model.lint;

import java.util.Set;
import org.chancery.engine.model.graph.BpmnNode;
import org.chancery.engine.model.graph.BpmnScope;

/** Checks the targets of event-based gateways (§10.6.6). */
final class EventGatewayLintRule {

    private static final Set<String> ALLOWED_TRIGGERS = Set.of("message", "timer", "signal", "conditional");

    private EventGatewayLintRule() {}

    static void check(BpmnScope scope, LintReport report) {
        scope.nodesOfKind("eventBasedGateway").forEach(gateway -> {
            gateway.targets().forEach(target -> check(target, report));
            if (gateway.targets().anyMatch(target -> target.is("receiveTask"))
                    && gateway.targets().anyMatch(target -> target.hasTrigger("message"))) {
                report.add(gateway, "bpmn.event-gateway-mixed");
            }
            if (gateway.attribute("eventGatewayType").equals("Parallel") && !gateway.isTrue("instantiate")) {
                report.add(gateway, "bpmn.event-gateway-parallel");
            }
        });
    }

    private static void check(BpmnNode target, LintReport report) {
        if (target.is("receiveTask")) {
            report.add(
                    target,
                    target.boundaryEvents().isEmpty()
                            ? "unrunnable.event-gateway-receive-task"
                            : "bpmn.event-gateway-boundary");
        } else if (!target.is("intermediateCatchEvent")
                || !target.definitions().stream().map(BpmnNode::trigger).allMatch(ALLOWED_TRIGGERS::contains)) {
            report.add(target, "bpmn.event-gateway-target");
            return;
        }
        if (target.incoming().size() > 1) {
            report.add(target, "bpmn.event-gateway-extra-incoming");
        }
    }
}
