package org.chancery.features.alerts.engine;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toMap;

import java.sql.Connection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.EngineException.NotFound;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.features.alerts.AlertService;
import org.chancery.features.alerts.AlertService.Breach;
import org.chancery.features.alerts.AlertService.State;
import org.chancery.features.alerts.Audience;
import org.chancery.features.alerts.engine.AlertHistory.Entry;

/** Accesses {@code CH_ALERT} and its member and step tables within one transaction. */
public record AlertRepository(Connection connection) {

    private static final long END_OF_TIME = Long.MAX_VALUE;

    private static final String CASE_STEPS =
            " from CH_ALERT a join CH_ALERT_STEP s on s.ALERT_ = a.ID_ and s.TYPE_ in ('CASE_OPENED', 'CASE_JOINED')";

    List<AlertHistory> findActiveInCity() {
        return read(END_OF_TIME, "a.AUDIENCE_ = '' and a.CLEARED_AT_ is null");
    }

    List<AlertHistory> findClearedInCitySince(Instant since) {
        return read(END_OF_TIME, "a.AUDIENCE_ = '' and a.CLEARED_AT_ > ?", since);
    }

    List<AlertHistory> findActive(String rule, String subject) {
        return readAll(Jdbc.strings(
                connection,
                "select ID_ from CH_ALERT where SUBJECT_ = ? and RULE_ = ? and STATE_ <> 'CLEARED' order by RAISED_AT_, ID_",
                subject,
                rule));
    }

    /** @param departments empty for all */
    List<AlertHistory> findQueue(Optional<Set<String>> departments, State state, int page) {
        List<Object> values = new ArrayList<>(List.of(state));
        departments.ifPresent(values::addAll);
        values.addAll(List.of(AlertService.PAGE_SIZE, (long) page * AlertService.PAGE_SIZE));
        return readAll(Jdbc.strings(
                connection,
                "select ID_ from CH_ALERT where STATE_ = ? and AUDIENCE_ <> ''%s order by %s, ID_ limit ? offset ?"
                        .formatted(
                                departments
                                        .map(codes -> " and AUDIENCE_ in (" + Jdbc.placeholders(codes.size()) + ")")
                                        .orElse(""),
                                state == State.CLEARED ? "CLEARED_AT_ desc" : "CURRENT_PRIORITY_, RAISED_AT_"),
                values.toArray()));
    }

    List<AlertHistory> findByCase(String number) {
        return readAll(Jdbc.strings(
                connection,
                "select distinct ALERT_ from CH_ALERT_STEP where DETAIL_ = ? limit ?",
                number,
                AlertService.PAGE_SIZE));
    }

    /** Returns the open case of this service that any alert with this case subject is linked to. */
    public Optional<String> findOpenCase(String service, String caseSubject) {
        return Jdbc.first(
                connection,
                "select c.NUMBER_" + CASE_STEPS
                        + " join CH_CASE c on c.NUMBER_ = s.DETAIL_ where a.CASE_SUBJECT_ = ? and a.SERVICE_ = ? and c.ENDED_AT_ is null limit 1",
                row -> row.getString(1),
                caseSubject,
                service);
    }

    /**
     * Returns some of the departments' active alerts whose case has ended. It omits those with evidence that is newer
     * than the case, or than a clerk's decision to join it, because the case may have been decided without it.
     */
    List<String> findSettled() {
        record Link(String alert, String caseNumber, boolean automatic, long linkedAt, long evidenceAt) {}
        String sql = "select a.ID_, s.DETAIL_, s.BY_, s.AT_, (select max(e.AT_) from CH_ALERT_STEP e"
                + " where e.ALERT_ = a.ID_ and e.TYPE_ in ('RAISED', 'JOINED'))" + CASE_STEPS
                + " where a.STATE_ in ('RAISED', 'ACKNOWLEDGED') and a.AUDIENCE_ <> ''"
                + " and not exists (select 1 from CH_CASE c where c.NUMBER_ = s.DETAIL_ and c.ENDED_AT_ is null)";
        return Jdbc.query(
                        connection,
                        sql,
                        row -> new Link(
                                row.getString(1),
                                row.getString(2),
                                row.getString(3).isEmpty(),
                                row.getLong(4),
                                row.getLong(5)))
                .stream()
                .filter(link -> EngineTransaction.of(connection)
                        .cases()
                        .findSummary(link.caseNumber())
                        .filter(ended -> link.evidenceAt()
                                <= (link.automatic() ? ended.startedAt().toEpochMilli() : link.linkedAt()))
                        .isPresent())
                .map(Link::alert)
                .distinct()
                .limit(AlertService.PAGE_SIZE)
                .toList();
    }

    private List<AlertHistory> readAll(List<String> ids) {
        return ids.stream().map(this::get).toList();
    }

    List<AlertHistory> findActiveInCityAt(Instant moment) {
        String activeAt = "a.AUDIENCE_ = '' and a.RAISED_AT_ <= ? and (a.CLEARED_AT_ is null or a.CLEARED_AT_ > ?)";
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
    void insert(String id, Audience audience, Breach breach, Instant at) {
        Jdbc.update(
                connection,
                "insert into CH_ALERT (ID_, RULE_, SUBJECT_, PRIORITY_, VALUE_, THRESHOLD_, EVIDENCE_, SERVICE_,"
                        + " CASE_SUBJECT_, RAISED_AT_, AUDIENCE_, STATE_, CURRENT_PRIORITY_) values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                id,
                breach.rule(),
                breach.subject(),
                (long) breach.priority(),
                breach.value(),
                breach.threshold(),
                breach.evidence(),
                breach.service(),
                breach.caseSubject(),
                at,
                audience.department(),
                State.RAISED,
                (long) breach.priority());
    }

    /** @param position the number of existing members */
    void insertMembers(String id, long position, List<String> members, Instant at) {
        for (String member : members) {
            Jdbc.update(
                    connection,
                    "insert into CH_ALERT_MEMBER (ALERT_, ORDINAL_, MEMBER_, AT_) values (?, ?, ?, ?)",
                    id,
                    position++,
                    member,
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
        if (Set.of(AlertEventType.ACKNOWLEDGED, AlertEventType.ESCALATED, AlertEventType.OVERDUE)
                .contains(entry.kind())) {
            AlertHistory history = get(id);
            Jdbc.update(
                    connection,
                    "update CH_ALERT set STATE_ = ?, CURRENT_PRIORITY_ = ? where ID_ = ?",
                    history.isAcknowledged() ? State.ACKNOWLEDGED : State.RAISED,
                    (long) history.priority(),
                    id);
        }
    }

    void markCleared(String id, Instant at) {
        Jdbc.update(connection, "update CH_ALERT set STATE_ = ?, CLEARED_AT_ = ? where ID_ = ?", State.CLEARED, at, id);
    }

    /** Loads matching alerts. An alert raised or cleared between the queries is omitted. */
    private List<AlertHistory> read(long until, String where, Object... values) {
        Map<String, List<String>> members =
                readChildRows("CH_ALERT_MEMBER", row -> row.getString("MEMBER_"), until, where, values);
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
                        new Audience(row.getString("AUDIENCE_")),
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
        return Jdbc.strings(connection, "select distinct s.DETAIL_" + CASE_STEPS + " where " + where, values).stream()
                .flatMap(number -> EngineTransaction.of(connection).cases().findSummary(number).stream())
                .filter(file -> file.endedAt()
                        .filter(end -> end.toEpochMilli() <= until)
                        .isPresent())
                .collect(toMap(CaseEntity::number, file -> file.endedAt().orElseThrow()));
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
