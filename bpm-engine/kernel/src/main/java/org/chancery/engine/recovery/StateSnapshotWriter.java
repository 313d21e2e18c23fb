package org.chancery.engine.recovery;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.chancery.engine.api.concurrent.DaemonThreads;
import org.chancery.engine.api.integrity.IntegrityService.PeerComparison;
import org.chancery.engine.api.integrity.StateHash;
import org.chancery.ledger.DiskSpace;
import org.chancery.ledger.Ledger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes periodic state snapshots for new or recovering members, and compares each with the hash recorded in the
 * ledger. Files are written on a background thread that sleeps twice as long as it works.
 */
final class StateSnapshotWriter implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(StateSnapshotWriter.class);
    private static final int SLEEP_FACTOR = 2;
    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(30);

    private final Ledger ledger;
    private final StateSnapshotDirectory directory;
    private final InstantSource clock;
    private Optional<Thread> writer = Optional.empty();
    private volatile Optional<StateHash> last = Optional.empty();
    private volatile SortedMap<String, PeerComparison> disagreements = new TreeMap<>();
    private Optional<RecordedStateHashFinder> recorded = Optional.empty();
    private volatile boolean stopped;

    StateSnapshotWriter(Ledger ledger, StateSnapshotDirectory directory, InstantSource clock) {
        this.ledger = ledger;
        this.directory = directory;
        this.clock = clock;
    }

    /** Returns the hash of the latest snapshot state, which the leader records in the ledger. Thread-safe. */
    Optional<StateHash> latest() {
        return last;
    }

    /** Takes ownership of a state and closes it once its file is written. */
    synchronized void submit(FrozenState state) {
        last = Optional.of(state.hash());
        recorded = Optional.of(new RecordedStateHashFinder(ledger, state.size()));
        if (stopped || writer.filter(Thread::isAlive).isPresent()) {
            state.close(); // skip this snapshot; another will follow
            return;
        }
        writer = Optional.of(
                DaemonThreads.named("snapshot").priority(Thread.MIN_PRIORITY).start(() -> write(state)));
    }

    private void write(FrozenState state) {
        try (state) {
            requireDiskSpace();
            directory.add(state.size(), file -> StateSnapshotCodec.write(file, state, ledger.cipher(), this::throttle));
            LOG.info("A snapshot of the state after {} entries was written", state.size());
        } catch (IOException | RuntimeException e) {
            if (!stopped) {
                LOG.warn(
                        "No snapshot of the state after {} entries was written: {}. Nothing is lost; a node that needs one"
                                + " will use another",
                        state.size(),
                        e.getMessage());
            }
        }
    }

    private void throttle(long workedNanos) throws IOException {
        requireDiskSpace();
        synchronized (this) {
            try {
                if (!stopped) {
                    wait(Math.max(1, SLEEP_FACTOR * workedNanos / NANOS_PER_MILLI));
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted");
            }
        }
        if (stopped) {
            throw new IOException("the node is stopping");
        }
    }

    private void requireDiskSpace() throws IOException {
        requireDiskSpace(ledger.disk());
    }

    /** A snapshot must not push free disk space down to the minimum. */
    static void requireDiskSpace(DiskSpace disk) throws IOException {
        if (disk.free() < 2 * disk.minFree()) {
            throw new IOException("the disk is nearly full; " + disk.describe());
        }
    }

    /** Compares the latest state with its hash in the ledger, once that is recorded. Polled by a single thread. */
    void compareWithLedger() {
        Optional<StateHash> local;
        Optional<RecordedStateHashFinder> finder;
        synchronized (this) {
            local = last;
            finder = recorded;
        }
        finder.flatMap(RecordedStateHashFinder::find).ifPresent(recordedHash -> {
            long size = local.orElseThrow().size();
            boolean same = recordedHash.total().equals(local.get().total());
            if (!same && !disagreements.containsKey(recordedHash.node())) {
                LOG.error(
                        "The state hash after {} entries that {} recorded in the ledger differs from this node's. One of the"
                                + " two nodes is at fault",
                        size,
                        recordedHash.node());
            }
            disagreements = new TreeMap<>(
                    same
                            ? Map.of()
                            : Map.of(
                                    recordedHash.node(),
                                    new PeerComparison(size, clock.instant(), PeerComparison.UNKNOWN_TABLES)));
        });
    }

    /** Returns the nodes that recorded a different state hash; empty if all agree. */
    SortedMap<String, PeerComparison> disagreements() {
        return disagreements;
    }

    @Override
    public void close() {
        Optional<Thread> last;
        synchronized (this) {
            stopped = true;
            last = writer;
            notifyAll();
        }
        try {
            if (last.isPresent() && !last.get().join(SHUTDOWN_TIMEOUT)) {
                LOG.warn("A snapshot is still being written");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
