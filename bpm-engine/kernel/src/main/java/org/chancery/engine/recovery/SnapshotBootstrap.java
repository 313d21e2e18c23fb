package org.chancery.engine.recovery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.gate.AppliedLeafSet;
import org.chancery.engine.gate.CommitGate;
import org.chancery.ledger.ClusterMessaging;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerStatus;
import org.chancery.ledger.TreeHead;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Speeds up startup by loading rows instead of replaying leaves, if the database has less than half of the leaves that
 * an available state covers. The rows come from the local ledger state or, if that is lost too, from a snapshot whose
 * hash matches the one in this node's own ledger. Any failure falls back to replay.
 */
public final class SnapshotBootstrap {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotBootstrap.class);

    /** Loading rows is faster than replay, but always loads all of them. */
    private static final int MIN_SIZE_RATIO = 2;

    /** Snapshot intervals by which a busy ledger may grow before it records a snapshot's hash. */
    private static final int MAX_LAG_INTERVALS = 3;

    /** Total time to wait for the local ledger, which may never stop growing. */
    private static final long LEDGER_TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(10);

    /** Peers create and delete snapshots while the local ledger catches up. */
    private static final int MAX_FETCH_ATTEMPTS = 10;

    private static final long LEADER_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long POLL_MILLIS = 50;

    private final Ledger ledger;
    private final DataSource database;
    private final CommitGate gate;
    private final Path file;
    private final StateSnapshotDirectory snapshots;
    private final long snapshotInterval;

    /** Exists while a snapshot is read. If a snapshot exhausts the heap and the JVM exits, the next start avoids it. */
    private final Path readingMarker;

    private final long ledgerDeadline = System.nanoTime() + LEDGER_TIMEOUT_NANOS;
    /** Sizes at which a peer's snapshot contradicted the ledger. No other snapshot of that size is trusted. */
    private final Set<Long> disputed = new HashSet<>();

    /** Sizes of peer snapshots whose recorded hash has already been awaited. */
    private final Set<Long> tried = new HashSet<>();

    private SnapshotBootstrap(
            Ledger ledger, DataSource database, CommitGate gate, Path stateDirectory, long snapshotInterval) {
        this.ledger = ledger;
        this.database = database;
        this.gate = gate;
        this.file = LedgerStateStore.fileIn(stateDirectory);
        this.snapshots = StateSnapshotDirectory.in(stateDirectory);
        this.snapshotInterval = snapshotInterval;
        this.readingMarker = stateDirectory.resolve("reading-snapshot");
    }

    /**
     * Loads the database if worthwhile. May take minutes, or wait for the local ledger to catch up.
     *
     * @param database the ungated database, not yet in use
     * @param gate the closed gate
     */
    public static void run(EngineConfig config, Ledger ledger, DataSource database, CommitGate gate) {
        config.stateDirectory().ifPresent(stateDirectory -> {
            try {
                new SnapshotBootstrap(ledger, database, gate, stateDirectory, config.snapshotInterval()).run();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (LedgerDivergenceException foreignDatabase) {
                LOG.debug("Skipping the snapshot; recovery will reject this database", foreignDatabase);
            } catch (SQLException | IOException | RuntimeException | OutOfMemoryError e) {
                LOG.warn("The database could not be loaded from a snapshot; the ledger is replayed instead", e);
            }
        });
    }

    private void run() throws SQLException, IOException, InterruptedException {
        snapshots.deletePartialFiles();
        long applied = gate.appliedLeaves().watermark();
        Optional<StateSnapshotTransfer> transfer =
                ledger.messaging().map(members -> new StateSnapshotTransfer(members, snapshots, ledger.disk()));
        long ahead = Math.max(
                ledger.head().size(), transfer.isPresent() ? latestLeaderSnapshot(transfer.get(), applied == 0) : 0);
        if (!isWorthLoading(applied, ahead) || applied > 0 && ledger.head().size() == 0) {
            return;
        }
        // never overwrite another ledger's database that was configured by mistake
        new LedgerIdentityCheck(ledger, database, gate.appliedLeaves()).verify();
        try (LedgerStateStore state = LedgerStateStore.open(ledger, gate.schema(), database, Optional.of(file))) {
            if (Files.deleteIfExists(readingMarker)) {
                LOG.warn("The last start ended while it read a snapshot; the ledger is replayed instead");
            } else {
                restoreFromSnapshots(state, transfer);
            }
            if (isWorthLoading(applied, state.size())) {
                loadDatabase(state);
            }
        }
    }

    private static boolean isWorthLoading(long applied, long offered) {
        return offered / MIN_SIZE_RATIO > applied;
    }

    /** Returns the size of the leader's latest snapshot, which may be ahead of the local ledger. */
    private long latestLeaderSnapshot(StateSnapshotTransfer transfer, boolean empty) throws InterruptedException {
        ClusterMessaging members = ledger.messaging().orElseThrow();
        long deadline = System.nanoTime() + (empty ? LEADER_TIMEOUT_NANOS : 0);
        while (members.leader().isEmpty() && System.nanoTime() < deadline) {
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
        return members.leader()
                .filter(leader -> !leader.equals(members.self()))
                .flatMap(leader -> transfer.sizes(leader).stream().findFirst())
                .orElse(0L);
    }

    private void restoreFromSnapshots(LedgerStateStore state, Optional<StateSnapshotTransfer> transfer)
            throws InterruptedException {
        for (long size : snapshots.sizes()) {
            if (isWorthLoading(state.size(), size)) {
                Optional<RecordedStateHashFinder.RecordedHash> recorded = awaitRecordedHash(size);
                if (recorded.isPresent()) {
                    installSnapshot(state, size, recorded.get(), "this node");
                }
            }
        }
        for (int attempt = 0; transfer.isPresent() && attempt < MAX_FETCH_ATTEMPTS; attempt++) {
            int before = tried.size();
            fetchFromPeers(state, transfer.get());
            if (tried.size() == before) {
                return;
            }
        }
    }

    /**
     * Tries the newest snapshot first. A node should not confirm its own recorded hash, so its snapshot is used only if
     * no other peer has one of that size, and only after all other offers.
     */
    private void fetchFromPeers(LedgerStateStore state, StateSnapshotTransfer transfer) throws InterruptedException {
        Map<Long, List<String>> offers = transfer.findOffers();
        long maxSize = Math.max(
                leaderSize(), latestLeaderSnapshot(transfer, false)); // the leader's reported head may be a second old
        List<SnapshotOffer> unconfirmed = new ArrayList<>();
        for (Map.Entry<Long, List<String>> offered : offers.entrySet()) {
            long size = offered.getKey();
            if (size % snapshotInterval != 0 || size > maxSize || !isWorthLoading(state.size(), size)) {
                continue; // not a plausible or useful size
            }
            Optional<RecordedStateHashFinder.RecordedHash> recorded =
                    tried.add(size) ? awaitRecordedHash(size) : new RecordedStateHashFinder(ledger, size).find();
            if (recorded.isPresent()) {
                String recorder = recorded.get().node().replace("engine", "voter");
                List<String> others = offered.getValue().stream()
                        .filter(other -> !other.equals(recorder))
                        .toList();
                if (others.isEmpty()) {
                    unconfirmed.add(new SnapshotOffer(size, recorded.get(), offered.getValue()));
                } else {
                    fetch(state, transfer, new SnapshotOffer(size, recorded.get(), others));
                }
            }
        }
        for (SnapshotOffer last : unconfirmed) {
            fetch(state, transfer, last);
        }
    }

    /** A snapshot and the peers that have it. */
    private record SnapshotOffer(long size, RecordedStateHashFinder.RecordedHash recorded, List<String> members) {}

    private void fetch(LedgerStateStore state, StateSnapshotTransfer transfer, SnapshotOffer offer) {
        for (String member : offer.members()) {
            if (!ledger.memberScope().isShared() // any one organisation could have recorded the hash
                    && isWorthLoading(state.size(), offer.size())
                    && !disputed.contains(offer.size())
                    && fetch(transfer, member, offer.size())) {
                installSnapshot(state, offer.size(), offer.recorded(), member);
            }
        }
    }

    private boolean fetch(StateSnapshotTransfer transfer, String other, long size) {
        try {
            snapshots.add(size, part -> transfer.fetch(other, size, part));
            return true;
        } catch (IOException e) {
            LOG.warn("Cannot download from {} its snapshot of {} entries: {}", other, size, e.getMessage());
            return false;
        }
    }

    /** Returns the leader's last known ledger size, which no valid snapshot can exceed. */
    private long leaderSize() {
        return ledger.status().peers().stream()
                .filter(peer -> peer.role() == LedgerStatus.Role.LEADER)
                .flatMap(peer -> peer.head().stream())
                .mapToLong(TreeHead::size)
                .findFirst()
                .orElse(Long.MAX_VALUE);
    }

    private Optional<RecordedStateHashFinder.RecordedHash> awaitRecordedHash(long size) throws InterruptedException {
        Optional<RecordedStateHashFinder.RecordedHash> recorded = new RecordedStateHashFinder(ledger, size)
                .await(size + MAX_LAG_INTERVALS * snapshotInterval, ledgerDeadline);
        if (recorded.isEmpty()) {
            LOG.info("The ledger has no state hash for {} entries; that snapshot is not used", size);
        }
        return recorded;
    }

    private void installSnapshot(
            LedgerStateStore state, long size, RecordedStateHashFinder.RecordedHash recorded, String from) {
        try {
            Files.writeString(readingMarker, from);
            state.installSnapshot(
                    size,
                    recorded.total(),
                    (schema, sink) -> StateSnapshotCodec.read(
                            snapshots.file(size), ledger.leaf(size - 1).id(), schema, ledger.cipher(), sink));
            LOG.info(
                    "The state after {} entries was loaded from a snapshot of {}; its hash matches the ledger",
                    size,
                    from);
        } catch (IOException
                | RuntimeException
                | LinkageError
                | OutOfMemoryError e) { // the file is untrusted and may cause any failure
            deleteSnapshot(size);
            if (state.isClosed()) {
                throw new IllegalStateException("the ledger state file cannot be written", e);
            }
            if (e instanceof LedgerStateStore.HashMismatchException) {
                disputed.add(size);
            }
            LOG.error(
                    "The snapshot of {} after {} entries is not used: {}. Nothing is lost; another one is tried, or the"
                            + " ledger is replayed",
                    from,
                    size,
                    e.getMessage());
        } finally {
            readingMarker.toFile().delete();
        }
    }

    private void deleteSnapshot(long size) {
        try {
            snapshots.remove(size);
        } catch (IOException e) {
            LOG.warn("The snapshot {} could not be deleted", snapshots.file(size), e);
        }
    }

    private void loadDatabase(LedgerStateStore state) throws SQLException {
        try (Connection connection = database.getConnection()) {
            gate.appliedLeaves()
                    .replaceWith(new AppliedLeafSet()); // reset first, so that no leaf is skipped after a failure
            try {
                long rows = new BulkRowLoader(database, connection, gate.schema(), state).load();
                LOG.info(
                        "The database was loaded with {} rows from the ledger's first {} entries; {} more are"
                                + " replayed",
                        rows,
                        state.size(),
                        ledger.head().size() - state.size());
            } finally {
                gate.appliedLeaves().replaceWith(SchemaInstaller.loadAppliedOrClear(connection, gate.schema()));
                connection.rollback();
            }
        }
    }
}
