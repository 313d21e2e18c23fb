package org.chancery.engine;

import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.Actor.Role;

/**
 * The engine services used by the city twin and its operators. They belong to the main shard. As in {@link Workplace},
 * {@linkplain Changes commands} are forwarded to the leader.
 */
public record ControlRoom(Devices devices, Alerts alerts, Dispatch dispatch, Households households) {

    /** The actor that represents the twin in records. No account can assume this identity. */
    public static final Actor TWIN = new Actor("twin", "city", Set.of(Actor.Role.CITY_OPERATOR), Set.of("city-worker"));

    /** @throws EngineException.NotPermitted unless the actor is a city operator, analyst, auditor or administrator */
    public static void mayWatch(Actor actor) {
        if (Stream.of(Role.CITY_OPERATOR, Role.ANALYST, Role.AUDITOR, Role.ADMINISTRATOR)
                .noneMatch(actor::is)) {
            throw new EngineException.NotPermitted("city.watchers-only", Map.of());
        }
    }

    /** Returns a copy with each service wrapped by the decorator. */
    public ControlRoom behind(Workplace.Front front) {
        return new ControlRoom(
                front.of(Devices.class, devices),
                front.of(Alerts.class, alerts),
                front.of(Dispatch.class, dispatch),
                front.of(Households.class, households));
    }
}
