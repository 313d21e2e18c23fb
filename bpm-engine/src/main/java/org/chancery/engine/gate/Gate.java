package org.chancery.engine.gate;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.chancery.engine.CommitTime;
import org.chancery.engine.EngineException;
import org.chancery.engine.gate.GateSteps.Step;
import org.chancery.engine.identity.ActId;
import org.chancery.engine.identity.Trace;
import org.chancery.engine.image.Schema;
import org.chancery.ledger.Committed;
import org.chancery.ledger.Entry;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.NodeKey;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a database transaction commit only after a quorum has persisted its record.
 *
 * <p><b>Epochs.</b> The gate is open or closed, and each opening starts a new epoch. A transaction may commit only in
 * the epoch of its first statement, which guarantees that it read the latest state and that nothing was replayed since.
 * The gate closes itself whenever an append's outcome is in doubt or leadership may have moved. The recovery
 * coordinator then resolves the outcome, replays and reopens it.
 *
 * <p><b>Threading.</b> Any number of transactions may commit concurrently. Reopening waits for those still committing.
 */
public final class Gate {

    private static final Logger LOG = LoggerFactory.getLogger(Gate.class);

    private final Ledger ledger;
    private final GateSteps steps;
    private final Schema schema;
    private final SqlShapes shapes;
    private final Records records;
    private final HeldLeaves held;
    private final List<Runnable> changeListeners = new CopyOnWriteArrayList<>();
    private final List<Runnable> closeListeners = new CopyOnWriteArrayList<>();
    private final List<Runnable> refusalListeners = new CopyOnWriteArrayList<>();
    private final List<Consumer<CommitTime>> commitListeners = new CopyOnWriteArrayList<>();
    private final List<Runnable> memories = new CopyOnWriteArrayList<>();

    private volatile boolean open;
    private volatile boolean forGood;
    private volatile boolean unkept;
    private volatile long epoch;
    private long term;
    private int committing;

    /** @param key the key that signs this node's records; empty for no signing */
    public Gate(
            String node,
            Optional<NodeKey> key,
            Ledger ledger,
            Clock clock,
            GateSteps steps,
            Schema schema,
            HeldLeaves held) {
        this.ledger = ledger;
        this.steps = steps;
        this.schema = schema;
        this.shapes = new SqlShapes(schema);
        this.records = new Records(node, clock, schema, ledger.cipher(), key);
        this.held = held;
    }

    SqlShapes shapes() {
        return shapes;
    }

    long epoch() {
        return epoch;
    }

    public Schema schema() {
        return schema;
    }

    public Records records() {
        return records;
    }

    /** Returns the leaves applied to the gated database. */
    public HeldLeaves held() {
        return held;
    }

    public boolean isOpen() {
        return open;
    }

    /** Returns whether a majority of the ledger's voters is currently reachable. */
    public boolean hasQuorum() {
        return ledger.status().quorum();
    }

    /** Registers a listener that is called on the committing thread after each change becomes visible. */
    public AutoCloseable onChange(Runnable listener) {
        changeListeners.add(listener);
        return () -> changeListeners.remove(listener);
    }

    /** Registers a listener for the gate closing. It runs on the closing thread and should only signal another. */
    public void onClose(Runnable listener) {
        closeListeners.add(listener);
    }

    /** Registers a listener that is called after a rejected transaction is rolled back, to clear caches. */
    public void onRefusal(Runnable listener) {
        refusalListeners.add(listener);
    }

    /**
     * Registers a listener for the outcome of each writing transaction, including those rejected at their first write.
     * It runs on the transaction's thread.
     */
    public void onCommit(Consumer<CommitTime> listener) {
        commitListeners.add(listener);
    }

    /** Registers a listener that must drop all cached row data when rows are found to have been wrong. */
    public void onForget(Runnable memory) {
        memories.add(memory);
    }

    /** Clears all caches that may hold data from an incorrect row. The gate must be closed. */
    public void forget() {
        records.names().forget();
        refusalListeners.forEach(Runnable::run);
        memories.forEach(Runnable::run);
    }

    /** Notifies the {@link #onChange} listeners of a change, e.g. by replay. */
    public void changed() {
        changeListeners.forEach(Gate::afterwards);
    }

    /** Runs a listener and logs any failure, since it cannot undo the change. */
    private static void afterwards(Runnable telling) {
        try {
            telling.run();
        } catch (RuntimeException e) {
            LOG.warn("A listener failed after a change; the change remains committed", e);
        }
    }

    /** Opens a new epoch. The caller has replayed every leaf and appended a barrier in this term. */
    public synchronized void open(long newTerm) {
        if (committing > 0) {
            throw new IllegalStateException("transactions of the previous epoch are still committing");
        }
        term = newTerm;
        epoch++;
        open = true;
        unkept = false;
        notifyAll();
    }

    /** Closes the gate. Transactions that have not yet proposed their record are rejected. */
    public void close() {
        synchronized (this) {
            if (!open) {
                return;
            }
            open = false;
        }
        closeListeners.forEach(Runnable::run);
    }

    /** Closes the gate until this node restarts, because its database has diverged from the ledger. */
    public void closeForGood() {
        forGood = true;
        close();
    }

    /** Closes the gate when the recovery coordinator stops, so that callers no longer wait for it to reopen. */
    public void abandon() {
        unkept = true;
        close();
    }

    /** Returns whether a closed gate may soon reopen by itself. A standby's stays closed. */
    boolean mayOpen() {
        return !forGood && !unkept && !ledger.disk().isLow() && hasQuorum() && !anotherLeads();
    }

    /** Returns whether another member is the leader, as far as this node knows. */
    public boolean anotherLeads() {
        return ledger.members()
                .filter(members -> members.leader()
                        .filter(leader -> !leader.equals(members.self()))
                        .isPresent())
                .isPresent();
    }

    /** Waits until no transaction is between proposing and committing; the gate must be closed. */
    public synchronized void awaitQuiet() throws InterruptedException {
        while (committing > 0) {
            wait();
        }
    }

    /** Waits up to the given time for the gate to open. */
    public synchronized boolean awaitOpen(long millis) throws InterruptedException {
        long end = System.nanoTime() + millis * 1_000_000;
        for (long left = millis; !open && left > 0; left = (end - System.nanoTime()) / 1_000_000) {
            wait(left);
        }
        return open;
    }

    void requireOpen() throws GateRefused {
        if (!open) {
            GateRefused refused = new GateRefused(closedReason(null));
            tell(Optional.of(refused), 0, 0);
            throw refused;
        }
    }

    /**
     * Commits a database transaction through the gate, or rolls it back and throws.
     *
     * @throws GateRefused if it was rejected; see its reason
     */
    void commit(Connection real, GateTransaction transaction) throws SQLException {
        if (!transaction.hasChanges()) {
            real.commit();
            return;
        }
        long begun = System.nanoTime();
        Committed leaf;
        try {
            long decidedIn = enter(transaction.epoch());
            try {
                leaf = through(real, transaction, decidedIn);
            } finally {
                leave();
            }
        } catch (SQLException | RuntimeException | Error e) {
            rollbackQuietly(real);
            refusalListeners.forEach(Runnable::run);
            tell(Optional.of(e), System.nanoTime() - begun, transaction.waited());
            throw e;
        }
        tell(Optional.empty(), System.nanoTime() - begun, transaction.waited());
        afterwards(() -> Trace.recorded(leaf));
        changed();
    }

    private void tell(Optional<Throwable> refusal, long whole, long quorum) {
        if (!commitListeners.isEmpty()) {
            CommitTime time = new CommitTime(
                    refusal.map(thrown -> GateRefused.reason(thrown)
                            .map(EngineException::code)
                            .orElse("failed")),
                    Duration.ofNanos(whole),
                    Duration.ofNanos(quorum));
            commitListeners.forEach(listener -> afterwards(() -> listener.accept(time)));
        }
    }

    private Committed through(Connection real, GateTransaction transaction, long decidedIn) throws SQLException {
        Records.Draft draft = draft(transaction, real, decidedIn);
        Committed leaf = timed(transaction, draft.entry(), decidedIn);
        ActId.committed(leaf.id());
        try {
            steps.at(Step.AFTER_QUORUM, draft.entry());
            LeafMarks.insert(real, leaf, draft.kind(), draft.numbers());
            steps.at(Step.BEFORE_COMMIT, draft.entry());
            real.commit();
        } catch (SQLException | RuntimeException | Error e) {
            close();
            LOG.error("Leaf {} is in the ledger but not in the database; it will be replayed", leaf.index(), e);
            throw new GateRefused(new EngineException.UnknownOutcome(leaf.id(), e));
        }
        held.add(leaf.index());
        records.names().committed(draft.cases());
        steps.at(Step.AFTER_COMMIT, draft.entry());
        steps.at(Step.BEFORE_REPLY, draft.entry());
        return leaf;
    }

    private Records.Draft draft(GateTransaction transaction, Connection real, long decidedIn) throws SQLException {
        try {
            Records.Draft draft = records.of(transaction, real, decidedIn);
            steps.at(Step.BEFORE_PROPOSE, draft.entry());
            return draft;
        } catch (LedgerException e) {
            throw new GateRefused(refusal(e));
        }
    }

    private Committed timed(GateTransaction transaction, Entry entry, long decidedIn) throws GateRefused {
        long proposed = System.nanoTime();
        try {
            return append(entry, decidedIn);
        } finally {
            transaction.waited(System.nanoTime() - proposed);
        }
    }

    /**
     * Appends the record. An uncertain outcome closes the gate before the rollback, so that transactions waiting for
     * this one's row locks cannot commit without its changes while its record may still be in the log.
     */
    private Committed append(Entry entry, long decidedIn) throws GateRefused {
        try {
            steps.at(Step.PROPOSING, entry);
            return own(ledger.append(entry, decidedIn), decidedIn);
        } catch (LedgerException e) {
            throw new GateRefused(refusal(e));
        } catch (RuntimeException | Error e) {
            close();
            throw new GateRefused(new EngineException.UnknownOutcome(entry.id(), e));
        }
    }

    /**
     * Rejects a record from a later term: the next leader executed the retried command, so that record does not contain
     * this transaction's changes.
     */
    private Committed own(Committed leaf, long decidedIn) throws GateRefused {
        if (leaf.term() == decidedIn) {
            return leaf;
        }
        close();
        throw new GateRefused(new EngineException.UnknownOutcome(leaf.id(), null));
    }

    private synchronized long enter(long transactionEpoch) throws GateRefused {
        if (!open || transactionEpoch != epoch) {
            throw new GateRefused(closedReason(null));
        }
        committing++;
        return term;
    }

    private synchronized void leave() {
        committing--;
        notifyAll();
    }

    /**
     * Translates a ledger error. All but an oversized record may mean lost leadership or quorum, and close the gate.
     */
    private EngineException refusal(LedgerException refused) {
        return switch (refused) {
            case LedgerException.NoQuorum e -> {
                close();
                yield new EngineException.NoQuorum(e);
            }
            case LedgerException.StaleTerm e -> {
                close();
                yield new EngineException.NotCurrent(e);
            }
            case LedgerException.UnknownOutcome e -> {
                close();
                yield new EngineException.UnknownOutcome(e.recordId(), e);
            }
            case LedgerException.TooLarge e -> EngineException.Failed.tooLarge(e);
            default -> {
                close();
                yield closedReason(refused);
            }
        };
    }

    private EngineException closedReason(Throwable cause) {
        if (forGood) {
            return new EngineException.Diverged(cause);
        }
        if (ledger.disk().isLow() && !anotherLeads()) {
            return new EngineException.DiskFull(cause);
        }
        return hasQuorum() ? new EngineException.NotCurrent(cause) : new EngineException.NoQuorum(cause);
    }

    private static void rollbackQuietly(Connection real) {
        try {
            real.rollback();
        } catch (SQLException e) {
            LOG.warn("The database did not roll back; its connection will be closed", e);
        }
    }
}
