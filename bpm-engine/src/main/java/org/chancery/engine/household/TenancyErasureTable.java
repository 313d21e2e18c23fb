package org.chancery.engine.household;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.chancery.engine.Erasures.Ground;
import org.chancery.engine.Erasures.State;
import org.chancery.engine.Households.Erasure;
import org.chancery.engine.RecordId;
import org.chancery.engine.casefile.ErasureTable;
import org.chancery.engine.casefile.Sql;
import org.chancery.ledger.PersonKeys;

/** Stores tenancy erasures. Scoped to one transaction. */
record TenancyErasureTable(Connection connection) {

    /** @param salt the salt for the pseudonyms of persons and of the key in the erasure's records */
    void requested(String id, String device, int tenancy, Ground ground, String by, Instant at, byte[] salt) {
        Sql.change(
                connection,
                "insert into CH_TENANCY_ERASURE (ID_, DEVICE_, NUMBER_, GROUND_, STATE_, REQUESTED_BY_, REQUESTED_AT_,"
                        + " SALT_, DECIDED_BY_, PURGED_, PENDING_, RECORD_) values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                id,
                device,
                (long) tenancy,
                ground,
                State.REQUESTED,
                by,
                at,
                salt,
                "",
                "",
                "",
                "");
    }

    void decided(String id, State state, String by, Instant at) {
        Sql.change(
                connection,
                "update CH_TENANCY_ERASURE set STATE_ = ?, DECIDED_BY_ = ?, DECIDED_AT_ = ? where ID_ = ?",
                state,
                by,
                at,
                id);
    }

    /** @param record the id of the record that documents the erasure */
    void erased(String id, Instant at, PersonKeys.Purge purge, UUID record) {
        Sql.change(
                connection,
                "update CH_TENANCY_ERASURE set STATE_ = ?, ERASED_AT_ = ?, PURGED_ = ?, PENDING_ = ?, RECORD_ = ?"
                        + " where ID_ = ?",
                State.ERASED,
                at,
                ErasureTable.words(purge.purged()),
                ErasureTable.words(purge.pending()),
                RecordId.text(record),
                id);
    }

    Optional<Erasure> byId(String id) {
        return some("ID_ = ?", id).stream().findFirst();
    }

    /** Returns the device's erasures that were not declined; at most one per tenancy. */
    List<Erasure> standing(String device) {
        return some("DEVICE_ = ? and STATE_ <> 'DECLINED'", device);
    }

    List<Erasure> unfinished() {
        return some(ErasureTable.UNFINISHED);
    }

    List<Erasure> listed() {
        return some("1 = 1" + ErasureTable.AS_LISTED);
    }

    byte[] salt(String id) {
        return Sql.ask(connection, "select SALT_ from CH_TENANCY_ERASURE where ID_ = ?", row -> row.getBytes(1), id)
                .getFirst();
    }

    /** Returns the id of the latest record that documents the completed erasure. */
    Optional<UUID> record(String id) {
        return Sql.ask(
                        connection,
                        "select RECORD_ from CH_TENANCY_ERASURE where ID_ = ? and STATE_ = 'ERASED'",
                        row -> RecordId.parse(row.getString(1)),
                        id)
                .stream()
                .findFirst();
    }

    private List<Erasure> some(String condition, Object... values) {
        return Sql.ask(
                connection, "select * from CH_TENANCY_ERASURE where " + condition, TenancyErasureTable::read, values);
    }

    private static Erasure read(ResultSet row) throws SQLException {
        return new Erasure(
                row.getString("ID_"),
                row.getString("DEVICE_"),
                row.getInt("NUMBER_"),
                Ground.valueOf(row.getString("GROUND_")),
                State.valueOf(row.getString("STATE_")),
                row.getString("REQUESTED_BY_"),
                Instant.ofEpochMilli(row.getLong("REQUESTED_AT_")),
                row.getString("DECIDED_BY_"),
                Sql.instant(row, "DECIDED_AT_"),
                Sql.instant(row, "ERASED_AT_"),
                ErasureTable.words(row.getString("PURGED_")).toList(),
                ErasureTable.words(row.getString("PENDING_")).toList());
    }
}
