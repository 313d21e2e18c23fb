package org.chancery.features.city.twin.ingest;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import org.chancery.features.city.twin.IngestFault;

/**
 * Aggregates faults so that they cannot flood the journal. In each window, a kind is emitted once per device, for a
 * bounded number of devices; the rest follow as totals. The window uses system time, because it protects the machine.
 * Thread-safe.
 */
final class DeviceFaultThrottle {

    static final Duration WINDOW = Duration.ofSeconds(10);
    static final int MAX_ATTRIBUTED = 200;

    private record Key(String device, IngestFault.Kind kind) {}

    private final InstantSource clock;
    private final LongSupplier nanos;
    private final Map<Key, IngestFault> pending = new LinkedHashMap<>();
    private final Set<Key> attributed = new HashSet<>();
    private final Set<Key> emitted = new HashSet<>();
    private long windowStart;

    DeviceFaultThrottle(InstantSource clock, LongSupplier nanos) {
        this.clock = clock;
        this.nanos = nanos;
        this.windowStart = nanos.getAsLong();
    }

    /** Records a fault. An aggregate keeps the time and details of its first fault. */
    synchronized void record(String device, IngestFault.Kind kind, long count, Map<String, String> details) {
        Key deviceKey = new Key(device, kind);
        boolean bounded = !device.isEmpty() && !isLoss(deviceKey);
        boolean overLimit = bounded && !attributed.contains(deviceKey) && attributed.size() >= MAX_ATTRIBUTED;
        if (bounded && !overLimit) {
            attributed.add(deviceKey);
        }
        // Unattributed faults are visible to everyone, so drop the details: they may name a household device.
        Key key = overLimit ? new Key("", kind) : deviceKey;
        pending.merge(
                key,
                new IngestFault(
                        key.device(), kind, clock.instant(), count, overLimit ? Map.of("why", "many") : details),
                (first, next) ->
                        new IngestFault(first.device(), kind, first.at(), first.count() + count, first.details()));
    }

    /** Removes and returns the faults that may be emitted now. */
    synchronized List<IngestFault> drainDue() {
        if (nanos.getAsLong() - windowStart >= WINDOW.toNanos()) {
            windowStart = nanos.getAsLong();
            emitted.clear();
            attributed.retainAll(pending.keySet());
        }
        List<IngestFault> due = new ArrayList<>();
        for (Iterator<Map.Entry<Key, IngestFault>> iterator = pending.entrySet().iterator(); iterator.hasNext(); ) {
            Map.Entry<Key, IngestFault> next = iterator.next();
            if (emitted.add(next.getKey()) || isLoss(next.getKey())) {
                due.add(next.getValue());
                iterator.remove();
            }
        }
        return due;
    }

    /** Removes and returns all faults regardless of the window, for shutdown. */
    synchronized List<IngestFault> drainAll() {
        emitted.clear();
        return drainDue();
    }

    /**
     * Returns whether this is a gap. A gap is committed with the message that reveals it, or a crash would hide it; so
     * it cannot flood the journal.
     */
    private static boolean isLoss(Key key) {
        return key.kind() == IngestFault.Kind.GAP;
    }
}
