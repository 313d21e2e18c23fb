package org.chancery.engine;

import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What the engine's state is, in few bytes: equal on every node that holds the same leaves, whatever database it has. It
 * covers every row that the ledger determines, the marks of held leaves among them (ADR 0021).
 *
 * @param size leaves of the ledger that the state follows from: the first so many
 * @param tables for each table that has rows the hash of its rows, {@link org.chancery.engine.image.SetHash#digest} in
 *     base64url without padding
 */
public record StateHash(long size, SortedMap<String, String> tables) {

    /** Type of the transition by which the ledger tells of a state: its {@code size}, and {@link #total} as {@code hash}. */
    public static final String RECORDED = "state-hashed";

    public StateHash {
        tables = Collections.unmodifiableSortedMap(new TreeMap<>(tables));
    }

    /**
     * One hash of all: SHA-256 over a line for each table, its name, a blank, its hash and a line feed, in alphabetical
     * order; in base64url without padding.
     */
    public String total() {
        StringBuilder lines = new StringBuilder();
        tables.forEach(
                (table, hash) -> lines.append(table).append(' ').append(hash).append('\n'));
        return TextHash.of(lines.toString());
    }

    /** The tables in which another state differs; speaks of tampering or a fault only if both have the same size. */
    public List<String> differing(StateHash other) {
        TreeSet<String> all = new TreeSet<>(tables.keySet());
        all.addAll(other.tables.keySet());
        return all.stream()
                .filter(table -> !Objects.equals(tables.get(table), other.tables.get(table)))
                .toList();
    }
}
