package org.chancery.twin.ingest;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Holds publishes from arrival until commit. Capacity is counted in messages. Thread-safe. */
final class Inbox {

    /** A long line counts as several messages, so that the capacity also bounds memory. */
    private static final int BYTES_OF_A_MESSAGE = 512;

    /** Prevents one publish of empty lines from filling the queue and locking out other clients. */
    private static final int SHORTEST_MESSAGE = 80;

    /** Backpressure applies only after data has been read. This limits the excess to 50 MB across all senders. */
    private static final int BEYOND_THE_ROOM = 100_000;

    private static final int MOST_AT_ONCE = 5_000;

    /**
     * One received publish.
     *
     * @param sender the authenticated login
     * @param again whether the DUP flag is set (MQTT 5, 3.3.1.1)
     * @param breaks changes whenever acknowledgements to this sender may have been lost
     * @param acknowledge may be called from any thread
     */
    record Parcel(String sender, byte[] payload, boolean again, long breaks, Instant arrived, Runnable acknowledge) {

        int messages() {
            int lines = 1;
            for (int i = 0; i < payload.length - 1; i++) {
                lines += payload[i] == '\n' ? 1 : 0;
            }
            return Math.clamp(lines, payload.length / BYTES_OF_A_MESSAGE, 1 + payload.length / SHORTEST_MESSAGE);
        }
    }

    private final int room;
    private final Deque<Parcel> parcels = new ArrayDeque<>();
    private long waiting;
    private long taken;
    private boolean woken;

    Inbox(int room) {
        this.room = room;
    }

    /** @return whether capacity remains; if not, the sender must be paused */
    boolean put(Parcel parcel) {
        int messages = parcel.messages();
        synchronized (this) {
            parcels.add(parcel);
            waiting += messages;
            notifyAll();
            return waiting < room;
        }
    }

    /** Returns whether the excess over capacity has reached its hard limit. */
    synchronized boolean overflows() {
        return waiting - room >= BEYOND_THE_ROOM;
    }

    /** Takes the oldest publishes, which stay pending until {@link #done}. May be empty after a wake-up or timeout. */
    synchronized List<Parcel> take(Duration patience) throws InterruptedException {
        if (parcels.isEmpty() && !woken) {
            TimeUnit.NANOSECONDS.timedWait(this, patience.toNanos());
        }
        woken = false;
        List<Parcel> oldest = new ArrayList<>();
        while (!parcels.isEmpty() && taken < MOST_AT_ONCE) {
            taken += parcels.peek().messages();
            oldest.add(parcels.poll());
        }
        return oldest;
    }

    synchronized void done() {
        waiting -= taken;
        taken = 0;
    }

    /** Discards all publishes. None was acknowledged, so the senders still have them. */
    synchronized void clear() {
        parcels.clear();
        waiting = 0;
        taken = 0;
    }

    synchronized void wake() {
        woken = true;
        notifyAll();
    }

    synchronized long waiting() {
        return waiting;
    }
}
