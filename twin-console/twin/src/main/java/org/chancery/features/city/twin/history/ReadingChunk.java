package org.chancery.features.city.twin.history;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.features.city.twin.journal.BinaryDecoder;
import org.chancery.features.city.twin.journal.BinaryEncoder;

/** The delta-encoded readings of one series in one segment. Not thread-safe. */
final class ReadingChunk {

    private static final ReadingQuality[] QUALITIES = ReadingQuality.values();

    private final BinaryEncoder out = new BinaryEncoder();
    private long entry;
    private long at;
    private long sequence;
    long earliest = Long.MAX_VALUE;
    long latest = Long.MIN_VALUE;

    /** True if any reading's timestamp is far from its arrival time. */
    boolean hasOutliers;

    void add(long inEntry, SensorReading reading) {
        long millis = reading.at().toEpochMilli();
        out.writeLong(inEntry - entry).writeLong(millis - at).writeLong(reading.sequence() - sequence);
        out.writeValue(reading.value()).writeLong(reading.quality().ordinal());
        entry = inEntry;
        at = millis;
        sequence = reading.sequence();
        earliest = Math.min(earliest, millis);
        latest = Math.max(latest, millis);
    }

    /** Returns the time of the last added reading, in epoch milliseconds. */
    long lastTimestamp() {
        return at;
    }

    byte[] toBytes() {
        return out.toBytes();
    }

    /** Computes a CRC, because SQLite does not detect a changed byte within a value. */
    static int checksum(byte[] packed) {
        CRC32 sum = new CRC32();
        sum.update(packed);
        return (int) sum.getValue();
    }

    static List<TwinHistoryStore.IndexedReading> decode(SeriesKey series, byte[] packed) {
        List<TwinHistoryStore.IndexedReading> all = new ArrayList<>();
        long entry = 0;
        long at = 0;
        long sequence = 0;
        for (BinaryDecoder in = new BinaryDecoder(packed); in.hasMore(); ) {
            entry += in.readLong();
            at += in.readLong();
            sequence += in.readLong();
            Instant when = Instant.ofEpochMilli(at);
            all.add(new TwinHistoryStore.IndexedReading(
                    entry,
                    new SensorReading(
                            series.device(),
                            series.attribute(),
                            when,
                            in.readValue(),
                            sequence,
                            QUALITIES[in.readInt()])));
        }
        return all;
    }
}
