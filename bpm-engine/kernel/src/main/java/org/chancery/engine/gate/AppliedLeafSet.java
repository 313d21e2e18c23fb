package org.chancery.engine.gate;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * The leaves applied to the database: all leaves below a watermark, plus some above it, because commits may complete
 * out of log order. Thread-safe.
 */
public final class AppliedLeafSet {

    /** Without a fetch size, PostgreSQL returns all rows at once. */
    private static final int FETCH_SIZE = 10_000;

    private static final int MAX_GAP_MILLIS = 50;

    private final TreeSet<Long> aboveWatermark = new TreeSet<>();
    private long watermark;

    /** Returns the set of all leaves below the index; empty if the index is not positive. */
    public static AppliedLeafSet allBelow(long index) {
        AppliedLeafSet all = new AppliedLeafSet();
        all.watermark = Math.max(0, index);
        return all;
    }

    /** Loads the set from the leaf markers in the database. */
    public static AppliedLeafSet load(Connection connection) throws SQLException {
        AppliedLeafSet applied = allBelow(LeafMarkerRepository.findFirstRetained(connection));
        try (PreparedStatement query = connection.prepareStatement("select LEAF_ from CH_LEAF order by LEAF_")) {
            query.setFetchSize(FETCH_SIZE);
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    applied.add(rows.getLong(1));
                }
            }
        }
        return applied;
    }

    /** Replaces the contents, after the database was found to contain different leaves. */
    public void replaceWith(AppliedLeafSet other) {
        AppliedLeafSet snapshot = other.copy();
        synchronized (this) {
            watermark = snapshot.watermark;
            aboveWatermark.clear();
            aboveWatermark.addAll(snapshot.aboveWatermark);
        }
    }

    /** Returns a snapshot of this set. */
    public synchronized AppliedLeafSet copy() {
        AppliedLeafSet copy = new AppliedLeafSet();
        copy.watermark = watermark;
        copy.aboveWatermark.addAll(aboveWatermark);
        return copy;
    }

    /** Returns the union of both sets. */
    public AppliedLeafSet union(AppliedLeafSet other) {
        AppliedLeafSet both = copy();
        AppliedLeafSet otherCopy = other.copy();
        both.watermark = Math.max(both.watermark, otherCopy.watermark);
        both.aboveWatermark.addAll(otherCopy.aboveWatermark);
        both.aboveWatermark.headSet(both.watermark).clear();
        while (both.aboveWatermark.remove(both.watermark)) {
            both.watermark++;
        }
        return both;
    }

    public synchronized void add(long leaf) {
        if (leaf == watermark) {
            watermark++;
            while (aboveWatermark.remove(watermark)) {
                watermark++;
            }
        } else if (leaf > watermark) {
            aboveWatermark.add(leaf);
        }
    }

    public synchronized boolean contains(long leaf) {
        return leaf < watermark || aboveWatermark.contains(leaf);
    }

    /** Returns the index below which every leaf is applied. */
    public synchronized long watermark() {
        return watermark;
    }

    /** Returns the watermark, after waiting briefly for it to pass the leaves that are applied now. */
    long awaitNoGaps() {
        long target = upperBound();
        for (int waited = 0; watermark() < target && waited < MAX_GAP_MILLIS; waited++) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        }
        return watermark();
    }

    /** Counts the leaves in {@code [from, to)} that are not applied. */
    public synchronized long countMissing(long from, long to) {
        long first = Math.max(from, watermark);
        return first >= to ? 0 : to - first - aboveWatermark.subSet(first, to).size();
    }

    /** Returns the highest applied index plus one, or 0 if the set is empty. */
    public synchronized long upperBound() {
        return aboveWatermark.isEmpty() ? watermark : aboveWatermark.last() + 1;
    }
}
