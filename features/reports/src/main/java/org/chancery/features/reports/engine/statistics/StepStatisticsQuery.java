package org.chancery.features.reports.engine.statistics;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.chancery.engine.spi.cases.CaseHistoryReader;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.model.ModelStep;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.features.reports.api.DurationHistogram;
import org.chancery.features.reports.api.DurationHistogram.Bucket;
import org.chancery.features.reports.api.StatisticsService.CurrentLoad;
import org.chancery.features.reports.api.StatisticsService.Period;
import org.chancery.features.reports.api.StatisticsService.Step;

/**
 * Counts the activity instances of one definition in the case projection. The instances of a step are one range of the
 * covering index {@code STEP_DURATIONS}, so no table rows are read for them.
 */
final class StepStatisticsQuery {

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
        CaseHistoryReader history = EngineTransaction.of(connection).history();
        tokens = countByElement(connection, "r.ACT_ID_", history.tokensSql());
        overdue = countOverdue(connection, steps, now);
        incidents = countByElement(connection, "i.ACTIVITY_ID_", history.incidentsSql());
    }

    private Map<String, Long> countOverdue(Connection connection, List<ModelStep> steps, Instant now) {
        String from =
                EngineTransaction.of(connection).history().stepsSql() + " and END_TIME_ is null and START_TIME_ < ?";
        return EngineTransaction.of(connection).projection().query(projection -> {
            Map<String, Long> counts = new HashMap<>();
            steps.forEach(step -> step.target()
                    .ifPresent(target -> counts.putAll(
                            countByElement(projection, "r.ACT_ID_", from, step.id(), micros(now.minus(target))))));
            return counts;
        });
    }

    private static long micros(Instant time) {
        return TimeUnit.MILLISECONDS.toMicros(time.toEpochMilli());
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
        String millis = DurationBuckets.nonNegative("(END_TIME_ - START_TIME_) / 1000");
        long target = step.target().map(Duration::toMillis).orElse(Long.MAX_VALUE);
        String groups = EngineTransaction.of(connection).history().cancelledSql() + ", " + millis + " > " + target
                + ", " + DurationBuckets.bucketOf(millis);
        List<Object> values =
                new ArrayList<>(List.of(definition, step.id(), micros(period.from()), micros(period.until())));
        String sql = "select " + groups + ", count(*), max(" + millis + ") from "
                + EngineTransaction.of(connection).history().stepsSql() + " and END_TIME_ >= ? and END_TIME_ < ?"
                + scope.activityCondition(ROOT, values) + " group by " + groups;
        return EngineTransaction.of(connection)
                .projection()
                .query(projection -> Jdbc.query(projection, sql, StepStatisticsQuery::mapRow, values.toArray()));
    }

    /** Splits the bucket that contains the target, so that no percentile is reported on the wrong side of it. */
    private static BucketRow mapRow(ResultSet row) throws SQLException {
        boolean overTarget = row.getBoolean(2);
        Bucket bucket = new Bucket(2 * (int) row.getDouble(3) + (overTarget ? 1 : 0), row.getLong(4), row.getLong(5));
        return new BucketRow(row.getBoolean(1), overTarget, bucket);
    }
}
