package org.chancery.engine.gate;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.TreeSet;

/**
 * The leaves applied to the database: all leaves below a watermark, plus some above it, because commits may complete
 * out of log order. Thread-safe.
 */
public final class HeldLeaves {

    /** Without a fetch size, PostgreSQL returns all rows at once. */
    private static final int FETCHED = 10_000;

    private final TreeSet<Long> beyond = new TreeSet<>();
    private long below;

    /** Returns the set of all leaves below the index; empty if the index is not positive. */
    public static HeldLeaves allBelow(long index) {
        HeldLeaves all = new HeldLeaves();
        all.below = Math.max(0, index);
        return all;
    }

    /** Loads the set from the leaf markers in the database. */
    public static HeldLeaves load(Connection connection) throws SQLException {
        HeldLeaves held = new HeldLeaves();
        try (PreparedStatement query = connection.prepareStatement("select LEAF_ from CH_LEAF order by LEAF_")) {
            query.setFetchSize(FETCHED);
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    held.add(rows.getLong(1));
                }
            }
        }
        return held;
    }

    /** Replaces the contents, after the database was found to contain different leaves. */
    public void become(HeldLeaves those) {
        HeldLeaves now = those.copy();
        synchronized (this) {
            below = now.below;
            beyond.clear();
            beyond.addAll(now.beyond);
        }
    }

    /** Returns a snapshot of this set. */
    public synchronized HeldLeaves copy() {
        HeldLeaves copy = new HeldLeaves();
        copy.below = below;
        copy.beyond.addAll(beyond);
        return copy;
    }

    /** Returns the union of both sets. */
    public HeldLeaves and(HeldLeaves those) {
        HeldLeaves both = copy();
        HeldLeaves others = those.copy();
        both.below = Math.max(both.below, others.below);
        both.beyond.addAll(others.beyond);
        both.beyond.headSet(both.below).clear();
        while (both.beyond.remove(both.below)) {
            both.below++;
        }
        return both;
    }

    public synchronized void add(long leaf) {
        if (leaf == below) {
            below++;
            while (beyond.remove(below)) {
                below++;
            }
        } else if (leaf > below) {
            beyond.add(leaf);
        }
    }

    public synchronized boolean has(long leaf) {
        return leaf < below || beyond.contains(leaf);
    }

    /** Returns the index below which every leaf is applied. */
    public synchronized long below() {
        return below;
    }

    /** Counts the leaves in {@code [from, to)} that are not applied. */
    public synchronized long missing(long from, long to) {
        long first = Math.max(from, below);
        return first >= to ? 0 : to - first - beyond.subSet(first, to).size();
    }

    /** Returns the highest applied index plus one, or 0 if the set is empty. */
    public synchronized long top() {
        return beyond.isEmpty() ? below : beyond.last() + 1;
    }
}
