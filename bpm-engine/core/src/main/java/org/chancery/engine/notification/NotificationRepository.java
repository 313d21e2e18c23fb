package org.chancery.engine.notification;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.cases.CaseService.Status;
import org.chancery.engine.api.notification.NotificationService.CaseNotification;
import org.chancery.engine.api.notification.NotificationService.Kind;
import org.chancery.engine.persistence.CaseArchive;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.sql.Jdbc;

/** Accesses {@code CH_NOTIFICATION}. Callers must lock the case before adding a notification, so that numbers are unique. */
record NotificationRepository(Connection connection) {

    private static final String SELECT = "select n.*, c.DEFINITION_ID_ from CH_NOTIFICATION n"
            + " join CH_CASE c on c.NUMBER_ = n.CASE_NUMBER_ where ";

    /** The case state that a notification reported. Number 0 is the implicit initial state. */
    record NotifiedState(
            int number,
            Kind kind,
            Status status,
            Optional<Instant> promised,
            Optional<Instant> statutory,
            Optional<Instant> paused) {

        static final NotifiedState INITIAL =
                new NotifiedState(0, Kind.RECEIVED, Status.OPEN, Optional.empty(), Optional.empty(), Optional.empty());

        NotifiedState next(Kind nextKind, CaseEntity file, Optional<Instant> pausedSince) {
            return new NotifiedState(
                    number + 1, nextKind, file.status(), file.promisedAt(), file.statutoryAt(), pausedSince);
        }

        boolean hasDatesOf(CaseEntity file) {
            return promised.equals(file.promisedAt()) && statutory.equals(file.statutoryAt());
        }
    }

    /** Ignores notices, which report no state, and the parties' notifications. */
    NotifiedState findLatest(String caseNumber) {
        return Jdbc.first(
                        connection,
                        "select * from CH_NOTIFICATION where CASE_NUMBER_ = ? and TEXT_EN_ is null"
                                + " and APPLICANT_ = (select c.APPLICANT_ from CH_CASE c where c.NUMBER_ = CASE_NUMBER_)"
                                + " order by NUMBER_ desc fetch first 1 rows only",
                        row -> new NotifiedState(
                                row.getInt("NUMBER_"),
                                Kind.valueOf(row.getString("KIND_")),
                                Status.valueOf(row.getString("STATUS_")),
                                Jdbc.instant(row, "PROMISED_AT_"),
                                Jdbc.instant(row, "STATUTORY_AT_"),
                                Jdbc.instant(row, "PAUSED_AT_")),
                        caseNumber)
                .orElse(NotifiedState.INITIAL);
    }

    /** Locks the case row and returns when its legal clock was paused, if it is paused. */
    Optional<Instant> lockCase(String caseNumber) {
        new CaseRepository(connection).lock(caseNumber);
        return Jdbc.query(
                        connection,
                        "select PAUSED_AT_ from CH_CASE where NUMBER_ = ?",
                        row -> Jdbc.instant(row, "PAUSED_AT_"),
                        caseNumber)
                .getFirst();
    }

    /** Adds a case's next notification and enqueues it for each channel for which the applicant has an address. */
    void add(CaseEntity file, NotifiedState state, Instant at, Optional<Instant> due) {
        if (state.number() > 1) {
            Jdbc.update(
                    connection,
                    "update CH_NOTIFICATION set WATCH_AT_ = ? where CASE_NUMBER_ = ? and NUMBER_ = ?",
                    Optional.empty(),
                    file.number(),
                    state.number() - 1);
        }
        int number = nextNumber(file);
        Jdbc.update(
                connection,
                "insert into CH_NOTIFICATION (CASE_NUMBER_, NUMBER_, APPLICANT_, KIND_, STATUS_, AT_, PROMISED_AT_,"
                        + " STATUTORY_AT_, PAUSED_AT_, DUE_AT_, WATCH_AT_) values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                file.number(),
                number,
                file.applicant(),
                state.kind(),
                state.status(),
                at,
                state.promised(),
                state.statutory(),
                state.paused(),
                due,
                due.filter(date ->
                        state.status() != Status.SUPPLEMENT_ASKED)); // only the office's own deadlines are monitored
        enqueue(file, file.applicant(), number, at);
    }

    /** Adds and enqueues a notice. The deadline of the previous notification stays monitored. */
    void addNotice(CaseEntity file, Map<String, String> texts, Instant at) {
        int number = nextNumber(file);
        Jdbc.update(
                connection,
                "insert into CH_NOTIFICATION (CASE_NUMBER_, NUMBER_, APPLICANT_, KIND_, STATUS_, AT_, TEXT_ZH_,"
                        + " TEXT_EN_) values (?, ?, ?, ?, ?, ?, ?, ?)",
                file.number(),
                number,
                file.applicant(),
                Kind.NOTICE,
                file.status(),
                at,
                texts.get("zh-CN"),
                texts.get("en"));
        enqueue(file, file.applicant(), number, at);
    }

    void addForParty(CaseEntity file, String personId, Kind kind, Instant at, Optional<Instant> due) {
        int number = nextNumber(file);
        Jdbc.update(
                connection,
                "insert into CH_NOTIFICATION (CASE_NUMBER_, NUMBER_, APPLICANT_, KIND_, STATUS_, AT_, DUE_AT_)"
                        + " values (?, ?, ?, ?, ?, ?, ?)",
                file.number(),
                number,
                personId,
                kind,
                file.status(),
                at,
                due);
        enqueue(file, personId, number, at);
    }

    String findRecipient(String caseNumber, int number) {
        String sql = "select APPLICANT_ from CH_NOTIFICATION where CASE_NUMBER_ = ? and NUMBER_ = ?";
        return Jdbc.strings(connection, sql, caseNumber, number).getFirst();
    }

    int nextNumber(CaseEntity file) {
        return Jdbc.query(
                        connection,
                        "select count(*) + 1 from CH_NOTIFICATION where CASE_NUMBER_ = ?",
                        row -> row.getInt(1),
                        file.number())
                .getFirst();
    }

    private void enqueue(CaseEntity file, String recipient, int number, Instant at) {
        for (String channel : new ContactRepository(connection).channels(recipient)) {
            new NotificationOutboxRepository(connection).enqueue(file.number(), number, channel, at);
        }
    }

    /**
     * Returns the cases whose latest announced date has passed. The lower bound makes the index scan skip unmonitored
     * rows.
     */
    List<String> findOverdueCases(Instant now, int limit) {
        return Jdbc.strings(
                connection,
                "select CASE_NUMBER_ from CH_NOTIFICATION where WATCH_AT_ > 0 and WATCH_AT_ < ?"
                        + " order by WATCH_AT_ fetch first ? rows only",
                now,
                limit);
    }

    boolean isOverdue(String caseNumber, int number, Instant now) {
        return Jdbc.query(
                        connection,
                        "select WATCH_AT_ from CH_NOTIFICATION where CASE_NUMBER_ = ? and NUMBER_ = ?",
                        row -> Jdbc.instant(row, "WATCH_AT_"),
                        caseNumber,
                        number)
                .getFirst()
                .filter(now::isAfter)
                .isPresent();
    }

    List<CaseNotification> findByApplicant(String applicant, Instant since, int limit) {
        return queryAllCases(
                "n.APPLICANT_ = ? and n.AT_ >= ? order by n.AT_ desc, n.CASE_NUMBER_ desc, n.NUMBER_ desc limit ?",
                applicant,
                since,
                limit);
    }

    CaseNotification get(String caseNumber, int number) {
        return Jdbc.query(connection, SELECT + "n.CASE_NUMBER_ = ? and n.NUMBER_ = ?", this::mapRow, caseNumber, number)
                .getFirst();
    }

    List<CaseNotification> findUnread(String applicant, Instant since) {
        return queryAllCases(
                "n.APPLICANT_ = ? and n.AT_ >= ? and n.READ_AT_ is null order by n.CASE_NUMBER_", applicant, since);
    }

    private List<CaseNotification> queryAllCases(String condition, Object... values) {
        return CaseArchive.of(connection)
                .query(projection -> Jdbc.query(
                        projection, SELECT + condition, new NotificationRepository(projection)::mapRow, values));
    }

    int countUnread(String applicant, Instant since) {
        return CaseArchive.of(connection)
                .query(projection -> Jdbc.query(
                        projection,
                        "select count(*) from CH_NOTIFICATION where APPLICANT_ = ? and AT_ >= ? and READ_AT_ is null",
                        row -> row.getInt(1),
                        applicant,
                        since))
                .getFirst();
    }

    void markRead(CaseNotification notification, Instant at) {
        lockCase(notification.caseNumber());
        Jdbc.update(
                connection,
                "update CH_NOTIFICATION set READ_AT_ = ? where CASE_NUMBER_ = ? and NUMBER_ = ?",
                at,
                notification.caseNumber(),
                notification.number());
    }

    private CaseNotification mapRow(ResultSet row) throws SQLException {
        String caseNumber = row.getString("CASE_NUMBER_");
        int number = row.getInt("NUMBER_");
        String english = row.getString("TEXT_EN_");
        return new CaseNotification(
                caseNumber,
                number,
                row.getString("DEFINITION_ID_"),
                Kind.valueOf(row.getString("KIND_")),
                Status.valueOf(row.getString("STATUS_")),
                Instant.ofEpochMilli(row.getLong("AT_")),
                Jdbc.instant(row, "DUE_AT_"),
                Jdbc.instant(row, "READ_AT_").isPresent(),
                new NotificationOutboxRepository(connection).deliveries(caseNumber, number),
                english == null ? Map.of() : Map.of("en", english, "zh-CN", row.getString("TEXT_ZH_")));
    }
}
