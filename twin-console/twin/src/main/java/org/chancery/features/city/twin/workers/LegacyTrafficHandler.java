package org.chancery.features.city.twin.workers;

import java.util.HashMap;
import java.util.Map;

/**
 * Lets cases of the traffic relief model of release 1.0.0 come to an end. Its plans A, B and C can be taken back, but no
 * longer be applied. The operator is told so.
 */
record LegacyTrafficHandler(CongestionHandler congestion, TrafficPlanHandler plans, DeviceCommandIssuer commands) {

    /** Reports no demand, which makes that model end its plan as soon as traffic flows. */
    Map<String, Object> read(TwinJobContext context) {
        Map<String, Object> variables = new HashMap<>(congestion.read(context));
        variables.putAll(
                Map.of("held", false, "measuresInForce", false, "incidents", 0L, "demand", 0.0, "minutes", 180L));
        return variables;
    }

    Map<String, Object> apply(TwinJobContext context) {
        boolean ends = context.requireText("plan").equals("NONE");
        Map<String, Object> variables =
                new HashMap<>(ends ? plans.revert(context) : commands.recordRefusal(context, "outdated-plan", ""));
        variables.put("signalsFailed", variables.get("notApplied"));
        return variables;
    }
}
