package org.chancery.engine.recovery;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.concurrent.DaemonThreads;
import org.chancery.engine.api.node.EngineAvailability;
import org.chancery.engine.gate.CommitGate;
import org.chancery.engine.gate.GatedDataSource;
import org.chancery.ledger.AppendResult;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens and supervises the commit gate, on its own thread. Startup, promotion and an unknown commit outcome use the
 * same steps: wait for in-flight commits, replay missing leaves, append a barrier in the current term (which resolves
 * all earlier outcomes), replay up to it, and open the gate. On a standby, it replays the leader's commits.
 */
public final class RecoveryCoordinator implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RecoveryCoordinator.class);
    private static final long TICK_MILLIS = 100;
    private static final long APPLIED_POLL_MILLIS = 3;
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(30);

    /**
     * The time for which the ledger may be unwritable before an open gate closes, to tolerate delays under load.
     * Commits still go to the ledger meanwhile, and a rejection closes the gate immediately.
     */
    private static final Duration UNWRITABLE_GRACE = Duration.ofSeconds(1);

    /** The time for which recovery may keep failing before this node gives up leadership. */
    private static final Duration FAILURE_GRACE = Duration.ofSeconds(5);

    /** A component that depends on the gate's state, such as the job executor or a cache. */
    public interface GateListener {
        /** Called on the coordinator's thread after replay changed these tables (upper case). */
        void onReplayed(Set<String> tables);

        /** Called on the coordinator's thread once the gate is writable and {@link #onClosed} has returned. */
        void onOpened();

        /** Called when the gate closes, on a separate thread, so it may wait for running jobs. */
        void onClosed();
    }

    private final CommitGate gate;
    private final Ledger ledger;
    private final LedgerIdentityCheck ledgerIdentity;
    private final LeafReplayer replay;
    private final DatabaseIdentityCheck databaseIdentity;
    private final Duration unwritableGrace;
    private final OutageDetector keyStoreOutage;
    private final LeadershipCandidacy candidacy;
    private final GateStateNotifier notifier;
    private final Semaphore wake = new Semaphore(0);
    private final QuiescedTaskQueue quiescedTasks = new QuiescedTaskQueue();
    private final CountDownLatch serving = new CountDownLatch(1);
    private final Thread thread;

    private volatile LedgerDivergenceException divergence;
    private volatile Throwable failure;
    private volatile boolean stopped;
    /** Whether another node leads and this node was caught up in the last iteration. */
    private volatile boolean standby;

    /** As of the last iteration. */
    private volatile long ledgerSize;

    private boolean diskFull;
    private long openTerm;
    private long writableAt;
    private long failingSince;

    /** @param database the ungated database */
    public RecoveryCoordinator(CommitGate gate, Ledger ledger, DataSource database) {
        this(gate, ledger, database, UNWRITABLE_GRACE);
    }

    /** @param unwritableGrace the time for which the ledger may be unwritable before an open gate closes */
    RecoveryCoordinator(CommitGate gate, Ledger ledger, DataSource database, Duration unwritableGrace) {
        this.unwritableGrace = unwritableGrace;
        this.keyStoreOutage = new OutageDetector(unwritableGrace);
        this.candidacy = new LeadershipCandidacy(ledger);
        this.gate = gate;
        this.ledger = ledger;
        this.notifier = new GateStateNotifier(new GatedDataSource(database, gate), gate::memberScope);
        this.ledgerIdentity = new LedgerIdentityCheck(ledger, database, gate.appliedLeaves());
        this.replay = new LeafReplayer(ledger, database, gate.schema(), gate.appliedLeaves());
        replay.setLocalCommits(gate.submitted()::await);
        this.databaseIdentity = new DatabaseIdentityCheck(database, gate.appliedLeaves(), gate.schema());
        this.thread = DaemonThreads.named("gate-recovery").unstarted(this::runLoop);
    }

    public void start() {
        gate.onClose(databaseIdentity::invalidate);
        gate.onClose(wake::release);
        ledger.subscribe(leaf -> onUnexpectedLeaf());
        thread.start();
    }

    /** Handles a leaf that no local commit was waiting for: another node leads, or a caller timed out. */
    private void onUnexpectedLeaf() {
        gate.close();
        wake.release();
    }

    /** Registers the listener, which is notified if the gate is already open, and makes this node eligible to lead. */
    public void attach(GateListener listener) {
        notifier.attach(listener);
        candidacy.start();
        wake.release();
    }

    /**
     * Waits until the gate is open or the node is a standby. Keeps waiting as long as replay or the local ledger makes
     * progress.
     *
     * @param timeoutMillis the maximum time without progress
     * @throws EngineException.NoQuorum if there was no progress for that long
     * @throws EngineException.Failed if a database or node failure prevented progress; includes its message
     * @throws LedgerDivergenceException if replay stopped permanently
     */
    public void awaitServing(long timeoutMillis) {
        long lastProgress = -1;
        long deadline = 0;
        try {
            while (!serving.await(TICK_MILLIS, TimeUnit.MILLISECONDS)) {
                if (divergence != null) {
                    throw divergence;
                }
                long progress = Math.min(gate.appliedLeaves().watermark(), ledgerSize);
                if (progress != lastProgress) {
                    lastProgress = progress;
                    deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
                } else if (System.nanoTime() > deadline) {
                    throw startupFailure();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new EngineException.NotCurrent(e);
        }
    }

    /** Returns the reason why the gate did not open: the last failure, or else a missing quorum. */
    private EngineException startupFailure() {
        Throwable last = failure;
        if (last == null && isAheadOfLedger() && gate.isAnotherNodeLeader()) {
            return new EngineException.Failed(
                    "the database holds " + gate.appliedLeaves().watermark()
                            + " leaves, but this node's ledger has only " + ledgerSize,
                    null);
        }
        return last == null || last instanceof LedgerException.NoQuorum
                ? new EngineException.NoQuorum(last)
                : new EngineException.Failed("the gate could not be opened: " + last.getMessage(), last);
    }

    public EngineAvailability availability() {
        if (divergence().isPresent()) {
            return EngineAvailability.DIVERGED;
        }
        if (databaseIdentity.isDisconnected()) {
            return EngineAvailability.NO_DATABASE;
        }
        LedgerStatus now = ledger.status();
        if (gate.isOpen()) {
            return keyStoreOutage.isPersistent(!now.subjectKeyQuorum())
                    ? EngineAvailability.NO_SUBJECT_KEYS
                    : EngineAvailability.OPEN;
        }
        if (standby && now.quorum()) {
            return EngineAvailability.STANDBY;
        }
        if (ledger.disk().isLow()) {
            return EngineAvailability.DISK_FULL;
        }
        return now.quorum() ? EngineAvailability.CATCHING_UP : EngineAvailability.NO_QUORUM;
    }

    /** Returns the reason if replay has stopped permanently. */
    public Optional<LedgerDivergenceException> divergence() {
        return Optional.ofNullable(divergence);
    }

    /**
     * Runs a task while the gate is closed, no commit is in flight and the database is fully caught up. Earlier
     * transactions can no longer commit. Blocks until the task is done.
     *
     * @throws EngineException.NotCurrent if the database did not quiesce in time; the task did not run
     */
    public <T> T runQuiesced(QuiescedTaskQueue.Task<T> task) {
        return quiescedTasks.submitAndWait(task, wake::release);
    }

    private void runLoop() {
        while (!stopped && divergence == null) {
            try {
                runOnce();
                failure = null;
                candidacy.markHealthy();
                wake.tryAcquire(TICK_MILLIS, TimeUnit.MILLISECONDS);
                wake.drainPermits();
            } catch (LedgerDivergenceException e) {
                divergence = e;
                setStandby(false);
                gate.closePermanently();
                LOG.error("{}", e.getMessage());
                candidacy.stepDown();
            } catch (InterruptedException e) {
                return;
            } catch (SQLException | RuntimeException | Error e) {
                if (!stopped) {
                    handleFailure(e);
                }
            }
        }
    }

    private void handleFailure(Throwable e) {
        setStandby(false);
        if (failure == null) {
            failingSince = System.nanoTime();
        }
        if (failure == null || !Objects.equals(failure.getMessage(), e.getMessage())) {
            logFailure(e); // log each distinct failure once
        }
        failure = e;
        databaseIdentity.invalidate();
        if (System.nanoTime() - failingSince > FAILURE_GRACE.toNanos()) {
            candidacy.stepDown();
        }
        sleepOneTick();
    }

    private void logFailure(Throwable cause) {
        if (databaseIdentity.isDisconnected()) {
            LOG.warn("The database is still unavailable: {}", cause.getMessage());
        } else {
            LOG.warn("The gate could not be opened; retrying", cause);
        }
    }

    private void runOnce() throws SQLException, InterruptedException {
        boolean diskSpace = hasDiskSpace();
        if (gate.isOpen()) {
            if (diskSpace
                    && canStayOpen(ledger.writableTerm())
                    && quiescedTasks.isEmpty()
                    && databaseIdentity.verify()) {
                notifier.notifyOpened();
                return;
            }
            gate.close();
        }
        if (!gate.isSubmitting()) {
            notifier.notifyClosed();
        }
        if (!databaseIdentity.verify()) {
            candidacy.stepDown(); // step down now: in-flight commits may block for a minute
        }
        gate.awaitIdle();
        databaseIdentity.invalidate(); // recheck: a commit that just ended may have lost its connection
        if (!databaseIdentity.verify()) {
            setStandby(false);
            candidacy.stepDown();
            databaseIdentity.reconnect();
        }
        if (!standby || !gate.isAnotherNodeLeader()) {
            ledgerIdentity.invalidate();
        }
        ledgerIdentity.verify();
        ledgerSize = ledger.head().size();
        catchUp(ledgerSize);
        runQuiescedTasks();
        Optional<Long> term = ledger.writableTerm();
        setStandby(term.isEmpty() && gate.isAnotherNodeLeader() && !isAheadOfLedger());
        boolean awaitsHandover = candidacy.awaitsHandover(term.isPresent());
        if (standby || term.isPresent() && !diskSpace) {
            serving.countDown(); // serve reads with the gate closed
            if (gate.isSubmitting()) {
                notifier.notifySubmitting();
            }
        } else if (term.isPresent() && !stopped && !awaitsHandover) {
            notifier.notifyClosed();
            openGate(term.get());
        }
    }

    private void setStandby(boolean caughtUp) {
        standby = caughtUp;
        gate.setStandby(caughtUp);
    }

    private void runQuiescedTasks() throws SQLException {
        if (!quiescedTasks.isEmpty()) {
            gate.submitted().exclude(() -> {
                notifier.notifyReplayed(replay.replayTo(gate.appliedLeaves().upperBound()));
                quiescedTasks.runAll();
                return null;
            });
        }
    }

    /** True while a lost ledger store is being refilled; rows then refer to leaves that this node cannot read. */
    private boolean isAheadOfLedger() {
        return gate.appliedLeaves().watermark() > ledgerSize;
    }

    /** Returns whether the disk has space for writes, and logs when that changes. */
    private boolean hasDiskSpace() {
        boolean low = ledger.disk().isLow();
        if (low && !diskFull) {
            LOG.error(
                    "The disk is nearly full: {}. Reads still work; writes resume automatically when space is freed",
                    ledger.disk().describe());
        } else if (!low && diskFull) {
            LOG.info("Disk space is available again");
        }
        diskFull = low;
        return !low;
    }

    LeadershipCandidacy candidacy() {
        return candidacy;
    }

    /** Hands over leadership before shutdown, to avoid an election timeout. */
    public void transferLeadership() {
        candidacy.stop();
    }

    /**
     * Waits until the database has applied the first {@code size} leaves; returns {@code false} on timeout or
     * divergence.
     */
    public boolean awaitApplied(long size, long millis) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        while (gate.appliedLeaves().watermark() < size && divergence == null && System.nanoTime() < deadline) {
            TimeUnit.MILLISECONDS.sleep(APPLIED_POLL_MILLIS);
        }
        return gate.appliedLeaves().watermark() >= size;
    }

    private boolean canStayOpen(Optional<Long> term) {
        if (term.isPresent()) {
            writableAt = System.nanoTime();
        }
        return term.map(now -> now == openTerm)
                .orElseGet(() -> System.nanoTime() - writableAt < unwritableGrace.toNanos());
    }

    private void openGate(long term) throws SQLException, InterruptedException {
        AppendResult barrier;
        try {
            barrier = ledger.append(gate.records().createEmpty("barrier", term), term);
        } catch (LedgerException.NoQuorum | LedgerException.StaleTerm | LedgerException.UnknownOutcome e) {
            LOG.info("No barrier yet: {}", e.getMessage());
            if (e instanceof LedgerException.UnknownOutcome) {
                candidacy.onBarrierTimeout(term);
            }
            sleepOneTick();
            return;
        }
        candidacy.onBarrierCommitted();
        if (gate.appliedLeaves().upperBound() > barrier.index()) {
            String detail = "the database holds " + gate.appliedLeaves().upperBound() + " leaves, the ledger had "
                    + barrier.index();
            throw new LedgerDivergenceException(barrier.index(), detail, null);
        }
        catchUp(barrier.index() + 1);
        openTerm = term;
        writableAt = System.nanoTime();
        gate.open(term);
        LOG.info("Open for writing in term {} at leaf {}", term, barrier.index());
        serving.countDown();
        notifier.onNewEpoch();
        notifier.notifyOpened();
        gate.notifyChanged();
    }

    private void catchUp(long size) throws SQLException, InterruptedException {
        Set<String> touched = replay.replayTo(size);
        if (!touched.isEmpty()) {
            notifier.notifyReplayed(touched);
            gate.notifyChanged();
        }
        if (stopped) {
            throw new InterruptedException("closed during replay");
        }
    }

    private static void sleepOneTick() {
        try {
            Thread.sleep(TICK_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Lets the thread stop between batches of leaves. It is never interrupted, because H2 closes its shared file when a
     * thread is interrupted during I/O.
     */
    @Override
    public void close() {
        stopped = true;
        replay.stop();
        gate.close();
        wake.release();
        try {
            if (!thread.join(SHUTDOWN_TIMEOUT)) {
                LOG.warn("The recovery thread is still waiting for the ledger; it will stop when the ledger responds");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        gate.abandon(); // it may have been about to open
    }
}
