package org.chancery.engine.recovery;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.rowimage.CanonicalRowCodec;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.rowimage.TableDefinition;

/** The rows changed by leaves that are in the ledger state but not yet in the database, due to out-of-order commits. */
final class InFlightRows {

    private final Map<String, Set<ByteBuffer>> keys = new HashMap<>();

    void add(RowImage image) {
        String table = image.table().name();
        keys.computeIfAbsent(table, name -> new HashSet<>())
                .add(ByteBuffer.wrap(CanonicalRowCodec.encodeKey(image.table(), image.key())));
    }

    /** Returns whether an in-flight commit changes this row. */
    boolean contains(TableDefinition table, byte[] key) {
        return keys(table).contains(ByteBuffer.wrap(key));
    }

    /** Returns the keys of the table's rows that in-flight commits change. */
    Set<ByteBuffer> keys(TableDefinition table) {
        return keys.getOrDefault(table.name(), Set.of());
    }
}
