package org.chancery.engine.replay;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.image.RowBytes;
import org.chancery.engine.image.RowImage;
import org.chancery.engine.image.Table;

/** The rows changed by leaves that are in the ledger state but not yet in the database, due to out-of-order commits. */
final class Underway {

    private final Map<String, Set<ByteBuffer>> keys = new HashMap<>();

    void add(RowImage image) {
        String table = image.table().name();
        keys.computeIfAbsent(table, name -> new HashSet<>())
                .add(ByteBuffer.wrap(RowBytes.key(image.table(), image.key())));
    }

    /** Returns whether an in-flight commit changes this row. */
    boolean touches(Table table, byte[] key) {
        return keys(table).contains(ByteBuffer.wrap(key));
    }

    /** Returns the keys of the table's rows that in-flight commits change. */
    Set<ByteBuffer> keys(Table table) {
        return keys.getOrDefault(table.name(), Set.of());
    }
}
