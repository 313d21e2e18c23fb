package org.chancery.engine.persistence;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.value.TypedText;
import org.chancery.engine.gate.GateTransaction;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseExtension;
import org.chancery.engine.spi.cases.CaseStore;
import org.chancery.engine.spi.cases.WorkScope;
import org.chancery.engine.spi.sql.Jdbc;

/**
 * Accesses {@code CH_CASE}, including archived cases. Every write uses the primary key, so its row image can be derived
 * directly.
 *
 * @param connection the current transaction's connection. With the {@linkplain CaseArchive#query projection}'s, the
 *     methods that read one case lock and restore nothing.
 */
public record CaseRepository(Connection connection) implements CaseStore {

    private static final int MAX_SCANNED_AT_ONCE = 5_000;

    private static final int MAX_RESTORE_ATTEMPTS = 5;
    private static final int MAX_JURISDICTION_LENGTH = 64;
    private static final String JOINED_BY = "NUMBER_ in (select CASE_NUMBER_ from CH_PARTY where PERSON_ID_ = ?)";

    @Override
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
        return GateTransaction.cachedQuery(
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

    @Override
    public Optional<String> findFiler(String number) {
        String sql = "select FILED_BY_ from CH_CASE where NUMBER_ = ? and FILED_BY_ is not null";
        return GateTransaction.cachedQuery(connection, sql, row -> row.getString(1), number).stream()
                .findFirst();
    }

    @Override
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

    @Override
    public void lock(String number) {
        if (!Jdbc.exists(connection, "select NUMBER_ from CH_CASE where NUMBER_ = ? for update", number)) {
            findByNumber(number);
        }
    }

    @Override
    public Optional<CaseEntity> findByNumber(String number) {
        return load("NUMBER_", number);
    }

    @Override
    public void loadAll(Collection<String> numbers) {
        numbers.stream().sorted().distinct().forEach(this::findByNumber);
    }

    /** Like {@link #findByNumber}. */
    public Optional<CaseEntity> findByRoot(String rootId) {
        return load("ROOT_ID_", rootId);
    }

    private Optional<CaseEntity> load(String column, String value) {
        Optional<CaseEntity> found = findOne(column + " = ?", value);
        if (found.filter(open -> open.endedAt().isEmpty()).isPresent() || !CaseArchive.isDatabase(connection)) {
            return found;
        }
        String locking = column + " = ? for update"; // prevents archiving
        found = found.flatMap(ended -> findOne(locking, value));
        for (int attempt = 1; found.isEmpty() && archive().restore(column, value); attempt++) {
            if (attempt == MAX_RESTORE_ATTEMPTS) {
                throw new EngineException.NotCurrent(null);
            }
            found = findOne(locking, value);
        }
        return found;
    }

    @Override
    public Optional<CaseEntity> findSummary(String number) {
        return findOne("NUMBER_ = ?", number)
                .or(() -> findArchived("NUMBER_ = ?", number).stream().findFirst());
    }

    @Override
    public Optional<CaseEntity> findByIdempotencyKey(String hash) {
        return findOne("IDEMPOTENCY_KEY_ = ?", hash)
                .or(() -> findArchived("IDEMPOTENCY_KEY_ = ?", hash).stream().findFirst());
    }

    private List<CaseEntity> findArchived(String condition, String value) {
        return archive()
                .queryArchived(projection -> new CaseRepository(projection)
                        .findAll(
                                condition
                                        + " and ROOT_ID_ in (select a.ROOT_ID_ from ARCHIVED_CASE a where a.ROOT_ID_ = CH_CASE.ROOT_ID_)",
                                value));
    }

    /** A case that is archived between the two queries is found by the second. */
    private List<CaseEntity> findIncludingArchived(String condition, String value) {
        Map<String, CaseEntity> found = new LinkedHashMap<>();
        findAll(condition, value).forEach(live -> found.put(live.number(), live));
        findArchived(condition, value).forEach(archived -> found.putIfAbsent(archived.number(), archived));
        return List.copyOf(found.values());
    }

    private CaseArchive archive() {
        return CaseArchive.of(connection);
    }

    @Override
    public boolean isApplicant(String personId) {
        String sql = "select NUMBER_ from CH_CASE where APPLICANT_ = ? limit 1";
        return !archive()
                .queryWithDatabase(source -> Jdbc.strings(source, sql, personId))
                .isEmpty();
    }

    /** Finds open cases. */
    public List<CaseEntity> findByRoots(Collection<String> rootIds) {
        return rootIds.isEmpty()
                ? List.of()
                : Jdbc.query(
                        connection,
                        "select * from CH_CASE where ROOT_ID_ in (" + placeholders(rootIds.size()) + ")",
                        CaseRepository::mapRow,
                        rootIds.toArray());
    }

    /** The ids of a user's principals, and which of their cases the user may see. */
    public record Represented(Set<String> applicants, Predicate<CaseEntity> covered) {}

    /**
     * Returns, newest first, the user's own and represented cases, cases within the scopes in which one of their groups has or had a
     * task and, for a city operator, the city's cases.
     *
     * @param query part of the number or title, case-insensitive; empty for all
     */
    public List<CaseEntity> findVisibleTo(
            Actor actor, List<WorkScope> scopes, Represented represented, String query, int offset, int limit) {
        return archive()
                .query(projection -> new CaseRepository(projection)
                        .queryVisibleTo(actor, scopes, represented, query, offset, limit));
    }

    private List<CaseEntity> queryVisibleTo(
            Actor actor, List<WorkScope> scopes, Represented represented, String query, int offset, int limit) {
        List<Object> values = new ArrayList<>(List.of(actor.personId()));
        StringBuilder conditions = new StringBuilder();
        // Without this rare condition, a citizen's query uses the index of applicants.
        if (Jdbc.exists(connection, "select 1 from CH_PARTY where PERSON_ID_ = ?", actor.personId())) {
            conditions.append(" or c." + JOINED_BY);
            values.add(actor.personId());
        }
        if (!represented.applicants().isEmpty()) {
            conditions.append(" or c.APPLICANT_ in ("
                    + placeholders(represented.applicants().size()) + ")");
            values.addAll(represented.applicants());
        }
        if (actor.hasRole(Actor.Role.CITY_OPERATOR)) {
            conditions.append(" or c.APPLICANT_ = ?");
            values.add(Actor.TWIN.personId());
        }
        for (WorkScope scope : scopes) {
            if (!scope.groups().isEmpty()) {
                conditions.append(" or " + scope.handles("c", values));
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
                        || (represented.applicants().contains(candidate.applicant())
                                        && new PartyRepository(connection)
                                                .findName(candidate.number(), actor.personId())
                                                .isEmpty()
                                ? represented.covered().test(candidate)
                                : findAccessVeto(candidate, actor).isEmpty());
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

    /** Returns all cases of an applicant, in no particular order, as {@link #findSummary} does. */
    public List<CaseEntity> findByApplicant(String applicant) {
        return findIncludingArchived("APPLICANT_ = ?", applicant);
    }

    /** Returns all cases that a person has joined as a party, in no particular order. */
    public List<CaseEntity> findByParty(String personId) {
        return findIncludingArchived(JOINED_BY, personId);
    }

    /** Returns the number of the applicant's oldest case with a personal field about them, a document or a comment. */
    public Optional<String> findOldestWithPersonalData(String applicant) {
        return findByApplicant(applicant).stream()
                .sorted(Comparator.comparing(CaseEntity::startedAt).thenComparing(CaseEntity::number))
                .filter(this::hasPersonalData)
                .findFirst()
                .map(CaseEntity::number);
    }

    private boolean hasPersonalData(CaseEntity file) {
        String condition = "NUMBER_ = ? and (exists (select 1 from CH_FIELD where CASE_NUMBER_ = NUMBER_"
                + " and PERSON_ID_ = APPLICANT_)"
                + " or exists (select 1 from CH_DOCUMENT where CASE_NUMBER_ = NUMBER_)"
                + " or exists (select 1 from CH_COMMENT where CASE_NUMBER_ = NUMBER_))";
        return findOne(condition, file.number()).isPresent()
                || archive()
                        .read("NUMBER_", file.number())
                        .filter(rows -> rows.select("CH_FIELD", "PERSON_ID_", file.applicant())
                                        .findAny()
                                        .isPresent()
                                || rows.select("CH_DOCUMENT").findAny().isPresent()
                                || rows.select("CH_COMMENT").findAny().isPresent())
                        .isPresent();
    }

    /** Returns a page of all cases, newest first; see {@link #findVisibleTo}. */
    public List<CaseEntity> findAll(String query, int offset, int limit) {
        return archive()
                .query(projection -> new CaseRepository(projection)
                        .page(
                                "1 = 1",
                                new ArrayList<>(),
                                query,
                                Math.max(offset, 0),
                                Math.clamp(limit, 0, CaseService.MAX_RESULTS)));
    }

    @Override
    public boolean hasTaskForGroups(String rootId, Collection<String> groups) {
        return !groups.isEmpty()
                && !Collections.disjoint(
                        groups,
                        Jdbc.strings(connection, "select GROUP_ from CH_CASE_GROUP where ROOT_ID_ = ?", rootId));
    }

    /** Notes that a task of the case was offered to a group. */
    public void addGroup(String rootId, String group, String taskId) {
        if (!hasTaskForGroups(rootId, List.of(group))) {
            Jdbc.update(
                    connection,
                    "insert into CH_CASE_GROUP (ROOT_ID_, GROUP_, TASK_ID_) values (?, ?, ?)",
                    rootId,
                    group,
                    taskId);
        }
    }

    @Override
    public Optional<String> findAccessVeto(CaseEntity caseEntity, Actor actor) {
        return CaseExtension.installed().stream()
                .flatMap(module -> module.vetoAccess(connection, caseEntity, actor).stream())
                .findFirst();
    }

    private List<CaseEntity> page(String condition, List<Object> values, String query, int offset, int limit) {
        String filter = "";
        if (!query.isBlank()) {
            filter = " and (replace(lower(c.NUMBER_), '-', '') like ? escape '!' or lower(c.TITLE_) like ? escape '!'"
                    + " or lower(c.TITLE_) like ? escape '!')";
            Stream.of(TypedText.toCode(query), TypedText.trim(query), TypedText.fold(query))
                    .map(text -> "%" + text.toLowerCase(Locale.ROOT).replaceAll("([!%_])", "!$1") + "%")
                    .forEach(values::add);
        }
        values.addAll(List.of(limit, offset));
        return Jdbc.query(
                connection,
                "select c.* from CH_CASE c where " + condition + filter
                        + " order by c.STARTED_AT_ desc, c.NUMBER_ desc limit ? offset ?",
                CaseRepository::mapRow,
                values.toArray());
    }

    private Optional<CaseEntity> findOne(String condition, String value) {
        return findAll(condition, value).stream().findFirst();
    }

    private List<CaseEntity> findAll(String condition, String value) {
        return GateTransaction.cachedQuery(
                connection, "select * from CH_CASE where " + condition, CaseRepository::mapRow, value);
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

    /** Returns whether the case's service and jurisdiction are in the scope. */
    public boolean isCovered(CaseEntity caseEntity, WorkScope scope) {
        return scope.covers(caseEntity.service(), () -> findJurisdiction(caseEntity.number()));
    }
}
