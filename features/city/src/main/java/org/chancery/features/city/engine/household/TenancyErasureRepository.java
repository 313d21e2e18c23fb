package org.chancery.features.city.engine.household;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.chancery.engine.ErasureService.LegalBasis;
import org.chancery.engine.ErasureService.State;
import org.chancery.engine.RecordId;
import org.chancery.engine.persistence.ErasureRepository;
import org.chancery.engine.persistence.Jdbc;
import org.chancery.features.city.api.HouseholdService.Erasure;
import org.chancery.ledger.SubjectKeyStore;

/** Stores tenancy erasures. Scoped to one transaction. */
record TenancyErasureRepository(Connection connection) {

    /** @param salt the salt for the pseudonyms of persons and of the key in the erasure's records */
    void insertRequest(String id, String device, int tenancy, LegalBasis reason, String by, Instant at, byte[] salt) {
        Jdbc.update(
                connection,
                "insert into CH_TENANCY_ERASURE (ID_, DEVICE_, NUMBER_, REASON_, STATE_, REQUESTED_BY_, REQUESTED_AT_,"
                        + " SALT_, DECIDED_BY_, PURGED_, PENDING_, RECORD_) values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                id,
                device,
                (long) tenancy,
                reason,
                State.REQUESTED,
                by,
                at,
                salt,
                "",
                "",
                "",
                "");
    }

    void updateDecision(String id, State state, String by, Instant at) {
        Jdbc.update(
                connection,
                "update CH_TENANCY_ERASURE set STATE_ = ?, DECIDED_BY_ = ?, DECIDED_AT_ = ? where ID_ = ?",
                state,
                by,
                at,
                id);
    }

    /** @param record the id of the record that documents the erasure */
    void markErased(String id, Instant at, SubjectKeyStore.PurgeResult purge, UUID record) {
        Jdbc.update(
                connection,
                "update CH_TENANCY_ERASURE set STATE_ = ?, ERASED_AT_ = ?, PURGED_ = ?, PENDING_ = ?, RECORD_ = ?"
                        + " where ID_ = ?",
                State.ERASED,
                at,
                ErasureRepository.spaceSeparated(purge.purged()),
                ErasureRepository.spaceSeparated(purge.pending()),
                RecordId.format(record),
                id);
    }

    Optional<Erasure> findById(String id) {
        return findWhere("ID_ = ?", id).stream().findFirst();
    }

    /** Returns the device's erasures that were not declined; at most one per tenancy. */
    List<Erasure> findActive(String device) {
        return findWhere("DEVICE_ = ? and STATE_ <> 'DECLINED'", device);
    }

    List<Erasure> findUnfinished() {
        return findWhere(ErasureRepository.UNFINISHED);
    }

    List<Erasure> list() {
        return findWhere("1 = 1" + ErasureRepository.DISPLAY_ORDER);
    }

    byte[] salt(String id) {
        return Jdbc.query(connection, "select SALT_ from CH_TENANCY_ERASURE where ID_ = ?", row -> row.getBytes(1), id)
                .getFirst();
    }

    /** Returns the id of the latest record that documents the completed erasure. */
    Optional<UUID> findRecordId(String id) {
        return Jdbc.first(
                connection,
                "select RECORD_ from CH_TENANCY_ERASURE where ID_ = ? and STATE_ = 'ERASED'",
                row -> RecordId.parse(row.getString(1)),
                id);
    }

    private List<Erasure> findWhere(String condition, Object... values) {
        return Jdbc.query(
                connection,
                "select * from CH_TENANCY_ERASURE where " + condition,
                TenancyErasureRepository::mapRow,
                values);
    }

    private static Erasure mapRow(ResultSet row) throws SQLException {
        return new Erasure(
                row.getString("ID_"),
                row.getString("DEVICE_"),
                row.getInt("NUMBER_"),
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
