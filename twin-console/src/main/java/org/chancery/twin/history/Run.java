package org.chancery.twin.history;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32;
import org.chancery.twin.Quality;
import org.chancery.twin.Reading;
import org.chancery.twin.journal.Packer;
import org.chancery.twin.journal.Unpacker;

/** The delta-encoded readings of one series in one segment. Not thread-safe. */
final class Run {

    private static final Quality[] QUALITIES = Quality.values();

    private final Packer out = new Packer();
    private long entry;
    private long at;
    private long sequence;
    long earliest = Long.MAX_VALUE;
    long latest = Long.MIN_VALUE;

    /** True if any reading's timestamp is far from its arrival time. */
    boolean strays;

    void add(long inEntry, Reading reading) {
        long millis = reading.at().toEpochMilli();
        out.number(inEntry - entry).number(millis - at).number(reading.sequence() - sequence);
        out.value(reading.value()).number(reading.quality().ordinal());
        entry = inEntry;
        at = millis;
        sequence = reading.sequence();
        earliest = Math.min(earliest, millis);
        latest = Math.max(latest, millis);
    }

    /** Returns the time of the last added reading, in epoch milliseconds. */
    long at() {
        return at;
    }

    byte[] packed() {
        return out.packed();
    }

    /** Computes a CRC, because SQLite does not detect a changed byte within a value. */
    static int checksum(byte[] packed) {
        CRC32 sum = new CRC32();
        sum.update(packed);
        return (int) sum.getValue();
    }

    static List<History.Placed> read(Series series, byte[] packed) {
        List<History.Placed> all = new ArrayList<>();
        long entry = 0;
        long at = 0;
        long sequence = 0;
        for (Unpacker in = new Unpacker(packed); in.hasMore(); ) {
            entry += in.number();
            at += in.number();
            sequence += in.number();
            Instant when = Instant.ofEpochMilli(at);
            all.add(new History.Placed(
                    entry,
                    new Reading(
                            series.device(), series.attribute(), when, in.value(), sequence, QUALITIES[in.small()])));
        }
        return all;
    }
}
