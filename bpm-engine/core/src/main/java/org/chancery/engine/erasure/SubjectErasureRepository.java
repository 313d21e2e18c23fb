package org.chancery.engine.erasure;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.chancery.engine.api.RecordId;
import org.chancery.engine.api.erasure.ErasureService.LegalBasis;
import org.chancery.engine.api.erasure.ErasureService.State;
import org.chancery.engine.api.erasure.SubjectErasure;
import org.chancery.engine.persistence.ErasureRepository;
import org.chancery.engine.spi.cases.OwnedRows;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.ledger.SubjectKeyStore;

/** Stores the {@linkplain SubjectErasure erasures} of one kind. Scoped to one transaction. */
record SubjectErasureRepository(Connection connection, String kind) {

    /** @param salt the salt for the pseudonyms of persons and of the key in the erasure's records */
    void insertRequest(String id, SubjectErasure.Target target, LegalBasis reason, String by, Instant at, byte[] salt) {
        Jdbc.update(
                connection,
                "insert into CH_SUBJECT_ERASURE (ID_, KIND_, SUBJECT_, SCOPE_, ITEM_, REASON_, STATE_, REQUESTED_BY_,"
                        + " REQUESTED_AT_, SALT_, DECIDED_BY_, PURGED_, PENDING_, RECORD_)"
                        + " values (?, ?, ?, ?, ?, ?, 'REQUESTED', ?, ?, ?, '', '', '', '')",
                id,
                kind,
                target.subject(),
                target.scope(),
                target.item(),
                reason,
                by,
                at,
                salt);
    }

    void updateDecision(String id, State state, String by, Instant at) {
        Jdbc.update(
                connection,
                "update CH_SUBJECT_ERASURE set STATE_ = ?, DECIDED_BY_ = ?, DECIDED_AT_ = ? where ID_ = ?",
                state,
                by,
                at,
                id);
    }

    /** @param record the id of the record that documents the erasure */
    void markErased(String id, Instant at, SubjectKeyStore.PurgeResult purge, UUID record) {
        Jdbc.update(
                connection,
                "update CH_SUBJECT_ERASURE set STATE_ = ?, ERASED_AT_ = ?, PURGED_ = ?, PENDING_ = ?, RECORD_ = ?"
                        + " where ID_ = ?",
                State.ERASED,
                at,
                ErasureRepository.spaceSeparated(purge.purged()),
                ErasureRepository.spaceSeparated(purge.pending()),
                RecordId.format(record),
                id);
    }

    Optional<SubjectErasure> findById(String id) {
        return findWhere("ID_ = ?", id).stream().findFirst();
    }

    Optional<SubjectErasure> lock(String id) {
        return findWhere("ID_ = ? for update", id).stream().findFirst();
    }

    /** Returns the subject's erasure that was not declined. */
    Optional<SubjectErasure> findActive(String subject) {
        return findWhere("SUBJECT_ = ? and STATE_ <> 'DECLINED'", subject).stream()
                .findFirst();
    }

    List<SubjectErasure> findUnfinished() {
        return findWhere("(" + ErasureRepository.UNFINISHED + ")" + OwnedRows.andPerson(connection, "REQUESTED_BY_"));
    }

    List<SubjectErasure> list() {
        return findWhere("1 = 1" + ErasureRepository.DISPLAY_ORDER);
    }

    byte[] salt(String id) {
        return Jdbc.query(connection, "select SALT_ from CH_SUBJECT_ERASURE where ID_ = ?", row -> row.getBytes(1), id)
                .getFirst();
    }

    /** Returns the id of the latest record that documents the completed erasure. */
    Optional<UUID> findRecordId(String id) {
        return Jdbc.first(
                connection,
                "select RECORD_ from CH_SUBJECT_ERASURE where KIND_ = ? and ID_ = ? and STATE_ = 'ERASED'",
                row -> RecordId.parse(row.getString(1)),
                kind,
                id);
    }

    private List<SubjectErasure> findWhere(String condition, Object... values) {
        return Jdbc.query(
                connection,
                "select * from CH_SUBJECT_ERASURE where KIND_ = ? and " + condition,
                SubjectErasureRepository::mapRow,
                Stream.concat(Stream.of(kind), Stream.of(values)).toArray());
    }

    private static SubjectErasure mapRow(ResultSet row) throws SQLException {
        return new SubjectErasure(
                row.getString("ID_"),
                new SubjectErasure.Target(row.getString("SUBJECT_"), row.getString("SCOPE_"), row.getString("ITEM_")),
                LegalBasis.valueOf(row.getString("REASON_")),
                State.valueOf(row.getString("STATE_")),
                row.getString("REQUESTED_BY_"),
                Instant.ofEpochMilli(row.getLong("REQUESTED_AT_")),
                row.getString("DECIDED_BY_"),
                Jdbc.instant(row, "DECIDED_AT_"),
                Jdbc.instant(row, "ERASED_AT_"),
                ErasureRepository.spaceSeparated(row.getString("PURGED_")).toList(),
                ErasureRepository.spaceSeparated(row.getString("PENDING_")).toList());
    }
}
