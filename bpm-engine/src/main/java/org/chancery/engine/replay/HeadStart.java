package org.chancery.engine.replay;

import java.io.IOException;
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
import org.chancery.engine.EngineConfig;
import org.chancery.engine.gate.Gate;
import org.chancery.engine.gate.HeldLeaves;
import org.chancery.engine.image.Schema;
import org.chancery.engine.image.Table;
import org.chancery.ledger.Head;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerStatus;
import org.chancery.ledger.Members;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Speeds up startup by loading rows instead of replaying leaves, if the database has less than half of the leaves that
 * an available state covers. The rows come from the local ledger state or, if that is lost too, from a snapshot whose
 * hash matches the one in this node's own ledger. Any failure falls back to replay.
 */
public final class HeadStart {

    private static final Logger LOG = LoggerFactory.getLogger(HeadStart.class);

    /** Loading rows is faster than replay, but always loads all of them. */
    private static final int WORTH = 2;

    /** Snapshot intervals by which a busy ledger may grow before it records a snapshot's hash. */
    private static final int LATE = 3;

    /** Total time to wait for the local ledger, which may never stop growing. */
    private static final long WAITING_NANOS = TimeUnit.MINUTES.toNanos(10);

    /** Peers create and delete snapshots while the local ledger catches up. */
    private static final int ASKINGS = 10;

    private static final long LEADER_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long LOOK_AGAIN_MILLIS = 50;

    private final Ledger ledger;
    private final DataSource database;
    private final Gate gate;
    private final Path file;
    private final SnapshotFolder folder;
    private final long every;
    private final long waitingEnds = System.nanoTime() + WAITING_NANOS;
    /** Sizes at which a peer's snapshot contradicted the ledger. No other snapshot of that size is trusted. */
    private final Set<Long> disputed = new HashSet<>();

    /** Sizes of peer snapshots whose recorded hash has already been awaited. */
    private final Set<Long> tried = new HashSet<>();

    private HeadStart(Ledger ledger, DataSource database, Gate gate, Path kept, long every) {
        this.ledger = ledger;
        this.database = database;
        this.gate = gate;
        this.file = LedgerState.in(kept);
        this.folder = SnapshotFolder.in(kept);
        this.every = every;
    }

    /**
     * Loads the database if worthwhile. May take minutes, or wait for the local ledger to catch up.
     *
     * @param database the ungated database, not yet in use
     * @param gate the closed gate
     */
    public static void take(EngineConfig config, Ledger ledger, DataSource database, Gate gate) {
        config.stateFolder().ifPresent(kept -> {
            try {
                new HeadStart(ledger, database, gate, kept, config.snapshotEach()).take();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (Divergence notOurs) {
                LOG.debug("Skipping the snapshot; recovery will reject this database", notOurs);
            } catch (SQLException | RuntimeException | OutOfMemoryError e) {
                LOG.warn("The database could not be loaded from a snapshot; the ledger is replayed instead", e);
            }
        });
    }

    private void take() throws SQLException, InterruptedException {
        folder.tidy();
        long held = gate.held().below();
        Optional<SnapshotLine> line = ledger.members().map(members -> new SnapshotLine(members, folder, ledger.disk()));
        long ahead = Math.max(ledger.head().size(), line.isPresent() ? newestOfLeader(line.get(), held == 0) : 0);
        if (!isWorth(held, ahead) || held > 0 && ledger.head().size() == 0) {
            return;
        }
        // never overwrite another ledger's database that was configured by mistake
        new SameLedger(ledger, database, gate.held()).require();
        try (LedgerState state = state()) {
            fill(state, line);
            if (isWorth(held, state.size())) {
                load(state);
            }
        }
    }

    private static boolean isWorth(long held, long offered) {
        return offered / WORTH > held;
    }

    /** Returns the size of the leader's latest snapshot, which may be ahead of the local ledger. */
    private long newestOfLeader(SnapshotLine line, boolean empty) throws InterruptedException {
        Members members = ledger.members().orElseThrow();
        long end = System.nanoTime() + (empty ? LEADER_NANOS : 0);
        while (members.leader().isEmpty() && System.nanoTime() < end) {
            TimeUnit.MILLISECONDS.sleep(LOOK_AGAIN_MILLIS);
        }
        return members.leader()
                .filter(leader -> !leader.equals(members.self()))
                .flatMap(leader -> line.sizes(leader).stream().findFirst())
                .orElse(0L);
    }

    private LedgerState state() throws SQLException {
        try (Connection connection = database.getConnection()) {
            List<Table> marks = Schema.marks(connection);
            connection.rollback();
            return new LedgerState(ledger, gate.schema(), marks, Optional.of(file));
        }
    }

    private void fill(LedgerState state, Optional<SnapshotLine> line) throws InterruptedException {
        for (long size : folder.sizes()) {
            if (isWorth(state.size(), size)) {
                Optional<RecordedState.Told> told = told(size);
                if (told.isPresent()) {
                    fill(state, size, told.get(), "this node");
                }
            }
        }
        for (int asked = 0; line.isPresent() && asked < ASKINGS; asked++) {
            int before = tried.size();
            fetch(state, line.get());
            if (tried.size() == before) {
                return;
            }
        }
    }

    /**
     * Tries the newest snapshot first. A node should not confirm its own recorded hash, so its snapshot is used only if
     * no other peer has one of that size, and only after all other offers.
     */
    private void fetch(LedgerState state, SnapshotLine line) throws InterruptedException {
        Map<Long, List<String>> offers = line.offered();
        long most = Math.max(ofLeader(), newestOfLeader(line, false)); // the leader's reported head may be a second old
        List<Offer> unconfirmed = new ArrayList<>();
        for (Map.Entry<Long, List<String>> offered : offers.entrySet()) {
            long size = offered.getKey();
            if (size % every != 0 || size > most || !isWorth(state.size(), size)) {
                continue; // not a plausible or useful size
            }
            Optional<RecordedState.Told> told = tried.add(size) ? told(size) : new RecordedState(ledger, size).find();
            if (told.isPresent()) {
                String teller = told.get().node().replace("engine", "voter");
                List<String> others = offered.getValue().stream()
                        .filter(other -> !other.equals(teller))
                        .toList();
                if (others.isEmpty()) {
                    unconfirmed.add(new Offer(size, told.get(), offered.getValue()));
                } else {
                    fetch(state, line, new Offer(size, told.get(), others));
                }
            }
        }
        for (Offer last : unconfirmed) {
            fetch(state, line, last);
        }
    }

    /** A snapshot and the peers that have it. */
    private record Offer(long size, RecordedState.Told told, List<String> members) {}

    private void fetch(LedgerState state, SnapshotLine line, Offer offer) {
        for (String member : offer.members()) {
            if (isWorth(state.size(), offer.size())
                    && !disputed.contains(offer.size())
                    && fetch(line, member, offer.size())) {
                fill(state, offer.size(), offer.told(), member);
            }
        }
    }

    private boolean fetch(SnapshotLine line, String other, long size) {
        try {
            folder.add(size, part -> line.fetch(other, size, part));
            return true;
        } catch (IOException e) {
            LOG.warn("Cannot download from {} its snapshot of {} entries: {}", other, size, e.getMessage());
            return false;
        }
    }

    /** Returns the leader's last known ledger size, which no valid snapshot can exceed. */
    private long ofLeader() {
        return ledger.status().peers().stream()
                .filter(peer -> peer.role() == LedgerStatus.Role.LEADER)
                .flatMap(peer -> peer.head().stream())
                .mapToLong(Head::size)
                .findFirst()
                .orElse(Long.MAX_VALUE);
    }

    private Optional<RecordedState.Told> told(long size) throws InterruptedException {
        Optional<RecordedState.Told> told = new RecordedState(ledger, size).await(size + LATE * every, waitingEnds);
        if (told.isEmpty()) {
            LOG.info("The ledger has no state hash for {} entries; that snapshot is not used", size);
        }
        return told;
    }

    private void fill(LedgerState state, long size, RecordedState.Told told, String from) {
        try {
            state.become(
                    size,
                    told.total(),
                    (schema, taker) -> SnapshotFile.read(
                            folder.file(size), ledger.leaf(size - 1).id(), schema, ledger.cipher(), taker));
            LOG.info(
                    "The state after {} entries was loaded from a snapshot of {}; its hash matches the ledger", size, from);
        } catch (IOException | RuntimeException | LinkageError | OutOfMemoryError e) { // the file is untrusted and may cause any failure
            remove(size);
            if (state.isLost()) {
                throw new IllegalStateException("the ledger state file cannot be written", e);
            }
            if (e instanceof LedgerState.Contradicted) {
                disputed.add(size);
            }
            LOG.error(
                    "The snapshot of {} after {} entries is not used: {}. Nothing is lost; another one is tried, or the"
                            + " ledger is replayed",
                    from,
                    size,
                    e.getMessage());
        }
    }

    private void remove(long size) {
        try {
            folder.remove(size);
        } catch (IOException e) {
            LOG.warn("The snapshot {} could not be deleted", folder.file(size), e);
        }
    }

    private void load(LedgerState state) throws SQLException {
        try (Connection connection = database.getConnection()) {
            gate.held().become(new HeldLeaves()); // reset first, so that no leaf is skipped after a failure
            try {
                long rows = new RowLoad(database, connection, gate.schema(), state).load();
                LOG.info(
                        "The database was loaded with {} rows from the ledger's first {} entries; {} more are"
                                + " replayed",
                        rows,
                        state.size(),
                        ledger.head().size() - state.size());
            } finally {
                gate.held().become(SchemaScripts.held(connection, gate.schema()));
                connection.rollback();
            }
        }
    }
}
