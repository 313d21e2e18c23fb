package org.chancery.engine;

import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.Actor.Role;

/**
 * What the twin of the city and its operators have of the engine. It is the main shard's. Methods that {@linkplain
 * Changes change something} go to the leader, like the {@link Workplace}'s.
 */
public record ControlRoom(Devices devices, Alerts alerts, Dispatch dispatch, Households households) {

    /** The twin itself, as records name it. No account can be it. */
    public static final Actor TWIN = new Actor("twin", "city", Set.of(Actor.Role.CITY_OPERATOR), Set.of("city-worker"));

    /** @throws EngineException.NotPermitted for others than city operators, analysts, auditors and administrators */
    public static void mayWatch(Actor actor) {
        if (Stream.of(Role.CITY_OPERATOR, Role.ANALYST, Role.AUDITOR, Role.ADMINISTRATOR)
                .noneMatch(actor::is)) {
            throw new EngineException.NotPermitted("city.watchers-only", Map.of());
        }
    }

    /** The same faces, each behind a front. */
    public ControlRoom behind(Workplace.Front front) {
        return new ControlRoom(
                front.of(Devices.class, devices),
                front.of(Alerts.class, alerts),
                front.of(Dispatch.class, dispatch),
                front.of(Households.class, households));
    }
}
