package org.chancery.perf.ledger;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicReference;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerEntry;
import org.chancery.perf.LatencyHistogram;

/** Appends to our three-voter group with one thread per outstanding append, as the engine does. */
final class LedgerTarget implements AppendTarget {

    /** About one sixth of an engine record is its encrypted private part. */
    private static final int PRIVATE_PART_DIVISOR = 6;

    private final Ledger ledger;
    private final int bytes;

    /** @param bytes the size of an entry, including its public and private parts */
    LedgerTarget(Ledger ledger, int bytes) {
        this.ledger = ledger;
        this.bytes = bytes;
    }

    @Override
    public Block run(int outstanding, long nanos) throws InterruptedException {
        long term = ledger.writableTerm().orElseThrow(() -> new IllegalStateException("voter-1 does not lead"));
        LatencyHistogram latencies = new LatencyHistogram();
        AtomicReference<Optional<RuntimeException>> failed = new AtomicReference<>(Optional.empty());
        long start = System.nanoTime();
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < outstanding; i++) {
            threads.add(Thread.ofVirtual().start(() -> {
                try {
                    appendUntil(start + nanos, term, latencies);
                } catch (RuntimeException e) {
                    failed.compareAndSet(Optional.empty(), Optional.of(e));
                }
            }));
        }
        for (Thread thread : threads) {
            thread.join();
        }
        failed.get().ifPresent(e -> {
            throw new IllegalStateException("an append was rejected", e);
        });
        return Block.of(latencies, System.nanoTime() - start);
    }

    private void appendUntil(long deadline, long term, LatencyHistogram latencies) {
        for (long now = System.nanoTime(); now < deadline; ) {
            ledger.append(randomEntry(bytes), term);
            long done = System.nanoTime();
            latencies.record(done - now);
            now = done;
        }
    }

    /** Creates an entry with a JSON line of random letters and incompressible random bytes. */
    static LedgerEntry randomEntry(int bytes) {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        UUID id = new UUID(random.nextLong(), random.nextLong());
        byte[] privatePart = new byte[bytes / PRIVATE_PART_DIVISOR];
        random.nextBytes(privatePart);
        StringBuilder text =
                new StringBuilder(bytes).append("{\"id\":\"").append(id).append("\",\"text\":\"");
        while (text.length() < bytes - privatePart.length - 2) {
            text.append((char) ('a' + random.nextInt(26)));
        }
        return new LedgerEntry(id, text.append("\"}").toString().getBytes(StandardCharsets.UTF_8), privatePart);
    }
}
