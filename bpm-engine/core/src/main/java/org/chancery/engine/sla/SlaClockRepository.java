package org.chancery.engine.sla;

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
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.api.sla.SlaPolicy;
import org.chancery.engine.api.sla.SlaService.Limit;
import org.chancery.engine.api.sla.SlaService.Pause;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.spi.cases.OwnedRows;
import org.chancery.engine.spi.sql.Jdbc;

/** Accesses {@code CH_CLOCK} and the clock columns of {@code CH_CASE} that lists read. */
record SlaClockRepository(Connection connection) {

    /**
     * A case's stored clock.
     *
     * @param history empty if the case has only fixed dates
     * @param ended when a decision or the end of the case stopped the clock
     * @param closedLate when this or an earlier clock of the case was last closed late
     */
    record StoredClock(
            SlaDates dates, Optional<SlaClockHistory> history, Optional<Instant> ended, Optional<Instant> closedLate) {}

    /** Locks the case row, which serialises clock changes and the end of the case. */
    void lock(String number) {
        new CaseRepository(connection).lock(number);
    }

    /** Returns the case's clock; empty if it has no deadline. */
    Optional<StoredClock> find(String number) {
        return Jdbc.first(
                connection,
                "select c.PROMISED_AT_, c.STATUTORY_AT_, c.AT_RISK_AT_, c.PAUSED_AT_,"
                        + " coalesce(c.CLOCK_STOPPED_AT_, c.ENDED_AT_) as ENDED_AT_, c.CLOSED_LATE_AT_, k.* from CH_CASE c left join CH_CLOCK k on k.CASE_NUMBER_ = c.NUMBER_"
                        + " where c.NUMBER_ = ? and c.PROMISED_AT_ is not null",
                SlaClockRepository::mapRow,
                number);
    }

    /** Returns the cases with a clock event due, longest overdue first. */
    List<String> findDue(Instant now, int limit) {
        return Jdbc.strings(
                connection,
                "select CASE_NUMBER_ from CH_CLOCK where NEXT_AT_ >= 0 and NEXT_AT_ < ?"
                        + OwnedRows.andCase(connection, "CASE_NUMBER_") + " order by NEXT_AT_ fetch first ? rows only",
                now,
                limit);
    }

    /** @param insert whether the case had no clock before */
    void save(String number, SlaClockHistory history, SlaDates dates, boolean insert) {
        Jdbc.update(
                connection,
                insert
                        ? "insert into CH_CLOCK (FROM_, LIMITS_, PAUSES_, EXTENDED_, PROVISIONAL_, PROMISED_ESCALATED_AT_,"
                                + " STATUTORY_ESCALATED_AT_, NEXT_AT_, CASE_NUMBER_) values (?, ?, ?, ?, ?, ?, ?, ?, ?)"
                        : "update CH_CLOCK set FROM_ = ?, LIMITS_ = ?, PAUSES_ = ?, EXTENDED_ = ?, PROVISIONAL_ = ?,"
                                + " PROMISED_ESCALATED_AT_ = ?, STATUTORY_ESCALATED_AT_ = ?, NEXT_AT_ = ? where CASE_NUMBER_ = ?",
                history.from(),
                JsonCodec.write(history.policy()),
                formatPauses(history.pauses()),
                history.extended() ? 1 : 0,
                dates.provisional() ? 1 : 0,
                history.escalated().get(Limit.PROMISED),
                history.escalated().get(Limit.STATUTORY),
                nextEventTime(history, dates),
                number);
        Jdbc.update(
                connection,
                "update CH_CASE set PROMISED_AT_ = ?, STATUTORY_AT_ = ?, AT_RISK_AT_ = ?, PAUSED_AT_ = ?"
                        + " where NUMBER_ = ?",
                dates.promised(),
                dates.statutory(),
                dates.atRisk(),
                history.pauseOpen() ? history.pauses().getLast().from() : null,
                number);
    }

    /** Returns the time of the next escalation or pause expiry. */
    private static Optional<Instant> nextEventTime(SlaClockHistory history, SlaDates dates) {
        return Stream.concat(
                        Arrays.stream(Limit.values())
                                .filter(limit -> !history.escalated().containsKey(limit))
                                .map(dates::of),
                        history.pauseOpen()
                                ? Stream.of(history.pauses().getLast().until())
                                : Stream.empty())
                .min(Comparator.naturalOrder());
    }

    /** @param at empty if a new clock replaces the stopped one */
    void markStopped(String number, Optional<Instant> at) {
        Jdbc.update(connection, "update CH_CASE set CLOCK_STOPPED_AT_ = ? where NUMBER_ = ?", at, number);
    }

    void markClosedLate(String number, Instant at) {
        Jdbc.update(connection, "update CH_CASE set CLOSED_LATE_AT_ = ? where NUMBER_ = ?", at, number);
    }

    /** Marks the clock as having no further events to record. */
    void clearNextEvent(String number) {
        Jdbc.update(connection, "update CH_CLOCK set NEXT_AT_ = ? where CASE_NUMBER_ = ?", Optional.empty(), number);
    }

    private static StoredClock mapRow(ResultSet row) throws SQLException {
        return new StoredClock(
                new SlaDates(
                        Jdbc.instant(row, "PROMISED_AT_").orElseThrow(),
                        Jdbc.instant(row, "STATUTORY_AT_").orElseThrow(),
                        Jdbc.instant(row, "AT_RISK_AT_"),
                        row.getInt("PROVISIONAL_") == 1),
                row.getString("LIMITS_") == null ? Optional.empty() : Optional.of(mapHistory(row)),
                Jdbc.instant(row, "ENDED_AT_"),
                Jdbc.instant(row, "CLOSED_LATE_AT_"));
    }

    private static SlaClockHistory mapHistory(ResultSet row) throws SQLException {
        Map<Limit, Instant> escalated = new EnumMap<>(Limit.class);
        for (Limit limit : Limit.values()) {
            Jdbc.instant(row, limit + "_ESCALATED_AT_").ifPresent(at -> escalated.put(limit, at));
        }
        return new SlaClockHistory(
                parsePolicy(row.getString("LIMITS_")),
                Jdbc.instant(row, "FROM_").orElseThrow(),
                row.getString("PAUSES_")
                        .lines()
                        .map(SlaClockRepository::parsePause)
                        .toList(),
                Jdbc.instant(row, "PAUSED_AT_").isPresent(),
                row.getInt("EXTENDED_") == 1,
                Map.copyOf(escalated));
    }

    private static Pause parsePause(String line) {
        String[] parts = line.split(" ");
        return new Pause(SlaPolicy.PauseReason.valueOf(parts[0]), Instant.parse(parts[1]), Instant.parse(parts[2]));
    }

    private static SlaPolicy parsePolicy(String text) {
        return JsonCodec.read(text, SlaPolicy.class);
    }

    private static String formatPauses(List<Pause> pauses) {
        return pauses.stream()
                .map(pause -> pause.reason() + " " + pause.from() + " " + pause.until())
                .collect(Collectors.joining("\n"));
    }
}
