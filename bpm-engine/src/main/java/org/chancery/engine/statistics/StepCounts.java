package org.chancery.engine.statistics;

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
import org.chancery.engine.Durations;
import org.chancery.engine.Durations.Band;
import org.chancery.engine.Statistics.Period;
import org.chancery.engine.Statistics.Present;
import org.chancery.engine.Statistics.Step;
import org.chancery.engine.casefile.Sql;
import org.chancery.engine.model.ModelStep;
import org.operaton.bpm.engine.impl.pvm.runtime.ActivityInstanceState;

/**
 * Counts the activity instances of one definition in the engine's history. The ended instances of a step are one range
 * of the covering index {@code CH_STEP_DURATIONS}, so no table rows are read for them.
 */
final class StepCounts {

    private static final DateTimeFormatter TIMESTAMP =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS").withZone(ZoneOffset.UTC);
    private static final String ROOT = "r.ROOT_PROC_INST_ID_";

    private final String definition;
    private final Reach reach;
    private final Map<String, Long> tokens;
    private final Map<String, Long> overdue;
    private final Map<String, Long> incidents;

    /** Loads the current token, overdue and incident counts. */
    StepCounts(Connection connection, String definition, List<ModelStep> steps, Reach reach, Instant now) {
        this.definition = definition;
        this.reach = reach;
        // Use the runtime table: history lacks tokens whose job is waiting or failing before the step.
        tokens = byElement(
                connection, "r.ACT_ID_", "ACT_RU_EXECUTION r where r.PROC_DEF_ID_ = ? and r.IS_EVENT_SCOPE_ = false");
        overdue = overdue(connection, steps, now);
        incidents = byElement(
                connection,
                "i.ACTIVITY_ID_",
                "ACT_RU_INCIDENT i join ACT_RU_EXECUTION r on r.ID_ = i.PROC_INST_ID_ where i.PROC_DEF_ID_ = ?");
    }

    /** Queries all steps at once, because H2 scans all open instances even for one step. */
    private Map<String, Long> overdue(Connection connection, List<ModelStep> steps, Instant now) {
        List<Object> values = new ArrayList<>();
        steps.forEach(step -> step.target()
                .ifPresent(target -> values.addAll(List.of(step.id(), TIMESTAMP.format(now.minus(target))))));
        if (values.isEmpty()) {
            return Map.of();
        }
        String from = "ACT_HI_ACTINST r where PROC_DEF_ID_ = ? and END_TIME_ is null and START_TIME_ < case ACT_ID_"
                + " when ? then cast(? as timestamp)".repeat(values.size() / 2) + " end";
        return byElement(connection, "r.ACT_ID_", from, values.toArray());
    }

    /** @param more the parameters of {@code from} after the definition */
    private Map<String, Long> byElement(Connection connection, String element, String from, Object... more) {
        List<Object> values = new ArrayList<>(List.of(definition));
        values.addAll(List.of(more));
        String sql = "select %1$s, count(*) from %2$s and %1$s is not null%3$s group by %1$s"
                .formatted(element, from, reach.andRuns(ROOT, values));
        // count a multi-instance body under its activity
        return Sql.ask(connection, sql, row -> Map.entry(row.getString(1), row.getLong(2)), values.toArray()).stream()
                .collect(Collectors.toMap(
                        one -> one.getKey().replace("#multiInstanceBody", ""), Map.Entry::getValue, Long::sum));
    }

    private record Runs(boolean interrupted, boolean over, Band band) {}

    Step count(Connection connection, ModelStep step, Period period) {
        List<Band> completed = new ArrayList<>();
        long over = 0;
        long interrupted = 0;
        for (Runs runs : ended(connection, step, period)) {
            if (runs.interrupted()) {
                interrupted += runs.band().count();
            } else {
                completed.add(runs.band());
                over += runs.over() ? runs.band().count() : 0;
            }
        }
        Present present = new Present(
                tokens.getOrDefault(step.id(), 0L),
                overdue.getOrDefault(step.id(), 0L),
                incidents.getOrDefault(step.id(), 0L));
        return new Step(
                step.id(),
                step.name(),
                step.work(),
                step.target(),
                new Durations(completed),
                over,
                interrupted,
                present);
    }

    private List<Runs> ended(Connection connection, ModelStep step, Period period) {
        String millis = Bands.millis("DURATION_");
        long target = step.target().map(Duration::toMillis).orElse(Long.MAX_VALUE);
        String groups = "ACT_INST_STATE_, DURATION_ > " + target + ", " + Bands.number(millis);
        List<Object> values = new ArrayList<>(
                List.of(definition, step.id(), TIMESTAMP.format(period.from()), TIMESTAMP.format(period.until())));
        String sql = "select " + groups + ", count(*), max(" + millis + ") from ACT_HI_ACTINST r"
                + " where PROC_DEF_ID_ = ? and ACT_ID_ = ?"
                + " and END_TIME_ >= cast(? as timestamp) and END_TIME_ < cast(? as timestamp)"
                + reach.andRuns(ROOT, values) + " group by " + groups;
        return Sql.ask(connection, sql, StepCounts::runs, values.toArray());
    }

    /** Splits the bucket that contains the target, so that no percentile is reported on the wrong side of it. */
    private static Runs runs(ResultSet row) throws SQLException {
        boolean over = row.getBoolean(2);
        Band band = new Band(2 * (int) row.getDouble(3) + (over ? 1 : 0), row.getLong(4), row.getLong(5));
        return new Runs(row.getInt(1) == ActivityInstanceState.CANCELED.getStateCode(), over, band);
    }
}
