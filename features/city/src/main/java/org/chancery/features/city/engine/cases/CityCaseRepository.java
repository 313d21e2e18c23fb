package org.chancery.features.city.engine.cases;

import static org.chancery.engine.persistence.CaseHistoryService.joinVariable;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.chancery.engine.Actor;
import org.chancery.engine.gate.RecordDigests;
import org.chancery.engine.persistence.CaseEntity;
import org.chancery.engine.persistence.CaseHistoryService;
import org.chancery.engine.persistence.CaseHistoryService.OpenActivity;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.persistence.Jdbc;
import org.chancery.features.city.api.CityCaseService;
import org.chancery.features.city.api.CityCaseService.CityCase;
import org.chancery.features.city.api.CityCaseService.Effect;
import org.chancery.features.city.api.CityCaseService.Value;

/** Queries the engine's history for cases that have the twin in place of an applicant. */
record CityCaseRepository(Connection connection) {

    private static final String TWIN = Actor.TWIN.personId();

    /** Hashes an idempotency key for {@code CH_CASE}. Applicants' keys are hashed differently. */
    static String hashKey(String key) {
        return RecordDigests.hash(("ex officio\n" + key).getBytes(StandardCharsets.UTF_8));
    }

    Optional<String> findNumber(String key) {
        return new CaseRepository(connection).findByIdempotencyKey(hashKey(key)).map(CaseEntity::number);
    }

    /**
     * Finds the open cases with two queries, regardless of their number.
     *
     * @param moment empty for now
     */
    List<CityCase> findOpenAt(Optional<Instant> moment) {
        long at = moment.map(Instant::toEpochMilli).orElse(Long.MAX_VALUE);
        String open = " where c.APPLICANT_ = ? and c.STARTED_AT_ <= ? and (c.ENDED_AT_ is null or c.ENDED_AT_ > ?)";
        Map<String, List<OpenActivity>> activities = CaseHistoryService.findOpenActivities(connection, TWIN, moment)
                .collect(Collectors.groupingBy(OpenActivity::root));
        return Jdbc.query(
                connection,
                "select c.NUMBER_, c.SERVICE_, c.DEFINITION_ID_, subject.TEXT_, c.STARTED_AT_, c.ROOT_ID_ from CH_CASE c"
                        + joinVariable("subject", CityCaseService.SUBJECT) + open
                        + " order by c.STARTED_AT_ desc, c.NUMBER_",
                row -> new CityCase(
                        row.getString(1),
                        row.getString(2),
                        row.getString(3),
                        row.getString(4),
                        Instant.ofEpochMilli(row.getLong(5)),
                        tokens(activities.getOrDefault(row.getString(6), List.of())),
                        activities.getOrDefault(row.getString(6), List.of()).stream()
                                .flatMap(activity -> activity.due().stream())
                                .min(Comparator.naturalOrder())),
                TWIN,
                at,
                at);
    }

    /** Returns the elements of the active instances that have no children. */
    private static List<String> tokens(List<OpenActivity> activities) {
        Set<String> enclosing = activities.stream().map(OpenActivity::parent).collect(Collectors.toSet());
        return activities.stream()
                .filter(activity -> !enclosing.contains(activity.id()))
                .map(activity -> activity.element().replace("#multiInstanceBody", ""))
                .distinct()
                .sorted()
                .toList();
    }

    List<Value> findValueHistory(String number, String variable) {
        return CaseHistoryService.findValues(connection, number, TWIN, variable, Value::new);
    }

    List<Effect> findEffects(int limit) {
        return Jdbc.query(
                connection,
                "select c.NUMBER_, c.SERVICE_, subject.TEXT_, what.TEXT_, coalesce(earlier.DOUBLE_, earlier.LONG_),"
                        + " coalesce(later.DOUBLE_, later.LONG_), c.ENDED_AT_,"
                        + " (select max(l.LEAF_) from CH_LEAF_CASE l where l.CASE_ = c.NUMBER_),"
                        + " coalesce(forecast.DOUBLE_, forecast.LONG_) from CH_CASE c"
                        + joinVariable("subject", CityCaseService.SUBJECT)
                        + joinVariable("what", "effectOf")
                        + joinVariable("earlier", "effectBefore")
                        + joinVariable("later", "effectAfter")
                        + " left" + joinVariable("forecast", "effectWithout")
                        + " where c.APPLICANT_ = ? and c.ENDED_AT_ is not null and what.TEXT_ <> ''"
                        + " and coalesce(earlier.DOUBLE_, earlier.LONG_) is not null"
                        + " and coalesce(later.DOUBLE_, later.LONG_) is not null"
                        + " order by c.ENDED_AT_ desc, c.NUMBER_ limit ?",
                row -> new Effect(
                        row.getString(1),
                        row.getString(2),
                        row.getString(3),
                        row.getString(4),
                        row.getDouble(5),
                        row.getDouble(6),
                        row.getObject(9) == null ? Optional.empty() : Optional.of(row.getDouble(9)),
                        Instant.ofEpochMilli(row.getLong(7)),
                        row.getLong(8)),
                TWIN,
                limit);
    }
}
