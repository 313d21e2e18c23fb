package org.chancery.engine.casefile;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.chancery.engine.Actor;
import org.chancery.engine.Cases;
import org.chancery.engine.ControlRoom;
import org.chancery.engine.gate.VersionInForce;
import org.chancery.engine.image.SchemaVersions;

/** Accesses {@code CH_CASE}. Every write uses the primary key, so its row image can be derived directly. */
public final class CaseTable {

    private static final int LONGEST_JURISDICTION = 64;

    private final Connection connection;

    /** @param connection the current transaction's connection */
    public CaseTable(Connection connection) {
        this.connection = connection;
    }

    public void insert(CaseFile file) {
        Sql.change(
                connection,
                "insert into CH_CASE (NUMBER_, ROOT_ID_, SERVICE_, DEFINITION_ID_, TITLE_, APPLICANT_, ORG_, STATUS_, STARTED_AT_,"
                        + " ENDED_AT_, PROMISED_AT_, STATUTORY_AT_, IDEMPOTENCY_KEY_, FILED_CONTENT_)"
                        + " values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                file.number(),
                file.rootId(),
                file.service(),
                file.definitionId(),
                file.title(),
                file.applicant(),
                file.org(),
                file.status(),
                file.startedAt(),
                file.endedAt(),
                file.promisedAt(),
                file.statutoryAt(),
                file.idempotencyKey(),
                file.filedContent());
    }

    public void root(String number, String rootId) {
        Sql.change(connection, "update CH_CASE set ROOT_ID_ = ? where NUMBER_ = ?", rootId, number);
    }

    /** Stores the jurisdiction of a case, unless the code is empty. */
    public void jurisdiction(String number, String code) {
        if (!code.isEmpty() ) {
            String kept = code.substring(0, Math.min(code.length(), LONGEST_JURISDICTION));
            Sql.change(connection, "update CH_CASE set JURISDICTION_ = ? where NUMBER_ = ?", kept, number);
        }
    }

    /** Returns the jurisdiction of a case; empty if its service has none. */
    public Optional<String> jurisdiction(String number) {
        return Sql.ask(
                        connection,
                        "select JURISDICTION_ from CH_CASE where NUMBER_ = ? and JURISDICTION_ is not null",
                        row -> row.getString(1),
                        number)
                .stream()
                .findFirst();
    }

    public void title(String number, String title) {
        Sql.change(connection, "update CH_CASE set TITLE_ = ? where NUMBER_ = ?", title, number);
    }

    public void status(String number, Cases.Status status) {
        Sql.change(connection, "update CH_CASE set STATUS_ = ? where NUMBER_ = ?", status, number);
    }

    public void deadlines(String number, Instant promised, Instant statutory) {
        Sql.change(
                connection,
                "update CH_CASE set PROMISED_AT_ = ?, STATUTORY_AT_ = ? where NUMBER_ = ?",
                promised,
                statutory,
                number);
    }

    public void ended(String number, Cases.Status status, Instant at) {
        Sql.change(connection, "update CH_CASE set STATUS_ = ?, ENDED_AT_ = ? where NUMBER_ = ?", status, at, number);
    }

    public Optional<CaseFile> byNumber(String number) {
        return one("NUMBER_ = ?", number);
    }

    public Optional<CaseFile> byRoot(String rootId) {
        return one("ROOT_ID_ = ?", rootId);
    }

    public Optional<CaseFile> byIdempotencyKey(String hash) {
        return one("IDEMPOTENCY_KEY_ = ?", hash);
    }

    public List<CaseFile> byRoots(Collection<String> rootIds) {
        return rootIds.isEmpty()
                ? List.of()
                : Sql.ask(
                        connection,
                        "select * from CH_CASE where ROOT_ID_ in (" + marks(rootIds.size()) + ")",
                        CaseTable::read,
                        rootIds.toArray());
    }

    /**
     * Returns, newest first, the user's own cases, cases within the scopes in which one of their groups has or had a
     * task and, for a city operator, the city's cases.
     *
     * @param query part of the number or title, case-insensitive; empty for all
     */
    public List<CaseFile> visibleTo(Actor actor, List<Seat> seats, String query, int offset, int limit) {
        List<Object> values = new ArrayList<>(List.of(actor.personId()));
        StringBuilder worked = new StringBuilder();
        if (actor.is(Actor.Role.CITY_OPERATOR)) {
            worked.append(" or c.APPLICANT_ = ?");
            values.add(ControlRoom.TWIN.personId());
        }
        for (Seat seat : seats) {
            if (!seat.groups().isEmpty()) {
                worked.append(" or " + seat.covers("c", values)
                        + " and exists (select 1 from ACT_HI_IDENTITYLINK l where l.ROOT_PROC_INST_ID_ = c.ROOT_ID_"
                        + " and l.TYPE_ = 'candidate' and l.GROUP_ID_ in ("
                        + marks(seat.groups().size()) + "))");
                values.addAll(seat.groups());
            }
        }
        return page("(c.APPLICANT_ = ?" + worked + ")", values, query, offset, limit);
    }

    /** Returns all cases of an applicant, in no particular order. */
    public List<CaseFile> ofApplicant(String applicant) {
        return Sql.ask(connection, "select * from CH_CASE where APPLICANT_ = ?", CaseTable::read, applicant);
    }

    /** Returns the number of the applicant's oldest case with a personal field about them, a document or a comment. */
    public Optional<String> firstAbout(String applicant) {
        return one(
                        "APPLICANT_ = ? and (exists (select 1 from CH_FIELD where CASE_NUMBER_ = NUMBER_"
                                + " and PERSON_ID_ = APPLICANT_)"
                                + " or exists (select 1 from CH_DOCUMENT where CASE_NUMBER_ = NUMBER_)"
                                + " or exists (select 1 from CH_COMMENT where CASE_NUMBER_ = NUMBER_))"
                                + " order by STARTED_AT_, NUMBER_",
                        applicant)
                .map(CaseFile::number);
    }

    /** Returns a page of all cases, newest first; see {@link #visibleTo}. */
    public List<CaseFile> all(String query, int offset, int limit) {
        return page("1 = 1", new ArrayList<>(), query, offset, limit);
    }

    /** Returns whether one of the groups has or had a task in the case. */
    public boolean worked(String rootId, Collection<String> groups) {
        if (groups.isEmpty()) {
            return false;
        }
        List<Object> values = new ArrayList<>(List.of(rootId));
        values.addAll(groups);
        return !Sql.ask(
                        connection,
                        "select l.ID_ from ACT_HI_IDENTITYLINK l where l.ROOT_PROC_INST_ID_ = ?"
                                + " and l.TYPE_ = 'candidate' and l.GROUP_ID_ in (" + marks(groups.size()) + ")",
                        row -> row.getString(1),
                        values.toArray())
                .isEmpty();
    }

    /** Returns whether the case is a rating follow-up and the user is among those who were rated. */
    public boolean recuses(CaseFile file, Actor actor) {
        return new Recusal(connection).bars(file, actor.personId(), actor.groups());
    }

    private List<CaseFile> page(String condition, List<Object> values, String query, int offset, int limit) {
        String filter = "";
        if (!query.isBlank()) {
            filter = " and (lower(c.NUMBER_) like ? escape '!' or lower(c.TITLE_) like ? escape '!')";
            String pattern = "%" + query.strip().toLowerCase(Locale.ROOT).replaceAll("([!%_])", "!$1") + "%";
            values.addAll(List.of(pattern, pattern));
        }
        values.addAll(List.of(Math.max(offset, 0), Math.clamp(limit, 0, Cases.MOST)));
        return Sql.ask(
                connection,
                "select c.* from CH_CASE c where " + condition + filter
                        + " order by c.STARTED_AT_ desc, c.NUMBER_ desc offset ? rows fetch next ? rows only",
                CaseTable::read,
                values.toArray());
    }

    private Optional<CaseFile> one(String condition, String value) {
        return Sql.ask(connection, "select * from CH_CASE where " + condition, CaseTable::read, value).stream()
                .findFirst();
    }

    private static String marks(int count) {
        return String.join(", ", Collections.nCopies(count, "?"));
    }

    private static CaseFile read(ResultSet row) throws SQLException {
        return new CaseFile(
                row.getString("NUMBER_"),
                row.getString("ROOT_ID_"),
                row.getString("SERVICE_"),
                row.getString("DEFINITION_ID_"),
                row.getString("TITLE_"),
                row.getString("APPLICANT_"),
                row.getString("ORG_"),
                Cases.Status.valueOf(row.getString("STATUS_")),
                Instant.ofEpochMilli(row.getLong("STARTED_AT_")),
                Sql.instant(row, "ENDED_AT_"),
                Sql.instant(row, "PROMISED_AT_"),
                Sql.instant(row, "STATUTORY_AT_"),
                row.getString("IDEMPOTENCY_KEY_"),
                row.getString("FILED_CONTENT_"));
    }
}
