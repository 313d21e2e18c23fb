package org.chancery.features.reports.engine.statistics;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.chancery.engine.model.ModelStep;
import org.chancery.engine.persistence.CaseHistoryService;
import org.chancery.engine.persistence.Jdbc;
import org.chancery.features.reports.api.DurationHistogram;
import org.chancery.features.reports.api.DurationHistogram.Bucket;
import org.chancery.features.reports.api.StatisticsService.CurrentLoad;
import org.chancery.features.reports.api.StatisticsService.Period;
import org.chancery.features.reports.api.StatisticsService.Step;
import org.operaton.bpm.engine.impl.pvm.runtime.ActivityInstanceState;

/**
 * Counts the activity instances of one definition in the engine's history. The ended instances of a step are one range
 * of the covering index {@code CH_STEP_DURATIONS}, so no table rows are read for them.
 */
final class StepStatisticsQuery {

    private static final DateTimeFormatter TIMESTAMP =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS").withZone(ZoneOffset.UTC);
    private static final String ROOT = "r.ROOT_PROC_INST_ID_";

    private final String definition;
    private final StatisticsScope scope;
    private final Map<String, Long> tokens;
    private final Map<String, Long> overdue;
    private final Map<String, Long> incidents;

    /** Loads the current token, overdue and incident counts. */
    StepStatisticsQuery(
            Connection connection, String definition, List<ModelStep> steps, StatisticsScope scope, Instant now) {
        this.definition = definition;
        this.scope = scope;
        // Use the runtime table: history lacks tokens whose job is waiting or failing before the step.
        tokens = countByElement(
                connection, "r.ACT_ID_", "ACT_RU_EXECUTION r where r.PROC_DEF_ID_ = ? and r.IS_EVENT_SCOPE_ = false");
        overdue = countOverdue(connection, steps, now);
        incidents = countByElement(
                connection,
                "i.ACTIVITY_ID_",
                "ACT_RU_INCIDENT i join ACT_RU_EXECUTION r on r.ID_ = i.PROC_INST_ID_ where i.PROC_DEF_ID_ = ?");
    }

    /** Queries all steps at once, because H2 scans all open instances even for one step. */
    private Map<String, Long> countOverdue(Connection connection, List<ModelStep> steps, Instant now) {
        List<Object> values = new ArrayList<>();
        steps.forEach(step -> step.target()
                .ifPresent(target -> values.addAll(List.of(step.id(), TIMESTAMP.format(now.minus(target))))));
        if (values.isEmpty()) {
            return Map.of();
        }
        String from = CaseHistoryService.activitiesOpenSince(values.size() / 2);
        return countByElement(connection, "r.ACT_ID_", from, values.toArray());
    }

    /** @param more the parameters of {@code from} after the definition */
    private Map<String, Long> countByElement(Connection connection, String element, String from, Object... more) {
        List<Object> values = new ArrayList<>(List.of(definition));
        values.addAll(List.of(more));
        String sql = "select %1$s, count(*) from %2$s and %1$s is not null%3$s group by %1$s"
                .formatted(element, from, scope.activityCondition(ROOT, values));
        // count a multi-instance body under its activity
        return Jdbc.query(connection, sql, row -> Map.entry(row.getString(1), row.getLong(2)), values.toArray())
                .stream()
                .collect(Collectors.toMap(
                        one -> one.getKey().replace("#multiInstanceBody", ""), Map.Entry::getValue, Long::sum));
    }

    private record BucketRow(boolean interrupted, boolean overTarget, Bucket bucket) {}

    Step count(Connection connection, ModelStep step, Period period) {
        List<Bucket> completed = new ArrayList<>();
        long overTarget = 0;
        long interrupted = 0;
        for (BucketRow bucketRow : queryEnded(connection, step, period)) {
            if (bucketRow.interrupted()) {
                interrupted += bucketRow.bucket().count();
            } else {
                completed.add(bucketRow.bucket());
                overTarget += bucketRow.overTarget() ? bucketRow.bucket().count() : 0;
            }
        }
        CurrentLoad current = new CurrentLoad(
                tokens.getOrDefault(step.id(), 0L),
                overdue.getOrDefault(step.id(), 0L),
                incidents.getOrDefault(step.id(), 0L));
        return new Step(
                step.id(),
                step.name(),
                step.isActivity(),
                step.target(),
                new DurationHistogram(completed),
                overTarget,
                interrupted,
                current);
    }

    private List<BucketRow> queryEnded(Connection connection, ModelStep step, Period period) {
        String millis = DurationBuckets.nonNegative("DURATION_");
        long target = step.target().map(Duration::toMillis).orElse(Long.MAX_VALUE);
        String groups = "ACT_INST_STATE_, DURATION_ > " + target + ", " + DurationBuckets.bucketOf(millis);
        List<Object> values = new ArrayList<>(
                List.of(definition, step.id(), TIMESTAMP.format(period.from()), TIMESTAMP.format(period.until())));
        String sql = "select " + groups + ", count(*), max(" + millis + ") from "
                + CaseHistoryService.activitiesEndedBetween()
                + scope.activityCondition(ROOT, values) + " group by " + groups;
        return Jdbc.query(connection, sql, StepStatisticsQuery::mapRow, values.toArray());
    }

    /** Splits the bucket that contains the target, so that no percentile is reported on the wrong side of it. */
    private static BucketRow mapRow(ResultSet row) throws SQLException {
        boolean overTarget = row.getBoolean(2);
        Bucket bucket = new Bucket(2 * (int) row.getDouble(3) + (overTarget ? 1 : 0), row.getLong(4), row.getLong(5));
        return new BucketRow(row.getInt(1) == ActivityInstanceState.CANCELED.getStateCode(), overTarget, bucket);
    }
}
