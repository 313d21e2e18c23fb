package org.chancery.twin.ingest;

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
import org.chancery.twin.Fault;

/**
 * Aggregates faults so that they cannot flood the journal. In each window, a kind is emitted once per device, for a
 * bounded number of devices; the rest follow as totals. The window uses system time, because it protects the machine.
 * Thread-safe.
 */
final class Faults {

    static final Duration WINDOW = Duration.ofSeconds(10);
    static final int MOST_NAMED = 200;

    private record Key(String device, Fault.Kind kind) {}

    private final InstantSource clock;
    private final LongSupplier nanos;
    private final Map<Key, Fault> untold = new LinkedHashMap<>();
    private final Set<Key> named = new HashSet<>();
    private final Set<Key> told = new HashSet<>();
    private long windowBegan;

    Faults(InstantSource clock, LongSupplier nanos) {
        this.clock = clock;
        this.nanos = nanos;
        this.windowBegan = nanos.getAsLong();
    }

    /** Records a fault. An aggregate keeps the time and details of its first fault. */
    synchronized void note(String device, Fault.Kind kind, long count, Map<String, String> facts) {
        Key own = new Key(device, kind);
        boolean bounded = !device.isEmpty() && !isLoss(own);
        boolean beyond = bounded && !named.contains(own) && named.size() >= MOST_NAMED;
        if (bounded && !beyond) {
            named.add(own);
        }
        // Unattributed faults are visible to everyone, so drop the details: they may name a household device.
        Key key = beyond ? new Key("", kind) : own;
        untold.merge(
                key,
                new Fault(key.device(), kind, clock.instant(), count, beyond ? Map.of("why", "many") : facts),
                (first, next) -> new Fault(first.device(), kind, first.at(), first.count() + count, first.facts()));
    }

    /** Removes and returns the faults that may be emitted now. */
    synchronized List<Fault> due() {
        if (nanos.getAsLong() - windowBegan >= WINDOW.toNanos()) {
            windowBegan = nanos.getAsLong();
            told.clear();
            named.retainAll(untold.keySet());
        }
        List<Fault> due = new ArrayList<>();
        for (Iterator<Map.Entry<Key, Fault>> each = untold.entrySet().iterator(); each.hasNext(); ) {
            Map.Entry<Key, Fault> next = each.next();
            if (told.add(next.getKey()) || isLoss(next.getKey())) {
                due.add(next.getValue());
                each.remove();
            }
        }
        return due;
    }

    /** Removes and returns all faults regardless of the window, for shutdown. */
    synchronized List<Fault> all() {
        told.clear();
        return due();
    }

    /**
     * Returns whether this is a gap. A gap is committed with the message that reveals it, or a crash would hide it; so
     * it cannot flood the journal.
     */
    private static boolean isLoss(Key key) {
        return key.kind() == Fault.Kind.GAP;
    }
}
