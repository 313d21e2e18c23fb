package org.chancery.twin.rules;

import java.time.Instant;
import java.time.ZoneId;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.chancery.engine.Dispatch;
import org.chancery.twin.DryRun;
import org.chancery.twin.Entity;
import org.chancery.twin.Event;

/** Evaluates rules like {@link Watch}, but without threads, journal or engine. Not thread-safe. */
public final class DryWatch {

    private final Lookout lookout;

    /** @throws IllegalArgumentException if a rule table is invalid */
    public DryWatch(
            Collection<Entity> city,
            BiFunction<String, Map<String, Object>, Dispatch.Answer> decide,
            ZoneId zone,
            Instant start) {
        Tables tables = Tables.NONE.again(decide, true);
        if (!tables.troubles().isEmpty()) {
            throw new IllegalArgumentException("invalid rule tables: " + tables.troubles());
        }
        Map<String, Entity> byId = new HashMap<>();
        city.forEach(entity -> byId.put(entity.id(), entity));
        lookout = new Lookout(tables, id -> Optional.ofNullable(byId.get(id)), zone, start);
    }

    /** @return the alerts that would be active after these events */
    public List<DryRun.Alert> step(Instant now, List<? extends Event> events) {
        events.forEach(event -> lookout.see(event, now));
        lookout.sweep(now);
        Lookout.Sight sight = lookout.sight(now);
        lookout.forget(sight.recovered());
        return sight.findings().values().stream()
                .map(it -> new DryRun.Alert(it.key().rule(), it.key().subject(), it.members(), it.opensCase()))
                .toList();
    }
}
