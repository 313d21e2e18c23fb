package org.chancery.engine.model.standard;

/** Checks that a gateway splits or joins according to its direction (§8.4.9, §10.6.1). */
final class Gateways {

    private Gateways() {}

    static void check(Scope scope, Faults faults) {
        scope.nodes().stream().filter(Node::isGateway).forEach(gateway -> check(gateway, faults));
        scope.all("complexGateway").forEach(gateway -> faults.add(gateway, "unrunnable.complex-gateway"));
    }

    private static void check(Node gateway, Faults faults) {
        boolean joins = gateway.incoming().size() > 1;
        boolean splits = gateway.outgoing().size() > 1;
        String direction = gateway.attribute("gatewayDirection");
        boolean asSaid = switch (direction) {
            case "Converging" -> joins && !splits;
            case "Diverging" -> splits && !joins;
            case "Mixed" -> joins && splits;
            default -> true;
        };
        if (gateway.is("eventBasedGateway") && gateway.outgoing().size() == 1) {
            faults.add(gateway, "bpmn.race-of-one"); // §10.6.6
        } else if (!joins && gateway.outgoing().size() == 1) {
            faults.add(gateway, "bpmn.idle-gateway");
        } else if (!asSaid && !gateway.outgoing().isEmpty()) {
            faults.add(gateway.element(), "bpmn.gateway-direction", direction);
        }
    }
}
