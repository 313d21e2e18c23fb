package org.chancery.engine.notification;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.cases.CaseService.Status;
import org.chancery.engine.api.cases.NextAction;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.api.notification.NotificationService.CaseNotification;
import org.chancery.engine.api.notification.NotificationService.Kind;
import org.chancery.engine.gate.ActiveSchemaVersion;
import org.chancery.engine.persistence.CaseArchive;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.rowimage.SchemaVersions;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.OwnedRows;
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
            Optional<Instant> paused,
            boolean askedForAction) {

        static final NotifiedState INITIAL = new NotifiedState(
                0, Kind.RECEIVED, Status.OPEN, Optional.empty(), Optional.empty(), Optional.empty(), false);

        boolean hasDatesOf(CaseEntity file) {
            return promised.equals(file.promisedAt()) && statutory.equals(file.statutoryAt());
        }
    }

    /** @param stopped whether a decision has stopped the legal clock */
    record ClockState(Optional<Instant> pausedSince, boolean stopped) {}

    /** A next action that a notification has announced. */
    record ToldAction(String recipient, NextAction action) {

        boolean matches(String person, NextAction open) {
            return recipient.equals(person)
                    && action.id().equals(open.id())
                    && action.due().equals(open.due());
        }
    }

    /** The JSON in {@code ACTION_}. Its due date is in epoch milliseconds, and null if there is none. */
    record StoredAction(
            String id,
            NextAction.Kind kind,
            String definitionId,
            String element,
            String name,
            Long due,
            NextAction.Consequence ifMissed) {

        static StoredAction of(NextAction action) {
            return new StoredAction(
                    action.id(),
                    action.kind(),
                    action.definitionId(),
                    action.element(),
                    action.name(),
                    action.due().map(Instant::toEpochMilli).orElse(null),
                    action.ifMissed());
        }

        NextAction toAction() {
            Optional<Instant> date = Optional.ofNullable(due).map(Instant::ofEpochMilli);
            return new NextAction(id, kind, definitionId, element, name, date, ifMissed);
        }
    }

    /** Ignores notices, which report no state, and the parties' notifications. */
    NotifiedState findLatest(String caseNumber) {
        return Jdbc.first(
                        connection,
                        "select * from CH_NOTIFICATION where CASE_NUMBER_ = ? and TEXT_EN_ is null"
                                + " and KIND_ not in ('DOCUMENT_DELAYED', 'DOCUMENT_READY')"
                                + " and APPLICANT_ = (select c.APPLICANT_ from CH_CASE c where c.NUMBER_ = CASE_NUMBER_)"
                                + " order by NUMBER_ desc fetch first 1 rows only",
                        row -> new NotifiedState(
                                row.getInt("NUMBER_"),
                                Kind.valueOf(row.getString("KIND_")),
                                Status.valueOf(row.getString("STATUS_")),
                                Jdbc.instant(row, "PROMISED_AT_"),
                                Jdbc.instant(row, "STATUTORY_AT_"),
                                Jdbc.instant(row, "PAUSED_AT_"),
                                row.getString("ACTION_") != null),
                        caseNumber)
                .orElse(NotifiedState.INITIAL);
    }

    void lockCase(String caseNumber) {
        new CaseRepository(connection).lock(caseNumber);
    }

    ClockState findClock(String caseNumber) {
        return Jdbc.query(
                        connection,
                        "select PAUSED_AT_, CLOCK_STOPPED_AT_ from CH_CASE where NUMBER_ = ?",
                        row -> new ClockState(
                                Jdbc.instant(row, "PAUSED_AT_"),
                                Jdbc.instant(row, "CLOCK_STOPPED_AT_").isPresent()),
                        caseNumber)
                .getFirst();
    }

    /**
     * Adds a case's next notification, and enqueues it for each channel for which the recipient has an address.
     *
     * @param watched the office's deadline. For the applicant, it replaces the one that was monitored before.
     * @return its number
     */
    int add(
            CaseEntity file,
            String recipient,
            Kind kind,
            Optional<Instant> pausedSince,
            Instant at,
            Optional<Instant> due,
            Optional<Instant> watched) {
        int number = nextNumber(file);
        if (number > 1 && recipient.equals(file.applicant())) {
            Jdbc.update(
                    connection,
                    "update CH_NOTIFICATION set WATCH_AT_ = ? where CASE_NUMBER_ = ? and WATCH_AT_ is not null",
                    Optional.empty(),
                    file.number());
        }
        Jdbc.update(
                connection,
                "insert into CH_NOTIFICATION (CASE_NUMBER_, NUMBER_, APPLICANT_, KIND_, STATUS_, AT_, PROMISED_AT_,"
                        + " STATUTORY_AT_, PAUSED_AT_, DUE_AT_, WATCH_AT_) values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                file.number(),
                number,
                recipient,
                kind,
                file.status(),
                at,
                file.promisedAt(),
                file.statutoryAt(),
                pausedSince,
                due,
                watched);
        enqueue(file, recipient, number, at);
        return number;
    }

    /** Does nothing until every node is upgraded. The notification then only says that something is needed. */
    void setAction(String caseNumber, int number, NextAction action, Optional<Instant> remindAt) {
        if (ActiveSchemaVersion.of(connection, NotificationsModule.ID) > SchemaVersions.FIRST) {
            Jdbc.update(
                    connection,
                    "update CH_NOTIFICATION set ACTION_ = ?, REMIND_AT_ = ? where CASE_NUMBER_ = ? and NUMBER_ = ?",
                    JsonCodec.write(StoredAction.of(action)),
                    remindAt,
                    caseNumber,
                    number);
        }
    }

    List<ToldAction> findToldActions(String caseNumber) {
        return queryActions("ACTION_ is not null", caseNumber);
    }

    /** Returns the actions whose reminder is due, and ends their monitoring. */
    List<ToldAction> takeDueReminders(String caseNumber, Instant now) {
        List<ToldAction> due = queryActions("REMIND_AT_ <= ?", caseNumber, now);
        Jdbc.update(
                connection,
                "update CH_NOTIFICATION set REMIND_AT_ = ? where CASE_NUMBER_ = ? and REMIND_AT_ <= ?",
                Optional.empty(),
                caseNumber,
                now);
        return due;
    }

    private List<ToldAction> queryActions(String condition, Object... values) {
        return Jdbc.query(
                connection,
                "select APPLICANT_, ACTION_ from CH_NOTIFICATION where CASE_NUMBER_ = ? and " + condition,
                row -> new ToldAction(row.getString(1), parseAction(row.getString(2))),
                values);
    }

    private static NextAction parseAction(String json) {
        return JsonCodec.read(json, StoredAction.class).toAction();
    }

    List<String> findCasesToRemind(Instant now, int limit) {
        return Jdbc.strings(
                connection,
                "select CASE_NUMBER_ from CH_NOTIFICATION where REMIND_AT_ > 0 and REMIND_AT_ <= ?"
                        + OwnedRows.andCase(connection, "CASE_NUMBER_")
                        + " order by REMIND_AT_ fetch first ? rows only",
                now,
                limit);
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

    String findRecipient(String caseNumber, int number) {
        String sql = "select APPLICANT_ from CH_NOTIFICATION where CASE_NUMBER_ = ? and NUMBER_ = ?";
        // An inherited outbox may name a notification that does not exist.
        return Jdbc.strings(connection, sql, caseNumber, number).stream()
                .findFirst()
                .orElse("");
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
        ContactRepository contacts = new ContactRepository(connection);
        for (String channel : contacts.channels(contacts.findAddressee(file, recipient))) {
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
                        + OwnedRows.andCase(connection, "CASE_NUMBER_") + " order by WATCH_AT_ fetch first ? rows only",
                now,
                limit);
    }

    boolean isOverdue(String caseNumber, Instant now) {
        String sql = "select count(*) from CH_NOTIFICATION where CASE_NUMBER_ = ? and WATCH_AT_ < ?";
        return Jdbc.number(connection, sql, caseNumber, now) > 0;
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
                english == null ? Map.of() : Map.of("en", english, "zh-CN", row.getString("TEXT_ZH_")),
                Optional.ofNullable(row.getString("ACTION_")).map(NotificationRepository::parseAction));
    }
}
