package org.chancery.engine.recovery;

import java.util.Arrays;
import org.chancery.engine.rowimage.RowSetHash;
import org.chancery.engine.rowimage.TableDefinition;
import org.h2.mvstore.MVMap;

/** The rows of one table according to the ledger, with their incremental hash. Not thread-safe. */
final class HashedTable {

    final TableDefinition table;
    final MVMap<byte[], byte[]> map;
    RowSetHash hash = new RowSetHash();

    HashedTable(TableDefinition table, MVMap<byte[], byte[]> map) {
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
    boolean matchesHash() {
        return computeHash().equals(hash);
    }

    /** Returns the hash of the stored rows. */
    RowSetHash computeHash() {
        RowSetHash computed = new RowSetHash();
        map.values().forEach(computed::add);
        return computed;
    }
}
