package org.chancery.engine.replay;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.chancery.engine.Integrity.Agreement;
import org.chancery.engine.StateHash;
import org.chancery.ledger.DiskSpace;
import org.chancery.ledger.Ledger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes periodic state snapshots for new or recovering members, and compares each with the hash recorded in the
 * ledger. Files are written on a background thread that sleeps twice as long as it works.
 */
final class Snapshots implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Snapshots.class);
    private static final int REST = 2;
    private static final long NANOS = 1_000_000;
    private static final Duration ENDING = Duration.ofSeconds(30);

    private final Ledger ledger;
    private final SnapshotFolder folder;
    private final InstantSource clock;
    private Optional<Thread> writing = Optional.empty();
    private volatile Optional<StateHash> last = Optional.empty();
    private volatile SortedMap<String, Agreement> found = new TreeMap<>();
    private Optional<RecordedState> recorded = Optional.empty();
    private volatile boolean stopped;

    Snapshots(Ledger ledger, SnapshotFolder folder, InstantSource clock) {
        this.ledger = ledger;
        this.folder = folder;
        this.clock = clock;
    }

    /** Returns the hash of the latest snapshot state, which the leader records in the ledger. Thread-safe. */
    Optional<StateHash> last() {
        return last;
    }

    /** Takes ownership of a state and closes it once its file is written. */
    synchronized void reached(FrozenState state) {
        last = Optional.of(state.hash());
        recorded = Optional.of(new RecordedState(ledger, state.size()));
        if (stopped || writing.filter(Thread::isAlive).isPresent()) {
            state.close(); // skip this snapshot; another will follow
            return;
        }
        writing = Optional.of(Thread.ofPlatform()
                .name("snapshot")
                .daemon()
                .priority(Thread.MIN_PRIORITY)
                .start(() -> write(state)));
    }

    private void write(FrozenState state) {
        try (state) {
            requireRoom();
            folder.add(state.size(), file -> SnapshotFile.write(file, state, ledger.cipher(), this::rest));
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

    private void rest(long worked) throws IOException {
        requireRoom();
        synchronized (this) {
            try {
                if (!stopped) {
                    wait(Math.max(1, REST * worked / NANOS));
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

    private void requireRoom() throws IOException {
        requireRoom(ledger.disk());
    }

    /** A snapshot must not push free disk space down to the minimum. */
    static void requireRoom(DiskSpace disk) throws IOException {
        if (disk.free() < 2 * disk.floor()) {
            throw new IOException("the disk is nearly full; " + disk.words());
        }
    }

    /** Compares the latest state with its hash in the ledger, once that is recorded. Polled by a single thread. */
    void compare() {
        Optional<StateHash> mine;
        Optional<RecordedState> theirs;
        synchronized (this) {
            mine = last;
            theirs = recorded;
        }
        theirs.flatMap(RecordedState::find).ifPresent(told -> {
            long size = mine.orElseThrow().size();
            boolean same = told.total().equals(mine.get().total());
            if (!same && !found.containsKey(told.node())) {
                LOG.error(
                        "The state hash after {} entries that {} recorded in the ledger differs from this node's. One of the"
                                + " two nodes is at fault",
                        size,
                        told.node());
            }
            found = new TreeMap<>(
                    same ? Map.of() : Map.of(told.node(), new Agreement(size, clock.instant(), Agreement.SOMEWHERE)));
        });
    }

    /** Returns the nodes that recorded a different state hash; empty if all agree. */
    SortedMap<String, Agreement> found() {
        return found;
    }

    @Override
    public void close() {
        Optional<Thread> last;
        synchronized (this) {
            stopped = true;
            last = writing;
            notifyAll();
        }
        try {
            if (last.isPresent() && !last.get().join(ENDING)) {
                LOG.warn("A snapshot is still being written");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
