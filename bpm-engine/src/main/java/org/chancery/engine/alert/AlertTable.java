package org.chancery.engine.alert;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toMap;

import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.Alerts.Breach;
import org.chancery.engine.EngineException.NotFound;
import org.chancery.engine.alert.Course.Entry;
import org.chancery.engine.casefile.Sql;

/** Accesses {@code CH_ALERT} and its member and step tables within one transaction. */
record AlertTable(Connection connection) {

    private static final long EVER = Long.MAX_VALUE;

    List<Course> standing() {
        return read(EVER, "a.CLEARED_AT_ is null");
    }

    List<Course> standingAt(Instant moment) {
        String stood = "a.RAISED_AT_ <= ? and (a.CLEARED_AT_ is null or a.CLEARED_AT_ > ?)";
        return read(moment.toEpochMilli(), stood, moment, moment);
    }

    Course get(String id) {
        return read(EVER, "a.ID_ = ?", id).stream().findFirst().orElseThrow(() -> new NotFound("alert", id));
    }

    /** Returns the active alert for the rule and subject, or else the most recently cleared one. */
    Optional<Course> latest(String rule, String subject) {
        return Sql.ask(
                        connection,
                        "select ID_ from CH_ALERT where SUBJECT_ = ? and RULE_ = ?"
                                + " order by CLEARED_AT_ desc nulls first limit 1",
                        row -> row.getString(1),
                        subject,
                        rule)
                .stream()
                .findFirst()
                .map(this::get);
    }

    /** Inserts an alert without its members and steps. */
    void insert(String id, Breach breach, Instant at) {
        Sql.change(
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

    /** @param place the number of existing members */
    void members(String id, long place, List<String> devices, Instant at) {
        for (String device : devices) {
            Sql.change(
                    connection,
                    "insert into CH_ALERT_MEMBER (ALERT_, PLACE_, DEVICE_, AT_) values (?, ?, ?, ?)",
                    id,
                    place++,
                    device,
                    at);
        }
    }

    void step(String id, Entry entry) {
        long place = Sql.ask(
                        connection, "select count(*) from CH_ALERT_STEP where ALERT_ = ?", row -> row.getLong(1), id)
                .getFirst();
        Sql.change(
                connection,
                "insert into CH_ALERT_STEP (ALERT_, PLACE_, WHAT_, AT_, BY_, REASON_, DETAIL_)"
                        + " values (?, ?, ?, ?, ?, ?, ?)",
                id,
                place,
                entry.kind(),
                entry.at(),
                entry.by(),
                entry.reason(),
                entry.detail());
    }

    void cleared(String id, Instant at) {
        Sql.change(connection, "update CH_ALERT set CLEARED_AT_ = ? where ID_ = ?", at, id);
    }

    /** Loads matching alerts. An alert raised or cleared between the queries is omitted. */
    private List<Course> read(long until, String where, Object... values) {
        Map<String, List<String>> members =
                parts("CH_ALERT_MEMBER", row -> row.getString("DEVICE_"), until, where, values);
        if (members.isEmpty()) {
            return List.of(); // without a city, the background task costs only this query
        }
        Map<String, Instant> ends = ends(until, where, values);
        Map<String, List<Entry>> steps = parts(
                "CH_ALERT_STEP",
                row -> new Entry(
                        Kind.valueOf(row.getString("WHAT_")),
                        Instant.ofEpochMilli(row.getLong("AT_")),
                        row.getString("BY_"),
                        row.getString("REASON_"),
                        row.getString("DETAIL_")),
                until,
                where,
                values);
        List<Course> found = Sql.ask(
                connection,
                "select * from CH_ALERT a where " + where,
                row -> new Course(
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
                .filter(one -> members.containsKey(one.id()) && steps.containsKey(one.id()))
                .toList();
    }

    private Map<String, Instant> ends(long until, String where, Object[] values) {
        return Sql.ask(
                        connection,
                        "select distinct c.NUMBER_, c.ENDED_AT_ from CH_ALERT a join CH_ALERT_STEP s on s.ALERT_ = a.ID_"
                                + " join CH_CASE c on c.NUMBER_ = s.DETAIL_ where " + where,
                        row -> Map.entry(row.getString(1), row.getObject(2) == null ? EVER : row.getLong(2)),
                        values)
                .stream()
                .filter(end -> end.getValue() != EVER && end.getValue() <= until)
                .collect(toMap(Map.Entry::getKey, end -> Instant.ofEpochMilli(end.getValue())));
    }

    private <T> Map<String, List<T>> parts(String table, Sql.Row<T> part, long until, String where, Object[] values) {
        record Timed<T>(String alert, long at, T part) {}
        return Sql.ask(
                        connection,
                        "select p.* from CH_ALERT a join " + table + " p on p.ALERT_ = a.ID_ where " + where
                                + " order by p.PLACE_",
                        row -> new Timed<>(row.getString("ALERT_"), row.getLong("AT_"), part.read(row)),
                        values)
                .stream()
                .filter(timed -> timed.at() <= until)
                .collect(groupingBy(Timed::alert, mapping(Timed::part, toList())));
    }
}
