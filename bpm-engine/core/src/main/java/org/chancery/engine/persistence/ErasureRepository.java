package org.chancery.engine.persistence;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.erasure.ErasureService.Erasure;
import org.chancery.engine.api.erasure.ErasureService.HoldKind;
import org.chancery.engine.api.erasure.ErasureService.LegalBasis;
import org.chancery.engine.api.erasure.ErasureService.State;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.cases.OwnedRows;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.ledger.MemberScope;

/**
 * Accesses {@code CH_ERASURE} and {@code CH_ERASURE_KEY}. Every write uses the primary key, so its row image can be
 * derived directly.
 *
 * @param connection the current transaction's connection
 */
public record ErasureRepository(Connection connection) {

    /** SQL condition for any erasure table: confirmed but not executed, or not yet purged on every voter. */
    public static final String UNFINISHED = "STATE_ = 'CONFIRMED' or STATE_ = 'ERASED' and PENDING_ <> ''";

    /** Order and limit for display. Queries that execute erasures have no limit. */
    public static final String DISPLAY_ORDER = " order by case when STATE_ = 'REQUESTED' then 0 else 1 end,"
            + " REQUESTED_AT_ desc, ID_ fetch next 500 rows only";

    /** Locks the erasure against concurrent decisions until the transaction ends. */
    public void lockErasure(String id) {
        Jdbc.strings(connection, "select ID_ from CH_ERASURE where ID_ = ? for update", id);
    }

    /** Returns the person's requested and confirmed erasures, locking them until the transaction ends. */
    public List<Erasure> lockOpen(String person) {
        return Jdbc.query(
                connection,
                "select * from CH_ERASURE where PERSON_ID_ = ? and STATE_ in ('REQUESTED', 'CONFIRMED')"
                        + " order by ID_ for update",
                this::mapRow,
                person);
    }

    public void insert(Erasure erasure) {
        Jdbc.update(
                connection,
                "insert into CH_ERASURE (ID_, CASE_NUMBER_, PERSON_ID_, REASON_, OVERRIDDEN_HOLDS_, STATE_, REQUESTED_BY_,"
                        + " REQUESTED_AT_, DECIDED_BY_, DECIDED_AT_, ERASED_AT_, PURGED_, PENDING_)"
                        + " values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                erasure.id(),
                erasure.caseNumber(),
                erasure.person(),
                erasure.legalBasis(),
                spaceSeparated(erasure.overriddenHolds()),
                erasure.state(),
                erasure.requestedBy(),
                erasure.requestedAt(),
                erasure.decidedBy(),
                erasure.decidedAt(),
                erasure.erasedAt(),
                spaceSeparated(erasure.purged()),
                spaceSeparated(erasure.pending()));
        insertKeys(erasure.id(), erasure.keys());
    }

    public void markDecided(String id, State state, String by, Instant at, Set<String> keys) {
        Jdbc.update(
                connection,
                "update CH_ERASURE set STATE_ = ?, DECIDED_BY_ = ?, DECIDED_AT_ = ? where ID_ = ?",
                state,
                by,
                at,
                id);
        insertKeys(id, keys);
    }

    public void markErased(String id, Instant at, List<String> purged, List<String> pending) {
        Jdbc.update(
                connection,
                "update CH_ERASURE set STATE_ = ?, ERASED_AT_ = ?, PURGED_ = ?, PENDING_ = ? where ID_ = ?",
                State.ERASED,
                at,
                spaceSeparated(purged),
                spaceSeparated(pending),
                id);
    }

    private void insertKeys(String id, Collection<String> keys) {
        new TreeSet<>(keys)
                .forEach(key -> Jdbc.update(
                        connection, "insert into CH_ERASURE_KEY (ERASURE_ID_, PERSON_ID_) values (?, ?)", id, key));
    }

    public Optional<Erasure> findById(String id) {
        return findWhere("ID_ = ?", id).stream().findFirst();
    }

    /** Returns the person's erasures in this case that were not declined. */
    public List<Erasure> findNotDeclined(String caseNumber, String person) {
        return findWhere("CASE_NUMBER_ = ? and PERSON_ID_ = ? and STATE_ <> 'DECLINED'", caseNumber, person);
    }

    /** Returns the erasures that are confirmed but not executed, or not yet purged on every voter. */
    public List<Erasure> findUnfinished() {
        return findWhere(UNFINISHED).stream()
                .filter(erasure -> OwnedRows.ownsCase(connection, erasure.caseNumber()))
                .toList();
    }

    /** Returns whether it is confirmed, either by this organisation or at the person's own request. Others can only claim so. */
    public boolean isBinding(Erasure erasure) {
        MemberScope scope = EngineTransaction.of(connection).memberScope();
        return erasure.state() == State.CONFIRMED
                && (!scope.isShared()
                        || erasure.requestedBy().equals(erasure.person())
                        || new CaseRepository(connection)
                                .findByNumber(erasure.caseNumber()).stream()
                                        .anyMatch(file -> scope.ownsService(file.service())
                                                && !scope.wasHandedOver(
                                                        roster -> roster.ownerOfService(file.service()))));
    }

    /** Returns the erasures that applicants have requested themselves, and that another organisation has confirmed. */
    public List<Erasure> findOwnRequestsConfirmedElsewhere() {
        return EngineTransaction.of(connection).memberScope().isShared()
                ? findWhere("STATE_ = 'CONFIRMED' and REQUESTED_BY_ = PERSON_ID_").stream()
                        .filter(erasure -> !OwnedRows.ownsCase(connection, erasure.caseNumber()))
                        .toList()
                : List.of();
    }

    /** Returns the person's confirmed or executed erasures across all cases. */
    public List<Erasure> findConfirmed(String person) {
        return findWhere("PERSON_ID_ = ? and STATE_ in ('CONFIRMED', 'ERASED')", person);
    }

    /** Returns erasures for display: undecided ones first, then newest first. */
    public List<Erasure> findAll() {
        return findForDisplay("1 = 1");
    }

    /** Like {@link #findAll}, limited to erasures that the person requested or in whose case they are the applicant. */
    public List<Erasure> findConcerning(String person) {
        String[] own = new CaseRepository(connection)
                .findByApplicant(person).stream().map(CaseEntity::number).toArray(String[]::new);
        return findForDisplay("REQUESTED_BY_ = ? or CASE_NUMBER_ = any(?)", person, own);
    }

    private List<Erasure> findWhere(String condition, Object... values) {
        return Jdbc.query(
                connection,
                "select * from CH_ERASURE where " + condition + " order by REQUESTED_AT_ desc, ID_",
                this::mapRow,
                values);
    }

    private List<Erasure> findForDisplay(String condition, Object... values) {
        return Jdbc.query(
                connection, "select * from CH_ERASURE where " + condition + DISPLAY_ORDER, this::mapRow, values);
    }

    private Erasure mapRow(ResultSet row) throws SQLException {
        String id = row.getString("ID_");
        return new Erasure(
                id,
                row.getString("CASE_NUMBER_"),
                row.getString("PERSON_ID_"),
                Set.copyOf(Jdbc.strings(connection, "select PERSON_ID_ from CH_ERASURE_KEY where ERASURE_ID_ = ?", id)),
                LegalBasis.valueOf(row.getString("REASON_")),
                spaceSeparated(row.getString("OVERRIDDEN_HOLDS_"))
                        .map(HoldKind::valueOf)
                        .collect(Collectors.toSet()),
                State.valueOf(row.getString("STATE_")),
                row.getString("REQUESTED_BY_"),
                Instant.ofEpochMilli(row.getLong("REQUESTED_AT_")),
                row.getString("DECIDED_BY_"),
                Jdbc.instant(row, "DECIDED_AT_"),
                Jdbc.instant(row, "ERASED_AT_"),
                spaceSeparated(row.getString("PURGED_")).toList(),
                spaceSeparated(row.getString("PENDING_")).toList());
    }

    /** Joins values with spaces for storage in one column. */
    public static String spaceSeparated(Collection<?> items) {
        return items.stream().map(Object::toString).collect(Collectors.joining(" "));
    }

    public static Stream<String> spaceSeparated(String text) {
        return Stream.of(text.split(" ")).filter(item -> !item.isEmpty());
    }
}
