package org.chancery.engine.notice;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.Cases.Status;
import org.chancery.engine.Notices.Kind;
import org.chancery.engine.Notices.Notice;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.Sql;
import org.chancery.engine.gate.VersionInForce;

/** Accesses {@code CH_NOTICE}. Callers must lock the case before adding a notification, so that numbers are unique. */
record NoticeTable(Connection connection) {

    private static final String SHOWN =
            "select n.*, c.DEFINITION_ID_ from CH_NOTICE n" + " join CH_CASE c on c.NUMBER_ = n.CASE_NUMBER_ where ";

    /** The case state that a notification reported. Number 0 is the implicit initial state. */
    record Told(
            int number,
            Kind kind,
            Status status,
            Optional<Instant> promised,
            Optional<Instant> statutory,
            Optional<Instant> paused) {

        static final Told NOTHING =
                new Told(0, Kind.RECEIVED, Status.OPEN, Optional.empty(), Optional.empty(), Optional.empty());

        Told next(Kind news, CaseFile file, Optional<Instant> pausedSince) {
            return new Told(number + 1, news, file.status(), file.promisedAt(), file.statutoryAt(), pausedSince);
        }

        boolean hasDatesOf(CaseFile file) {
            return promised.equals(file.promisedAt()) && statutory.equals(file.statutoryAt());
        }
    }

    Told last(String caseNumber) {
        return Sql.ask(
                        connection,
                        "select * from CH_NOTICE where CASE_NUMBER_ = ? order by NUMBER_ desc fetch first 1 rows only",
                        row -> new Told(
                                row.getInt("NUMBER_"),
                                Kind.valueOf(row.getString("KIND_")),
                                Status.valueOf(row.getString("STATUS_")),
                                Sql.instant(row, "PROMISED_AT_"),
                                Sql.instant(row, "STATUTORY_AT_"),
                                Sql.instant(row, "PAUSED_AT_")),
                        caseNumber)
                .stream()
                .findFirst()
                .orElse(Told.NOTHING);
    }

    /** Locks the case row and returns when its legal clock was paused, if it is paused. */
    Optional<Instant> hold(String caseNumber) {
        return Sql.ask(
                        connection,
                        "select PAUSED_AT_ from CH_CASE where NUMBER_ = ? for update",
                        row -> Sql.instant(row, "PAUSED_AT_"),
                        caseNumber)
                .getFirst();
    }

    /** Adds a case's next notification and enqueues it for each channel for which the applicant has an address. */
    void add(CaseFile file, Told told, Instant at, Optional<Instant> due) {
        if (told.number() > 1) {
            Sql.change(
                    connection,
                    "update CH_NOTICE set WATCH_AT_ = ? where CASE_NUMBER_ = ? and NUMBER_ = ?",
                    Optional.empty(),
                    file.number(),
                    told.number() - 1);
        }
        Sql.change(
                connection,
                "insert into CH_NOTICE (CASE_NUMBER_, NUMBER_, APPLICANT_, KIND_, STATUS_, AT_, PROMISED_AT_,"
                        + " STATUTORY_AT_, PAUSED_AT_, DUE_AT_, WATCH_AT_) values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                file.number(),
                told.number(),
                file.applicant(),
                told.kind(),
                told.status(),
                at,
                told.promised(),
                told.statutory(),
                told.paused(),
                due,
                due.filter(date -> told.status() != Status.SUPPLEMENT_ASKED)); // only the office's own deadlines are monitored
        for (String channel : new ContactTable(connection).channels(file.applicant())) {
            new Outbox(connection).put(file.number(), told.number(), channel, at);
        }
    }

    /**
     * Returns the cases whose latest announced date has passed. The lower bound makes the index scan skip unmonitored
     * rows.
     */
    List<String> overdue(Instant now, int most) {
        return Sql.ask(
                connection,
                "select CASE_NUMBER_ from CH_NOTICE where WATCH_AT_ > 0 and WATCH_AT_ < ?"
                        + " order by WATCH_AT_ fetch first ? rows only",
                row -> row.getString(1),
                now,
                most);
    }

    boolean isOverdue(String caseNumber, int number, Instant now) {
        return Sql.ask(
                        connection,
                        "select WATCH_AT_ from CH_NOTICE where CASE_NUMBER_ = ? and NUMBER_ = ?",
                        row -> Sql.instant(row, "WATCH_AT_"),
                        caseNumber,
                        number)
                .getFirst()
                .filter(now::isAfter)
                .isPresent();
    }

    List<Notice> of(String applicant, int limit) {
        return Sql.ask(
                connection,
                SHOWN + "n.APPLICANT_ = ? order by n.AT_ desc, n.CASE_NUMBER_ desc, n.NUMBER_ desc"
                        + " fetch first ? rows only",
                this::read,
                applicant,
                limit);
    }

    Notice one(String caseNumber, int number) {
        return Sql.ask(connection, SHOWN + "n.CASE_NUMBER_ = ? and n.NUMBER_ = ?", this::read, caseNumber, number)
                .getFirst();
    }

    List<Notice> unread(String applicant) {
        return Sql.ask(connection, SHOWN + "n.APPLICANT_ = ? and n.READ_AT_ is null", this::read, applicant);
    }

    int countUnread(String applicant) {
        return Sql.ask(
                        connection,
                        "select count(*) from CH_NOTICE where APPLICANT_ = ? and READ_AT_ is null",
                        row -> row.getInt(1),
                        applicant)
                .getFirst();
    }

    void markRead(Notice notice, Instant at) {
        Sql.change(
                connection,
                "update CH_NOTICE set READ_AT_ = ? where CASE_NUMBER_ = ? and NUMBER_ = ?",
                at,
                notice.caseNumber(),
                notice.number());
    }

    private Notice read(ResultSet row) throws SQLException {
        String caseNumber = row.getString("CASE_NUMBER_");
        int number = row.getInt("NUMBER_");
        return new Notice(
                caseNumber,
                number,
                row.getString("DEFINITION_ID_"),
                Kind.valueOf(row.getString("KIND_")),
                Status.valueOf(row.getString("STATUS_")),
                Instant.ofEpochMilli(row.getLong("AT_")),
                Sql.instant(row, "DUE_AT_"),
                Sql.instant(row, "READ_AT_").isPresent(),
                new Outbox(connection).deliveries(caseNumber, number));
    }
}
