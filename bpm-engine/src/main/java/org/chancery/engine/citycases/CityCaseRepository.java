package org.chancery.engine.citycases;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.chancery.engine.CityCaseService;
import org.chancery.engine.CityCaseService.CityCase;
import org.chancery.engine.CityCaseService.Effect;
import org.chancery.engine.CityCaseService.Value;
import org.chancery.engine.CityServices;
import org.chancery.engine.gate.RecordDigests;
import org.chancery.engine.persistence.CaseEntity;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.persistence.Jdbc;

/** Queries the engine's history for cases that have the twin in place of an applicant. */
record CityCaseRepository(Connection connection) {

    private static final String TWIN = CityServices.TWIN.personId();

    /** Hashes an idempotency key for {@code CH_CASE}. Applicants' keys are hashed differently. */
    static String hashKey(String key) {
        return RecordDigests.hash(("ex officio\n" + key).getBytes(StandardCharsets.UTF_8));
    }

    Optional<String> findNumber(String key) {
        return new CaseRepository(connection).findByIdempotencyKey(hashKey(key)).map(CaseEntity::number);
    }

    private record ActivityRow(
            String root,
            String id,
            String parent,
            String element,
            Timestamp started,
            Timestamp ended,
            Optional<Instant> due) {}

    /**
     * Finds the open cases with two queries, regardless of their number.
     *
     * @param moment empty for now
     */
    List<CityCase> findOpenAt(Optional<Instant> moment) {
        long at = moment.map(Instant::toEpochMilli).orElse(Long.MAX_VALUE);
        String open = " where c.APPLICANT_ = ? and c.STARTED_AT_ <= ? and (c.ENDED_AT_ is null or c.ENDED_AT_ > ?)";
        Map<String, List<ActivityRow>> activities = Jdbc.query(
                        connection,
                        "select c.ROOT_ID_, v.ID_, v.PARENT_ACT_INST_ID_, v.ACT_ID_, v.START_TIME_, v.END_TIME_,"
                                + " t.DUE_DATE_, c.PROMISED_AT_, c.STATUTORY_AT_"
                                + " from CH_CASE c join ACT_HI_ACTINST v on v.PROC_INST_ID_ = c.ROOT_ID_"
                                + " left join ACT_HI_TASKINST t on t.ID_ = v.TASK_ID_" + open
                                + (moment.isEmpty() ? " and v.END_TIME_ is null" : ""),
                        row -> new ActivityRow(
                                row.getString(1),
                                row.getString(2),
                                row.getString(3),
                                row.getString(4),
                                row.getTimestamp(5),
                                row.getTimestamp(6),
                                taskDueDate(row)),
                        TWIN,
                        at,
                        at)
                .stream()
                .filter(activity -> activity.started().getTime() <= at)
                .filter(activity -> activity.ended() == null || activity.ended().getTime() > at)
                .collect(Collectors.groupingBy(ActivityRow::root));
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

    private static Optional<Instant> taskDueDate(ResultSet row) throws SQLException {
        List<Long> limits = List.of(row.getLong("PROMISED_AT_"), row.getLong("STATUTORY_AT_"));
        return Optional.ofNullable(row.getTimestamp("DUE_DATE_"))
                .filter(due -> !limits.contains(due.getTime()))
                .map(Timestamp::toInstant);
    }

    /** Returns the elements of the active instances that have no children. */
    private static List<String> tokens(List<ActivityRow> activities) {
        Set<String> enclosing = activities.stream().map(ActivityRow::parent).collect(Collectors.toSet());
        return activities.stream()
                .filter(activity -> !enclosing.contains(activity.id()))
                .map(activity -> activity.element().replace("#multiInstanceBody", ""))
                .distinct()
                .sorted()
                .toList();
    }

    List<Value> findValueHistory(String number, String variable) {
        return Jdbc.query(
                connection,
                "select d.TEXT_, min(d.TIME_) from CH_CASE c join ACT_HI_DETAIL d on d.PROC_INST_ID_ = c.ROOT_ID_"
                        + " where c.NUMBER_ = ? and c.APPLICANT_ = ? and d.NAME_ = ? and d.TEXT_ <> ''"
                        + " group by d.TEXT_ order by min(d.TIME_), d.TEXT_",
                row -> new Value(row.getString(1), row.getTimestamp(2).toInstant()),
                number,
                TWIN,
                variable);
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

    /** Returns an SQL join for a variable of the case's root process. */
    private static String joinVariable(String alias, String name) {
        return " join ACT_HI_VARINST %1$s on %1$s.PROC_INST_ID_ = c.ROOT_ID_ and %1$s.EXECUTION_ID_ = c.ROOT_ID_ and %1$s.NAME_ = '%2$s'"
                .formatted(alias, name);
    }
}
