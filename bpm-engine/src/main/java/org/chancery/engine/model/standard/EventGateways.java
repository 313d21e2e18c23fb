package org.chancery.engine.model.standard;

import java.util.Set;

/** Checks the targets of event-based gateways (§10.6.6). */
final class EventGateways {

    private static final Set<String> AWAITED = Set.of("message", "timer", "signal", "conditional");

    private EventGateways() {}

    static void check(Scope scope, Faults faults) {
        scope.all("eventBasedGateway").forEach(gateway -> {
            gateway.targets().forEach(target -> check(target, faults));
            if (gateway.targets().anyMatch(target -> target.is("receiveTask"))
                    && gateway.targets().anyMatch(target -> target.has("message"))) {
                faults.add(gateway, "bpmn.race-mixed");
            }
            if (gateway.attribute("eventGatewayType").equals("Parallel") && !gateway.says("instantiate")) {
                faults.add(gateway, "bpmn.race-parallel");
            }
        });
    }

    private static void check(Node target, Faults faults) {
        if (target.is("receiveTask")) {
            faults.add(target, target.boundary().isEmpty() ? "unrunnable.race-task" : "bpmn.race-boundary");
        } else if (!target.is("intermediateCatchEvent")
                || !target.definitions().stream().map(Node::trigger).allMatch(AWAITED::contains)) {
            faults.add(target, "bpmn.race-target");
            return;
        }
        if (target.incoming().size() > 1) {
            faults.add(target, "bpmn.race-entered");
        }
    }
}
