package org.chancery.engine.recovery;

import java.util.Map;
import java.util.UUID;
import org.chancery.engine.api.integrity.StateHash;
import org.h2.mvstore.Cursor;

/**
 * A point-in-time view of all rows, readable while the state advances. Single use and not thread-safe. It pins its
 * version of the state file until closed.
 *
 * @param lastRecordId the record id of the last applied leaf
 * @param fingerprint the schema fingerprint of the rows
 * @param rows a cursor over the keys and rows of each table
 */
record FrozenState(
        StateHash hash,
        UUID lastRecordId,
        byte[] fingerprint,
        Map<String, Cursor<byte[], byte[]>> rows,
        Runnable release)
        implements AutoCloseable {

    long size() {
        return hash.size();
    }

    @Override
    public void close() {
        release.run();
    }
}
