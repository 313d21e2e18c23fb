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
 * Lets a database transaction commit only after a quorum holds its record.
 *
 * <p><b>Epochs.</b> The gate is open or closed. Each opening begins a new epoch, and a transaction may commit only in
 * the epoch in which its first statement ran: what it read was then the newest state, and nothing was replayed under
 * it since. Whenever the ledger's answer leaves a doubt, or leadership may have moved, the gate closes itself; whoever
 * keeps it ({@code replay.Keeper}) settles the doubt, replays and opens it again.
 *
 * <p><b>Threading.</b> Any number of transactions commit at once. Opening waits for those that still commit.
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

    /** @param key with which the node signs its records; empty if it does not */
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

    /** The leaves that the gated database holds. */
    public HeldLeaves held() {
        return held;
    }

    public boolean isOpen() {
        return open;
    }

    /** Whether a majority of the ledger's voters answers at present. */
    public boolean hasQuorum() {
        return ledger.status().quorum();
    }

    /** Told after each change, on the committing thread, once it is visible. */
    public AutoCloseable onChange(Runnable listener) {
        changeListeners.add(listener);
        return () -> changeListeners.remove(listener);
    }

    /** Told when the gate has closed itself, on the thread that caused it: wake somebody, do not work. */
    public void onClose(Runnable listener) {
        closeListeners.add(listener);
    }

    /** Told after a transaction was refused and rolled back: drop what caches may have kept of it. */
    public void onRefusal(Runnable listener) {
        refusalListeners.add(listener);
    }

    /** Told how each transaction with changes fared, on its thread; also of those refused at their first change. */
    public void onCommit(Consumer<CommitTime> listener) {
        commitListeners.add(listener);
    }

    /** Told when rows turn out to have been wrong: forget whatever was read of any. */
    public void onForget(Runnable memory) {
        memories.add(memory);
    }

    /** Has everything forgotten that may have been read from a wrong row. The gate is closed. */
    public void forget() {
        records.names().forget();
        refusalListeners.forEach(Runnable::run);
        memories.forEach(Runnable::run);
    }

    /** Tells the listeners of {@link #onChange} that replay changed something. */
    public void changed() {
        changeListeners.forEach(Gate::afterwards);
    }

    /** Whoever hears of a change cannot undo it. */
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

    /** Closes the gate: transactions that have not proposed their record yet are refused. */
    public void close() {
        synchronized (this) {
            if (!open) {
                return;
            }
            open = false;
        }
        closeListeners.forEach(Runnable::run);
    }

    /** Closes the gate for as long as this node runs: its database does not agree with the ledger. */
    public void closeForGood() {
        forGood = true;
        close();
    }

    /** Closes the gate as its keeper leaves: nobody waits for it to open any more. */
    public void abandon() {
        unkept = true;
        close();
    }

    /** Whether a closed gate may open again by itself before long: that of a standby stays closed. */
    boolean mayOpen() {
        return !forGood && !unkept && !ledger.disk().isLow() && hasQuorum() && !anotherLeads();
    }

    /** Whether the engine of another member leads, as far as this node knows. */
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

    /** Waits a while for the gate to open. */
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
     * @throws GateRefused if it was refused; see its reason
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
     * Every doubt closes the gate, and closes it before the rollback: whoever waits for this transaction's row locks
     * must not commit on its absence while its record may yet be in the log.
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
     * An act that was taken to the next leader has its record from there, in a later term: what this transaction changed
     * is not what that record says.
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

    /** Anything but an oversized record means that this node may have lost the lead or its quorum: close. */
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
