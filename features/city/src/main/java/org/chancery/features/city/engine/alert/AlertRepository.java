package org.chancery.features.city.engine.alert;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toMap;

import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.EngineException.NotFound;
import org.chancery.engine.persistence.Jdbc;
import org.chancery.features.city.api.AlertService.Breach;
import org.chancery.features.city.engine.alert.AlertHistory.Entry;

/** Accesses {@code CH_ALERT} and its member and step tables within one transaction. */
record AlertRepository(Connection connection) {

    private static final long END_OF_TIME = Long.MAX_VALUE;

    List<AlertHistory> findActive() {
        return read(END_OF_TIME, "a.CLEARED_AT_ is null");
    }

    List<AlertHistory> findActiveAt(Instant moment) {
        String activeAt = "a.RAISED_AT_ <= ? and (a.CLEARED_AT_ is null or a.CLEARED_AT_ > ?)";
        return read(moment.toEpochMilli(), activeAt, moment, moment);
    }

    AlertHistory get(String id) {
        return read(END_OF_TIME, "a.ID_ = ?", id).stream().findFirst().orElseThrow(() -> new NotFound("alert", id));
    }

    /** Returns the active alert for the rule and subject, or else the most recently cleared one. */
    Optional<AlertHistory> findLatest(String rule, String subject) {
        return Jdbc.first(
                        connection,
                        "select ID_ from CH_ALERT where SUBJECT_ = ? and RULE_ = ?"
                                + " order by CLEARED_AT_ desc nulls first limit 1",
                        row -> row.getString(1),
                        subject,
                        rule)
                .map(this::get);
    }

    /** Inserts an alert without its members and steps. */
    void insert(String id, Breach breach, Instant at) {
        Jdbc.update(
                connection,
                "insert into CH_ALERT (ID_, RULE_, SUBJECT_, PRIORITY_, VALUE_, THRESHOLD_, EVIDENCE_, SERVICE_,"
                        + " CASE_SUBJECT_, RAISED_AT_) values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                id,
                breach.rule(),
                breach.subject(),
                (long) breach.priority(),
                breach.value(),
                breach.threshold(),
                breach.evidence(),
                breach.service(),
                breach.caseSubject(),
                at);
    }

    /** @param position the number of existing members */
    void insertMembers(String id, long position, List<String> devices, Instant at) {
        for (String device : devices) {
            Jdbc.update(
                    connection,
                    "insert into CH_ALERT_MEMBER (ALERT_, ORDINAL_, DEVICE_, AT_) values (?, ?, ?, ?)",
                    id,
                    position++,
                    device,
                    at);
        }
    }

    void insertStep(String id, Entry entry) {
        long position = Jdbc.number(connection, "select count(*) from CH_ALERT_STEP where ALERT_ = ?", id);
        Jdbc.update(
                connection,
                "insert into CH_ALERT_STEP (ALERT_, ORDINAL_, TYPE_, AT_, BY_, REASON_, DETAIL_)"
                        + " values (?, ?, ?, ?, ?, ?, ?)",
                id,
                position,
                entry.kind(),
                entry.at(),
                entry.by(),
                entry.reason(),
                entry.detail());
    }

    void markCleared(String id, Instant at) {
        Jdbc.update(connection, "update CH_ALERT set CLEARED_AT_ = ? where ID_ = ?", at, id);
    }

    /** Loads matching alerts. An alert raised or cleared between the queries is omitted. */
    private List<AlertHistory> read(long until, String where, Object... values) {
        Map<String, List<String>> members =
                readChildRows("CH_ALERT_MEMBER", row -> row.getString("DEVICE_"), until, where, values);
        if (members.isEmpty()) {
            return List.of(); // without a city, the background task costs only this query
        }
        Map<String, Instant> ends = readCaseEndTimes(until, where, values);
        Map<String, List<Entry>> steps = readChildRows(
                "CH_ALERT_STEP",
                row -> new Entry(
                        AlertEventType.valueOf(row.getString("TYPE_")),
                        Instant.ofEpochMilli(row.getLong("AT_")),
                        row.getString("BY_"),
                        row.getString("REASON_"),
                        row.getString("DETAIL_")),
                until,
                where,
                values);
        List<AlertHistory> found = Jdbc.query(
                connection,
                "select * from CH_ALERT a where " + where,
                row -> new AlertHistory(
                        row.getString("ID_"),
                        new Breach(
                                row.getString("RULE_"),
                                row.getString("SUBJECT_"),
                                members.getOrDefault(row.getString("ID_"), List.of()),
                                row.getInt("PRIORITY_"),
                                Double.parseDouble(row.getString("VALUE_")),
                                Double.parseDouble(row.getString("THRESHOLD_")),
                                row.getString("EVIDENCE_"),
                                row.getString("SERVICE_"),
                                row.getString("CASE_SUBJECT_")),
                        steps.getOrDefault(row.getString("ID_"), List.of()),
                        ends),
                values);
        return found.stream()
                .filter(history -> members.containsKey(history.id()) && steps.containsKey(history.id()))
                .toList();
    }

    private Map<String, Instant> readCaseEndTimes(long until, String where, Object[] values) {
        return Jdbc.query(
                        connection,
                        "select distinct c.NUMBER_, c.ENDED_AT_ from CH_ALERT a join CH_ALERT_STEP s on s.ALERT_ = a.ID_"
                                + " join CH_CASE c on c.NUMBER_ = s.DETAIL_ where " + where,
                        row -> Map.entry(row.getString(1), row.getObject(2) == null ? END_OF_TIME : row.getLong(2)),
                        values)
                .stream()
                .filter(end -> end.getValue() != END_OF_TIME && end.getValue() <= until)
                .collect(toMap(Map.Entry::getKey, end -> Instant.ofEpochMilli(end.getValue())));
    }

    private <T> Map<String, List<T>> readChildRows(
            String table, Jdbc.RowReader<T> part, long until, String where, Object[] values) {
        record Timed<T>(String alert, long at, T part) {}
        return Jdbc.query(
                        connection,
                        "select p.* from CH_ALERT a join " + table + " p on p.ALERT_ = a.ID_ where " + where
                                + " order by p.ORDINAL_",
                        row -> new Timed<>(row.getString("ALERT_"), row.getLong("AT_"), part.read(row)),
                        values)
                .stream()
                .filter(timed -> timed.at() <= until)
                .collect(groupingBy(Timed::alert, mapping(Timed::part, toList())));
    }
}
