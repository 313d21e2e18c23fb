package org.chancery.engine.statistics;

import java.sql.Connection;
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
 * Counts the runs of one definition's steps in the engine's history. A step is one range of the index
 * {@code CH_STEP_DURATIONS}, which holds all that is asked of runs that have ended: none of their rows is read.
 */
final class StepCounts {

    private static final DateTimeFormatter TIMESTAMP =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS").withZone(ZoneOffset.UTC);
    private static final String RUNS = " from ACT_HI_ACTINST where PROC_DEF_ID_ = ? and ACT_ID_ = ?";

    private final String definition;
    private final Map<String, Long> tokens;
    private final Map<String, Long> incidents;

    /** Notes what stands where at present. */
    StepCounts(Connection connection, String definition) {
        this.definition = definition;
        // Not from the history: it knows nothing of a token whose job waits, or fails, before the step.
        tokens = byElement(
                connection,
                "select ACT_ID_, count(*) from ACT_RU_EXECUTION where PROC_DEF_ID_ = ? and ACT_ID_ is not null"
                        + " and IS_EVENT_SCOPE_ = false group by ACT_ID_");
        incidents = byElement(
                connection,
                "select ACTIVITY_ID_, count(*) from ACT_RU_INCIDENT where PROC_DEF_ID_ = ?"
                        + " and ACTIVITY_ID_ is not null group by ACTIVITY_ID_");
    }

    private Map<String, Long> byElement(Connection connection, String sql) {
        // what is run for each of several has a body around it, named after it
        return Sql.ask(connection, sql, row -> Map.entry(row.getString(1), row.getLong(2)), definition).stream()
                .collect(Collectors.toMap(
                        one -> one.getKey().replace("#multiInstanceBody", ""), Map.Entry::getValue, Long::sum));
    }

    private record Runs(boolean interrupted, boolean over, Band band) {}

    Step count(Connection connection, ModelStep step, Period period, Instant now) {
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
                step.target()
                        .map(target -> openSince(connection, step, now.minus(target)))
                        .orElse(0L),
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

    /** The band in which the target lies is split there, so that no percentile is told on its wrong side. */
    private List<Runs> ended(Connection connection, ModelStep step, Period period) {
        String millis = Bands.millis("DURATION_");
        long target = step.target().map(Duration::toMillis).orElse(Long.MAX_VALUE);
        String groups = "ACT_INST_STATE_, DURATION_ > " + target + ", " + Bands.number(millis);
        return Sql.ask(
                connection,
                "select " + groups + ", count(*), max(" + millis + ")" + RUNS
                        + " and END_TIME_ >= cast(? as timestamp) and END_TIME_ < cast(? as timestamp)"
                        + " group by " + groups,
                row -> new Runs(
                        row.getInt(1) == ActivityInstanceState.CANCELED.getStateCode(),
                        row.getBoolean(2),
                        new Band(2 * (int) row.getDouble(3) + (row.getBoolean(2) ? 1 : 0), row.getLong(4), row.getLong(5))),
                definition,
                step.id(),
                TIMESTAMP.format(period.from()),
                TIMESTAMP.format(period.until()));
    }

    private long openSince(Connection connection, ModelStep step, Instant before) {
        return Sql.ask(
                        connection,
                        "select count(*)" + RUNS + " and END_TIME_ is null and START_TIME_ < cast(? as timestamp)",
                        row -> row.getLong(1),
                        definition,
                        step.id(),
                        TIMESTAMP.format(before))
                .getFirst();
    }
}
