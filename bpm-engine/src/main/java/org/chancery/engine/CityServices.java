package org.chancery.engine;

import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.Actor.Role;

/**
 * The engine services used by the city twin and its operators. They belong to the main shard. As in
 * {@link BackOfficeServices}, {@linkplain Command commands} are forwarded to the leader.
 */
public record CityServices(
        DeviceService devices, AlertService alerts, CityCaseService cityCases, HouseholdService households) {

    /** The actor that represents the twin in records. No account can assume this identity. */
    public static final Actor TWIN = new Actor("twin", "city", Set.of(Actor.Role.CITY_OPERATOR), Set.of("city-worker"));

    /** @throws EngineException.NotPermitted unless the actor is a city operator, analyst, auditor or administrator */
    public static void requireReadAccess(Actor actor) {
        if (Stream.of(Role.CITY_OPERATOR, Role.ANALYST, Role.AUDITOR, Role.ADMINISTRATOR)
                .noneMatch(actor::hasRole)) {
            throw new EngineException.NotPermitted("city.watchers-only", Map.of());
        }
    }

    /** Returns a copy with each service wrapped by the decorator. */
    public CityServices decorate(BackOfficeServices.Decorator decorator) {
        return new CityServices(
                decorator.wrap(DeviceService.class, devices),
                decorator.wrap(AlertService.class, alerts),
                decorator.wrap(CityCaseService.class, cityCases),
                decorator.wrap(HouseholdService.class, households));
    }
}
