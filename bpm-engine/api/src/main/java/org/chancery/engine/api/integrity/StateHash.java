package org.chancery.engine.api.integrity;

import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.chancery.ledger.Sha256;

/**
 * A digest of the engine's state. It is equal on all nodes that have applied the same leaves, regardless of database
 * type. It covers every row that the ledger determines, including the markers of applied leaves (ADR 0021).
 *
 * @param size the number of leaves that the state is derived from
 * @param tables the {@link org.chancery.engine.rowimage.RowSetHash#digest} of each non-empty table's rows, in unpadded
 *     base64url
 */
public record StateHash(long size, SortedMap<String, String> tables) {

    /** Type of the transition that records a state's {@code size}, and its {@link #total} as {@code hash}. */
    public static final String TRANSITION_TYPE = "state-hashed";

    public StateHash {
        tables = Collections.unmodifiableSortedMap(new TreeMap<>(tables));
    }

    /**
     * Returns the combined SHA-256 in unpadded base64url. Its input is one line per table in alphabetical order: the
     * name, a space, the hash and a line feed.
     */
    public String total() {
        StringBuilder lines = new StringBuilder();
        tables.forEach(
                (table, hash) -> lines.append(table).append(' ').append(hash).append('\n'));
        return Sha256.base64Url(lines.toString());
    }

    /** Returns the tables that differ from another state. Indicates tampering or a fault only at equal size. */
    public List<String> differingTables(StateHash other) {
        TreeSet<String> all = new TreeSet<>(tables.keySet());
        all.addAll(other.tables.keySet());
        return all.stream()
                .filter(table -> !Objects.equals(tables.get(table), other.tables.get(table)))
                .toList();
    }
}
