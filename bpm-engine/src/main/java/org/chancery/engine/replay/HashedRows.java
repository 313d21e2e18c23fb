package org.chancery.engine.replay;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.chancery.engine.image.SetHash;
import org.chancery.engine.image.Table;
import org.h2.mvstore.MVMap;

/** The rows of one table according to the ledger, with their incremental hash. Not thread-safe. */
final class HashedRows {

    final Table table;
    final MVMap<byte[], byte[]> map;
    SetHash hash = new SetHash();

    HashedRows(Table table, MVMap<byte[], byte[]> map) {
        this.table = table;
        this.map = map;
    }

    /** @param before the replaced row; {@code null} for an insert */
    void put(byte[] keyBefore, byte[] before, byte[] key, byte[] row) {
        if (before != null) {
            hash.remove(before);
        }
        if (!Arrays.equals(keyBefore, key)) {
            map.remove(keyBefore);
        }
        map.put(key, row);
        hash.add(row);
    }

    void remove(byte[] key, byte[] row) {
        map.remove(key);
        hash.remove(row);
    }

    /** Returns whether the stored rows still match the hash. */
    boolean isSound() {
        SetHash counted = new SetHash();
        map.values().forEach(counted::add);
        return counted.equals(hash);
    }

    /** Reads this table's hash from those saved under the schema version, and returns whether the rows match it. */
    boolean goOn(int version, ByteBuffer saved) {
        if (table.since() > version) {
            return map.isEmpty();
        }
        byte[] own = new byte[SetHash.LENGTH];
        saved.get(own);
        hash = SetHash.of(own);
        return isSound();
    }
}
