package org.chancery.features.registers.engine;

import java.sql.Connection;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.chancery.engine.api.RecordId;
import org.chancery.engine.spi.sql.Jdbc;

/** Stores what the latest {@code state-root} event and the only {@code state-key} event of a shard say. */
record StateRootRepository(Connection connection) {

    private static final int ROOT_ROW = 1;

    /** Has the secret in {@code ROOT_}. A new table could not be used until the cluster had activated its schema. */
    static final int KEY_ROW = 2;

    /** @param fingerprint see {@link ProofMaps#fingerprint} */
    record RecordedRoot(long size, String fingerprint, UUID record, Instant at) {}

    record RecordedKey(String secret, UUID record) {}

    /** Until there is a key, the root may be one of release 1.0.0. */
    Optional<RecordedRoot> findRoot() {
        return Jdbc.first(
                connection,
                "select * from CH_STATE_ROOT where ID_ = ?",
                row -> new RecordedRoot(
                        row.getLong("SIZE_"),
                        row.getString("ROOT_"),
                        RecordId.parse(row.getString("RECORD_")),
                        Instant.ofEpochMilli(row.getLong("AT_"))),
                ROOT_ROW);
    }

    Optional<RecordedKey> findKey() {
        return Jdbc.first(
                connection,
                "select * from CH_STATE_ROOT where ID_ = ?",
                row -> new RecordedKey(row.getString("ROOT_"), RecordId.parse(row.getString("RECORD_"))),
                KEY_ROW);
    }

    int replaceRoot(RecordedRoot root) {
        deleteRoot();
        return insert(ROOT_ROW, root.size(), root.fingerprint(), root.record(), root.at());
    }

    /** Also deletes the root, which is of the plain map. Fails if there is a key. */
    int insertKey(RecordedKey key, Instant at) {
        deleteRoot();
        return insert(KEY_ROW, 0, key.secret(), key.record(), at);
    }

    private void deleteRoot() {
        Jdbc.update(connection, "delete from CH_STATE_ROOT where ID_ = ?", ROOT_ROW);
    }

    private int insert(int id, long size, String text, UUID record, Instant at) {
        String sql = "insert into CH_STATE_ROOT (ID_, SIZE_, ROOT_, RECORD_, AT_) values (?, ?, ?, ?, ?)";
        return Jdbc.update(connection, sql, id, size, text, RecordId.format(record), at);
    }
}
