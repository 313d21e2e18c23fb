package org.chancery.engine.persistence;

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
import org.chancery.engine.CaseService;

/**
 * Accesses {@code CH_CASE}. Every write uses the primary key, so its row image can be derived directly.
 *
 * @param connection the current transaction's connection
 */
public record CaseRepository(Connection connection) {

    private static final int MAX_SCANNED_AT_ONCE = 5_000;

    private static final int MAX_JURISDICTION_LENGTH = 64;
    private static final String JOINED_BY = "NUMBER_ in (select CASE_NUMBER_ from CH_PARTY where PERSON_ID_ = ?)";

    public void insert(CaseEntity caseEntity) {
        Jdbc.update(
                connection,
                "insert into CH_CASE (NUMBER_, ROOT_ID_, SERVICE_, DEFINITION_ID_, TITLE_, APPLICANT_, ORG_, STATUS_, STARTED_AT_,"
                        + " ENDED_AT_, PROMISED_AT_, STATUTORY_AT_, IDEMPOTENCY_KEY_, SUBMITTED_CONTENT_)"
                        + " values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                caseEntity.number(),
                caseEntity.rootId(),
                caseEntity.service(),
                caseEntity.definitionId(),
                caseEntity.title(),
                caseEntity.applicant(),
                caseEntity.org(),
                caseEntity.status(),
                caseEntity.startedAt(),
                caseEntity.endedAt(),
                caseEntity.promisedAt(),
                caseEntity.statutoryAt(),
                caseEntity.idempotencyKey(),
                caseEntity.contentHash());
    }

    public void updateRootId(String number, String rootId) {
        Jdbc.update(connection, "update CH_CASE set ROOT_ID_ = ? where NUMBER_ = ?", rootId, number);
    }

    /** Stores the jurisdiction of a case, unless the code is empty. */
    public void updateJurisdiction(String number, String code) {
        if (!code.isEmpty()) {
            String truncated = code.substring(0, Math.min(code.length(), MAX_JURISDICTION_LENGTH));
            Jdbc.update(connection, "update CH_CASE set JURISDICTION_ = ? where NUMBER_ = ?", truncated, number);
        }
    }

    /** Returns the jurisdiction of a case; empty if its service has none. */
    public Optional<String> findJurisdiction(String number) {
        return Jdbc.query(
                        connection,
                        "select JURISDICTION_ from CH_CASE where NUMBER_ = ? and JURISDICTION_ is not null",
                        row -> row.getString(1),
                        number)
                .stream()
                .findFirst();
    }

    public void updateFiler(String number, String personId) {
        Jdbc.update(connection, "update CH_CASE set FILED_BY_ = ? where NUMBER_ = ?", personId, number);
    }

    /** Returns the person id of the clerk who submitted the case on the applicant's behalf, if one did. */
    public Optional<String> findFiler(String number) {
        String sql = "select FILED_BY_ from CH_CASE where NUMBER_ = ? and FILED_BY_ is not null";
        return Jdbc.first(connection, sql, row -> row.getString(1), number);
    }

    public void updateTitle(String number, String title) {
        Jdbc.update(connection, "update CH_CASE set TITLE_ = ? where NUMBER_ = ?", title, number);
    }

    public void updateStatus(String number, CaseService.Status status) {
        Jdbc.update(connection, "update CH_CASE set STATUS_ = ? where NUMBER_ = ?", status, number);
    }

    public void updateDeadlines(String number, Instant promised, Instant statutory) {
        Jdbc.update(
                connection,
                "update CH_CASE set PROMISED_AT_ = ?, STATUTORY_AT_ = ? where NUMBER_ = ?",
                promised,
                statutory,
                number);
    }

    public void markEnded(String number, CaseService.Status status, Instant at) {
        Jdbc.update(connection, "update CH_CASE set STATUS_ = ?, ENDED_AT_ = ? where NUMBER_ = ?", status, at, number);
    }

    /** Locks the case's row until the transaction ends. */
    public void lock(String number) {
        Jdbc.strings(connection, "select NUMBER_ from CH_CASE where NUMBER_ = ? for update", number);
    }

    public Optional<CaseEntity> findByNumber(String number) {
        return findOne("NUMBER_ = ?", number);
    }

    public Optional<CaseEntity> findByRoot(String rootId) {
        return findOne("ROOT_ID_ = ?", rootId);
    }

    public Optional<CaseEntity> findByIdempotencyKey(String hash) {
        return findOne("IDEMPOTENCY_KEY_ = ?", hash);
    }

    public List<CaseEntity> findByRoots(Collection<String> rootIds) {
        return rootIds.isEmpty()
                ? List.of()
                : Jdbc.query(
                        connection,
                        "select * from CH_CASE where ROOT_ID_ in (" + placeholders(rootIds.size()) + ")",
                        CaseRepository::mapRow,
                        rootIds.toArray());
    }

    /**
     * Returns, newest first, the user's own cases, cases within the scopes in which one of their groups has or had a
     * task and, for a city operator, the city's cases.
     *
     * @param query part of the number or title, case-insensitive; empty for all
     */
    public List<CaseEntity> findVisibleTo(Actor actor, List<WorkScope> scopes, String query, int offset, int limit) {
        List<Object> values = new ArrayList<>(List.of(actor.personId()));
        StringBuilder conditions = new StringBuilder();
        // Without this rare condition, a citizen's query uses the index of applicants.
        if (Jdbc.exists(connection, "select 1 from CH_PARTY where PERSON_ID_ = ?", actor.personId())) {
            conditions.append(" or c." + JOINED_BY);
            values.add(actor.personId());
        }
        if (actor.hasRole(Actor.Role.CITY_OPERATOR)) {
            conditions.append(" or c.APPLICANT_ = ?");
            values.add(Actor.TWIN.personId());
        }
        for (WorkScope scope : scopes) {
            if (!scope.groups().isEmpty()) {
                conditions.append(" or " + CaseHistoryService.handledWithin(scope, values));
            }
        }
        // Vetoes are not SQL, so the offset counts the cases that remain after them.
        int skipped = Math.max(offset, 0);
        int wanted = Math.clamp(limit, 0, CaseService.MAX_RESULTS);
        int size = (int) Math.min((long) skipped + wanted, MAX_SCANNED_AT_ONCE);
        List<CaseEntity> found = new ArrayList<>();
        int visible = 0;
        for (int from = 0; found.size() < wanted; from += size) {
            List<CaseEntity> page =
                    page("(c.APPLICANT_ = ?" + conditions + ")", new ArrayList<>(values), query, from, size);
            for (CaseEntity candidate : page) {
                boolean allowed = candidate.applicant().equals(actor.personId())
                        || findAccessVeto(candidate, actor).isEmpty();
                if (allowed && ++visible > skipped && found.size() < wanted) {
                    found.add(candidate);
                }
            }
            if (page.size() < size) {
                break;
            }
        }
        return found;
    }

    /** Returns all cases of an applicant, in no particular order. */
    public List<CaseEntity> findByApplicant(String applicant) {
        return Jdbc.query(connection, "select * from CH_CASE where APPLICANT_ = ?", CaseRepository::mapRow, applicant);
    }

    /** Returns all cases that a person has joined as a party, in no particular order. */
    public List<CaseEntity> findByParty(String personId) {
        return Jdbc.query(connection, "select * from CH_CASE where " + JOINED_BY, CaseRepository::mapRow, personId);
    }

    /** Returns the number of the applicant's oldest case with a personal field about them, a document or a comment. */
    public Optional<String> findOldestWithPersonalData(String applicant) {
        return findOne(
                        "APPLICANT_ = ? and (exists (select 1 from CH_FIELD where CASE_NUMBER_ = NUMBER_"
                                + " and PERSON_ID_ = APPLICANT_)"
                                + " or exists (select 1 from CH_DOCUMENT where CASE_NUMBER_ = NUMBER_)"
                                + " or exists (select 1 from CH_COMMENT where CASE_NUMBER_ = NUMBER_))"
                                + " order by STARTED_AT_, NUMBER_",
                        applicant)
                .map(CaseEntity::number);
    }

    /** Returns a page of all cases, newest first; see {@link #findVisibleTo}. */
    public List<CaseEntity> findAll(String query, int offset, int limit) {
        return page(
                "1 = 1", new ArrayList<>(), query, Math.max(offset, 0), Math.clamp(limit, 0, CaseService.MAX_RESULTS));
    }

    /** Returns whether one of the groups has or had a task in the case. */
    public boolean hasTaskForGroups(String rootId, Collection<String> groups) {
        return !groups.isEmpty() && CaseHistoryService.hasTaskForGroups(connection, rootId, groups);
    }

    /** Returns the error code with which a module {@linkplain CaseExtension#vetoAccess vetoes} the user's access. */
    public Optional<String> findAccessVeto(CaseEntity caseEntity, Actor actor) {
        return CaseExtension.installed().stream()
                .flatMap(module -> module.vetoAccess(connection, caseEntity, actor).stream())
                .findFirst();
    }

    private List<CaseEntity> page(String condition, List<Object> values, String query, int offset, int limit) {
        String filter = "";
        if (!query.isBlank()) {
            filter = " and (lower(c.NUMBER_) like ? escape '!' or lower(c.TITLE_) like ? escape '!')";
            String pattern = "%" + query.strip().toLowerCase(Locale.ROOT).replaceAll("([!%_])", "!$1") + "%";
            values.addAll(List.of(pattern, pattern));
        }
        values.addAll(List.of(offset, limit));
        return Jdbc.query(
                connection,
                "select c.* from CH_CASE c where " + condition + filter
                        + " order by c.STARTED_AT_ desc, c.NUMBER_ desc offset ? rows fetch next ? rows only",
                CaseRepository::mapRow,
                values.toArray());
    }

    private Optional<CaseEntity> findOne(String condition, String value) {
        return Jdbc.query(connection, "select * from CH_CASE where " + condition, CaseRepository::mapRow, value)
                .stream()
                .findFirst();
    }

    private static String placeholders(int count) {
        return String.join(", ", Collections.nCopies(count, "?"));
    }

    private static CaseEntity mapRow(ResultSet row) throws SQLException {
        return new CaseEntity(
                row.getString("NUMBER_"),
                row.getString("ROOT_ID_"),
                row.getString("SERVICE_"),
                row.getString("DEFINITION_ID_"),
                row.getString("TITLE_"),
                row.getString("APPLICANT_"),
                row.getString("ORG_"),
                CaseService.Status.valueOf(row.getString("STATUS_")),
                Instant.ofEpochMilli(row.getLong("STARTED_AT_")),
                Jdbc.instant(row, "ENDED_AT_"),
                Jdbc.instant(row, "PROMISED_AT_"),
                Jdbc.instant(row, "STATUTORY_AT_"),
                row.getString("IDEMPOTENCY_KEY_"),
                row.getString("SUBMITTED_CONTENT_"));
    }
}
