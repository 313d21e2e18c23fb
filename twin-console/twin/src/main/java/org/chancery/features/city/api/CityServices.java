package org.chancery.features.city.api;

import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.node.EngineServices;
import org.chancery.features.alerts.AlertService;

/**
 * The engine services used by the city twin and its operators. They belong to the main shard.
 */
public record CityServices(
        DeviceService devices, AlertService alerts, CityCaseService cityCases, HouseholdService households) {

    public static CityServices of(EngineServices engine) {
        return new CityServices(
                engine.service(DeviceService.class),
                engine.service(AlertService.class),
                engine.service(CityCaseService.class),
                engine.service(HouseholdService.class));
    }

    /** @throws EngineException.NotPermitted unless the actor is a city operator, analyst, auditor or administrator */
    public static void requireReadAccess(Actor actor) {
        actor.requireRole(
                "city.read-not-permitted", Role.CITY_OPERATOR, Role.ANALYST, Role.AUDITOR, Role.ADMINISTRATOR);
    }
}
