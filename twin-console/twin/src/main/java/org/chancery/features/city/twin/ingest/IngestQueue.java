package org.chancery.features.city.twin.ingest;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Holds publishes from arrival until commit. Capacity is counted in messages. Thread-safe. */
final class IngestQueue {

    /** A long line counts as several messages, so that the capacity also bounds memory. */
    private static final int BYTES_PER_MESSAGE = 512;

    /** Prevents one publish of empty lines from filling the queue and locking out other clients. */
    private static final int MIN_MESSAGE_BYTES = 80;

    /** Backpressure applies only after data has been read. This limits the excess to 50 MB across all senders. */
    private static final int MAX_OVERFLOW = 100_000;

    private static final int MAX_BATCH_SIZE = 5_000;

    /**
     * One received publish.
     *
     * @param sender the authenticated login
     * @param topic empty for HTTP
     * @param duplicate whether the DUP flag is set (MQTT 5, 3.3.1.1)
     * @param connectionEpoch changes whenever acknowledgements to this sender may have been lost
     * @param acknowledge may be called from any thread
     */
    record Delivery(
            String sender,
            String topic,
            byte[] payload,
            boolean duplicate,
            long connectionEpoch,
            Instant arrivedAt,
            Runnable acknowledge) {

        /** Returns whether the payload starts like JSON, which a signed message never does. */
        boolean isJson() {
            int first = IntStream.range(0, payload.length)
                    .map(i -> payload[i])
                    .filter(character -> !Character.isWhitespace(character))
                    .findFirst()
                    .orElse(0);
            return first == '{' || first == '[';
        }

        int messageCount() {
            int lines = 1;
            for (int i = 0; i < payload.length - 1; i++) {
                lines += payload[i] == '\n' ? 1 : 0;
            }
            return Math.clamp(lines, payload.length / BYTES_PER_MESSAGE, 1 + payload.length / MIN_MESSAGE_BYTES);
        }
    }

    private final int capacity;
    private final Deque<Delivery> deliveries = new ArrayDeque<>();
    private long pending;
    private long taken;
    private boolean woken;

    IngestQueue(int capacity) {
        this.capacity = capacity;
    }

    /** @return whether capacity remains; if not, the sender must be paused */
    boolean put(Delivery delivery) {
        int messages = delivery.messageCount();
        synchronized (this) {
            deliveries.add(delivery);
            pending += messages;
            notifyAll();
            return pending < capacity;
        }
    }

    /** Returns whether the excess over capacity has reached its hard limit. */
    synchronized boolean isOverflowing() {
        return pending - capacity >= MAX_OVERFLOW;
    }

    /**
     * Takes the oldest publishes, which stay pending until {@link #markCommitted}. May be empty after a wake-up or
     * timeout.
     */
    synchronized List<Delivery> take(Duration timeout) throws InterruptedException {
        if (deliveries.isEmpty() && !woken) {
            TimeUnit.NANOSECONDS.timedWait(this, timeout.toNanos());
        }
        woken = false;
        List<Delivery> batch = new ArrayList<>();
        while (!deliveries.isEmpty() && taken < MAX_BATCH_SIZE) {
            taken += deliveries.peek().messageCount();
            batch.add(deliveries.poll());
        }
        return batch;
    }

    synchronized void markCommitted() {
        pending -= taken;
        taken = 0;
    }

    /** Discards all publishes. None was acknowledged, so the senders still have them. */
    synchronized void clear() {
        deliveries.clear();
        pending = 0;
        taken = 0;
    }

    synchronized void wake() {
        woken = true;
        notifyAll();
    }

    synchronized long pending() {
        return pending;
    }
}
