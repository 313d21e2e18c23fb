package org.chancery.features.city.twin.alerting;

import java.time.Instant;
import java.time.ZoneId;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.chancery.engine.api.model.DecisionResult;
import org.chancery.features.city.twin.CityDomains;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.TwinEvent;

/** Evaluates rules like {@link AlertRuleEngine}, but without threads, journal or engine. Not thread-safe. */
public final class DryRunEvaluator {

    private final BreachDetector detector;

    /** @throws IllegalArgumentException if a rule table is invalid */
    public DryRunEvaluator(
            Collection<CityEntity> city,
            BiFunction<String, Map<String, Object>, DecisionResult> decide,
            ZoneId zone,
            Instant start) {
        AlertRuleTables tables = AlertRuleTables.EMPTY.reload(CityDomains.BUILT_IN, decide, true);
        if (!tables.errors().isEmpty()) {
            throw new IllegalArgumentException("invalid rule tables: " + tables.errors());
        }
        Map<String, CityEntity> byId = new HashMap<>();
        city.forEach(entity -> byId.put(entity.id(), entity));
        detector = new BreachDetector(tables, id -> Optional.ofNullable(byId.get(id)), zone, start);
    }

    /** @return the alerts that would be active after these events */
    public List<AlertDryRun.Alert> step(Instant now, List<? extends TwinEvent> events) {
        events.forEach(event -> detector.accept(event, now));
        detector.sweep(now);
        BreachDetector.Snapshot snapshot = detector.snapshot(now);
        detector.clearRecovered(snapshot.recovered());
        return snapshot.breaches().values().stream()
                .map(it -> new AlertDryRun.Alert(it.key().rule(), it.key().subject(), it.members(), it.opensCase()))
                .toList();
    }
}
