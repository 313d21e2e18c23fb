package org.chancery.engine.deadline;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.Deadlines.Limit;
import org.chancery.engine.Deadlines.Pause;
import org.chancery.engine.EngineException;
import org.chancery.engine.Limits;
import org.chancery.engine.casefile.Sql;

/** Accesses {@code CH_CLOCK} and the clock columns of {@code CH_CASE} that lists read. */
final class ClockTable {

    private static final ObjectMapper JSON = new ObjectMapper();

    /**
     * A case's stored clock.
     *
     * @param course empty if the case has only fixed dates
     * @param closedLate when this or an earlier clock of the case was last closed late
     */
    record Kept(Dates dates, Optional<Course> course, Optional<Instant> ended, Optional<Instant> closedLate) {}

    private final Connection connection;

    ClockTable(Connection connection) {
        this.connection = connection;
    }

    /** Locks the case row, which serialises clock changes and the end of the case. */
    void lock(String number) {
        Sql.ask(connection, "select NUMBER_ from CH_CASE where NUMBER_ = ? for update", row -> true, number);
    }

    /** Returns the case's clock; empty if it has no deadline. */
    Optional<Kept> of(String number) {
        return Sql.ask(
                        connection,
                        "select c.PROMISED_AT_, c.STATUTORY_AT_, c.AT_RISK_AT_, c.PAUSED_AT_, c.ENDED_AT_,"
                                + " c.CLOSED_LATE_AT_, k.* from CH_CASE c left join CH_CLOCK k on k.CASE_NUMBER_ = c.NUMBER_"
                                + " where c.NUMBER_ = ? and c.PROMISED_AT_ is not null",
                        ClockTable::kept,
                        number)
                .stream()
                .findFirst();
    }

    /** Returns the cases with a clock event due, longest overdue first. */
    List<String> due(Instant now, int most) {
        return Sql.ask(
                connection,
                "select CASE_NUMBER_ from CH_CLOCK where NEXT_AT_ >= 0 and NEXT_AT_ < ? order by NEXT_AT_"
                        + " fetch first ? rows only",
                row -> row.getString(1),
                now,
                most);
    }

    /** @param first whether the case had no clock before */
    void put(String number, Course course, Dates dates, boolean first) {
        Sql.change(
                connection,
                first
                        ? "insert into CH_CLOCK (FROM_, LIMITS_, PAUSES_, EXTENDED_, PROVISIONAL_, PROMISED_TOLD_AT_,"
                                + " STATUTORY_TOLD_AT_, NEXT_AT_, CASE_NUMBER_) values (?, ?, ?, ?, ?, ?, ?, ?, ?)"
                        : "update CH_CLOCK set FROM_ = ?, LIMITS_ = ?, PAUSES_ = ?, EXTENDED_ = ?, PROVISIONAL_ = ?,"
                                + " PROMISED_TOLD_AT_ = ?, STATUTORY_TOLD_AT_ = ?, NEXT_AT_ = ? where CASE_NUMBER_ = ?",
                course.from(),
                text(course.limits()),
                text(course.pauses()),
                course.extended() ? 1 : 0,
                dates.provisional() ? 1 : 0,
                course.escalated().get(Limit.PROMISED),
                course.escalated().get(Limit.STATUTORY),
                next(course, dates),
                number);
        Sql.change(
                connection,
                "update CH_CASE set PROMISED_AT_ = ?, STATUTORY_AT_ = ?, AT_RISK_AT_ = ?, PAUSED_AT_ = ?"
                        + " where NUMBER_ = ?",
                dates.promised(),
                dates.statutory(),
                dates.atRisk(),
                course.open() ? course.pauses().getLast().from() : null,
                number);
    }

    /** Returns the time of the next escalation or pause expiry. */
    private static Optional<Instant> next(Course course, Dates dates) {
        return Stream.concat(
                        Arrays.stream(Limit.values())
                                .filter(limit -> !course.escalated().containsKey(limit))
                                .map(dates::of),
                        course.open() ? Stream.of(course.pauses().getLast().until()) : Stream.empty())
                .min(Comparator.naturalOrder());
    }

    void closedLate(String number, Instant at) {
        Sql.change(connection, "update CH_CASE set CLOSED_LATE_AT_ = ? where NUMBER_ = ?", at, number);
    }

    /** Marks the clock as having no further events to record. */
    void rest(String number) {
        Sql.change(connection, "update CH_CLOCK set NEXT_AT_ = ? where CASE_NUMBER_ = ?", Optional.empty(), number);
    }

    private static Kept kept(ResultSet row) throws SQLException {
        return new Kept(
                new Dates(
                        Sql.instant(row, "PROMISED_AT_").orElseThrow(),
                        Sql.instant(row, "STATUTORY_AT_").orElseThrow(),
                        Sql.instant(row, "AT_RISK_AT_"),
                        row.getInt("PROVISIONAL_") == 1),
                row.getString("LIMITS_") == null ? Optional.empty() : Optional.of(course(row)),
                Sql.instant(row, "ENDED_AT_"),
                Sql.instant(row, "CLOSED_LATE_AT_"));
    }

    private static Course course(ResultSet row) throws SQLException {
        Map<Limit, Instant> escalated = new EnumMap<>(Limit.class);
        for (Limit limit : Limit.values()) {
            Sql.instant(row, limit + "_TOLD_AT_").ifPresent(at -> escalated.put(limit, at));
        }
        return new Course(
                limits(row.getString("LIMITS_")),
                Sql.instant(row, "FROM_").orElseThrow(),
                row.getString("PAUSES_").lines().map(ClockTable::pause).toList(),
                Sql.instant(row, "PAUSED_AT_").isPresent(),
                row.getInt("EXTENDED_") == 1,
                Map.copyOf(escalated));
    }

    private static String text(List<Pause> pauses) {
        return pauses.stream()
                .map(pause -> pause.ground() + " " + pause.from() + " " + pause.until())
                .collect(Collectors.joining("\n"));
    }

    private static Pause pause(String line) {
        String[] words = line.split(" ");
        return new Pause(Limits.Ground.valueOf(words[0]), Instant.parse(words[1]), Instant.parse(words[2]));
    }

    private static String text(Limits limits) {
        try {
            return JSON.writeValueAsString(limits);
        } catch (JsonProcessingException e) {
            throw new EngineException.Failed("cannot serialise the SLA policy", e);
        }
    }

    private static Limits limits(String text) {
        try {
            return JSON.readValue(text, Limits.class);
        } catch (JsonProcessingException e) {
            throw new EngineException.Failed("cannot parse the SLA policy", e);
        }
    }
}
