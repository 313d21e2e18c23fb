package org.chancery.engine.replay;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.chancery.engine.Availability;
import org.chancery.engine.EngineException;
import org.chancery.engine.gate.Gate;
import org.chancery.engine.gate.GatedDataSource;
import org.chancery.ledger.Committed;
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
public final class Keeper implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Keeper.class);
    private static final long TICK_MILLIS = 100;
    private static final long HELD_MILLIS = 3;
    private static final Duration ENDING = Duration.ofSeconds(30);

    /**
     * The time for which the ledger may be unwritable before an open gate closes, to tolerate delays under load.
     * Commits still go to the ledger meanwhile, and a rejection closes the gate immediately.
     */
    private static final Duration LATE = Duration.ofSeconds(1);

    /** The time for which recovery may keep failing before this node gives up leadership. */
    private static final Duration FAILING = Duration.ofSeconds(5);

    /** A component that depends on the gate's state, such as the job executor or a cache. */
    public interface Dependants {
        /** Called on the coordinator's thread after replay changed these tables (upper case). */
        void replayed(Set<String> tables);

        /** Called on the coordinator's thread once the gate is open and {@link #closed} has returned. */
        void opened();

        /** Called when the gate closes, on a separate thread, so it may wait for running jobs. */
        void closed();
    }

    private final Gate gate;
    private final Ledger ledger;
    private final SameLedger sameLedger;
    private final LeafReplay replay;
    private final Tenure tenure;
    private final Duration late;
    private final Lack noPersonKeys;
    private final Lead lead;
    private final Telling telling;
    private final Semaphore wake = new Semaphore(0);
    private final Resting resting = new Resting();
    private final CountDownLatch serving = new CountDownLatch(1);
    private final Thread thread;

    private volatile Divergence divergence;
    private volatile Throwable failure;
    private volatile boolean stopped;
    /** Whether another node leads and this node was caught up in the last iteration. */
    private volatile boolean standingBy;

    /** As of the last iteration. */
    private volatile long ledgerSize;

    private boolean full;
    private long openTerm;
    private long writableAt;
    private long failingSince;

    /** @param database the ungated database */
    public Keeper(Gate gate, Ledger ledger, DataSource database) {
        this(gate, ledger, database, LATE);
    }

    /** @param late the time for which the ledger may be unwritable before an open gate closes */
    Keeper(Gate gate, Ledger ledger, DataSource database, Duration late) {
        this.late = late;
        this.noPersonKeys = new Lack(late);
        this.lead = new Lead(ledger);
        this.gate = gate;
        this.ledger = ledger;
        this.telling = new Telling(new GatedDataSource(database, gate));
        this.sameLedger = new SameLedger(ledger, database, gate.held());
        this.replay = new LeafReplay(ledger, database, gate.schema(), gate.held());
        this.tenure = new Tenure(database, gate.held(), gate.schema());
        this.thread = Thread.ofPlatform().name("gate-keeper").daemon().unstarted(this::keep);
    }

    public void start() {
        gate.onClose(tenure::doubt);
        gate.onClose(wake::release);
        ledger.follow(leaf -> notice());
        thread.start();
    }

    /** Handles a leaf that no local commit was waiting for: another node leads, or a caller timed out. */
    private void notice() {
        gate.close();
        wake.release();
    }

    /** Registers the listener, which is notified if the gate is already open, and makes this node eligible to lead. */
    public void attach(Dependants newDependants) {
        telling.attach(newDependants);
        lead.begin();
        wake.release();
    }

    /**
     * Waits until the gate is open or the node is a standby. Keeps waiting as long as replay or the local ledger makes
     * progress.
     *
     * @param patienceMillis the maximum time without progress
     * @throws EngineException.NoQuorum if there was no progress for that long
     * @throws EngineException.Failed if a database or node failure prevented progress; includes its message
     * @throws Divergence if replay stopped permanently
     */
    public void awaitServing(long patienceMillis) {
        long seen = -1;
        long end = 0;
        try {
            while (!serving.await(TICK_MILLIS, TimeUnit.MILLISECONDS)) {
                if (divergence != null) {
                    throw divergence;
                }
                long reached = Math.min(gate.held().below(), ledgerSize);
                if (reached != seen) {
                    seen = reached;
                    end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(patienceMillis);
                } else if (System.nanoTime() > end) {
                    throw stuck();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new EngineException.NotCurrent(e);
        }
    }

    /** Returns the reason why the gate did not open: the last failure, or else a missing quorum. */
    private EngineException stuck() {
        Throwable last = failure;
        if (last == null && isAheadOfLedger() && gate.anotherLeads()) {
            return new EngineException.Failed(
                    "the database holds " + gate.held().below() + " leaves, but this node's ledger has only "
                            + ledgerSize,
                    null);
        }
        return last == null || last instanceof LedgerException.NoQuorum
                ? new EngineException.NoQuorum(last)
                : new EngineException.Failed("the gate could not be opened: " + last.getMessage(), last);
    }

    public Availability availability() {
        if (divergence().isPresent()) {
            return Availability.DIVERGED;
        }
        if (tenure.isOver()) {
            return Availability.NO_DATABASE;
        }
        LedgerStatus now = ledger.status();
        if (gate.isOpen()) {
            return noPersonKeys.lasts(!now.personKeys()) ? Availability.NO_PERSON_KEYS : Availability.OPEN;
        }
        if (standingBy && now.quorum()) {
            return Availability.STANDBY;
        }
        if (ledger.disk().isLow()) {
            return Availability.DISK_FULL;
        }
        return now.quorum() ? Availability.CATCHING_UP : Availability.NO_QUORUM;
    }

    /** Returns the reason if replay has stopped permanently. */
    public Optional<Divergence> divergence() {
        return Optional.ofNullable(divergence);
    }

    /**
     * Runs a task while the gate is closed, no commit is in flight and the database is fully caught up. Earlier
     * transactions can no longer commit. Blocks until the task is done.
     *
     * @throws EngineException.NotCurrent if the database did not quiesce in time; the task did not run
     */
    public <T> T atRest(Resting.Use<T> use) {
        return resting.await(use, wake::release);
    }

    private void keep() {
        while (!stopped && divergence == null) {
            try {
                turn();
                failure = null;
                lead.regain();
                wake.tryAcquire(TICK_MILLIS, TimeUnit.MILLISECONDS);
                wake.drainPermits();
            } catch (Divergence e) {
                divergence = e;
                standingBy = false;
                gate.closeForGood();
                LOG.error("{}", e.getMessage());
                lead.give();
            } catch (InterruptedException e) {
                return;
            } catch (SQLException | RuntimeException | Error e) {
                if (!stopped) {
                    failed(e);
                }
            }
        }
    }

    private void failed(Throwable e) {
        standingBy = false;
        if (failure == null) {
            failingSince = System.nanoTime();
        }
        if (failure == null || !Objects.equals(failure.getMessage(), e.getMessage())) {
            tell(e); // log each distinct failure once
        }
        failure = e;
        tenure.doubt();
        if (System.nanoTime() - failingSince > FAILING.toNanos()) {
            lead.give();
        }
        pause();
    }

    private void tell(Throwable why) {
        if (tenure.isOver()) {
            LOG.warn("The database is still unavailable: {}", why.getMessage());
        } else {
            LOG.warn("The gate could not be opened; retrying", why);
        }
    }

    private void turn() throws SQLException, InterruptedException {
        boolean room = hasRoom();
        if (gate.isOpen()) {
            if (room && mayStayOpen(ledger.writableTerm()) && resting.isEmpty() && tenure.lasts()) {
                telling.opened();
                return;
            }
            gate.close();
        }
        telling.closed();
        if (!tenure.lasts()) {
            lead.give(); // step down now: in-flight commits may block for a minute
        }
        gate.awaitQuiet();
        tenure.doubt(); // recheck: a commit that just ended may have lost its connection
        if (!tenure.lasts()) {
            standingBy = false;
            lead.give();
            tenure.renew();
        }
        if (!standingBy || !gate.anotherLeads()) {
            sameLedger.doubt();
        }
        sameLedger.require();
        ledgerSize = ledger.head().size();
        catchUp(ledgerSize);
        resting.use();
        Optional<Long> term = ledger.writableTerm();
        standingBy = term.isEmpty() && gate.anotherLeads() && !isAheadOfLedger();
        boolean awaitsRelief = lead.awaitsRelief(term.isPresent());
        if (standingBy || term.isPresent() && !room) {
            serving.countDown(); // serve reads with the gate closed
        } else if (term.isPresent() && !stopped && !awaitsRelief) {
            open(term.get());
        }
    }

    /** True while a lost ledger store is being refilled; rows then refer to leaves that this node cannot read. */
    private boolean isAheadOfLedger() {
        return gate.held().below() > ledgerSize;
    }

    /** Returns whether the disk has space for writes, and logs when that changes. */
    private boolean hasRoom() {
        boolean low = ledger.disk().isLow();
        if (low && !full) {
            LOG.error(
                    "The disk is nearly full: {}. Reads still work; writes resume automatically when space is freed",
                    ledger.disk().words());
        } else if (!low && full) {
            LOG.info("Disk space is available again");
        }
        full = low;
        return !low;
    }

    Lead lead() {
        return lead;
    }

    /** Hands over leadership before shutdown, to avoid an election timeout. */
    public void giveLead() {
        lead.end();
    }

    /**
     * Waits until the database has applied the first {@code size} leaves; returns {@code false} on timeout or
     * divergence.
     */
    public boolean awaitHeld(long size, long millis) throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        while (gate.held().below() < size && divergence == null && System.nanoTime() < end) {
            TimeUnit.MILLISECONDS.sleep(HELD_MILLIS);
        }
        return gate.held().below() >= size;
    }

    private boolean mayStayOpen(Optional<Long> term) {
        if (term.isPresent()) {
            writableAt = System.nanoTime();
        }
        return term.map(now -> now == openTerm).orElseGet(() -> System.nanoTime() - writableAt < late.toNanos());
    }

    private void open(long term) throws SQLException, InterruptedException {
        Committed barrier;
        try {
            barrier = ledger.append(gate.records().bare("barrier", term), term);
        } catch (LedgerException.NoQuorum | LedgerException.StaleTerm | LedgerException.UnknownOutcome e) {
            LOG.info("No barrier yet: {}", e.getMessage());
            if (e instanceof LedgerException.UnknownOutcome) {
                lead.unsettled(term);
            }
            pause();
            return;
        }
        lead.settled();
        if (gate.held().top() > barrier.index()) {
            String what = "the database holds " + gate.held().top() + " leaves, the ledger had " + barrier.index();
            throw new Divergence(barrier.index(), what, null);
        }
        catchUp(barrier.index() + 1);
        openTerm = term;
        writableAt = System.nanoTime();
        gate.open(term);
        LOG.info("Open for writing in term {} at leaf {}", term, barrier.index());
        serving.countDown();
        telling.newEpoch();
        telling.opened();
        gate.changed();
    }

    private void catchUp(long size) throws SQLException, InterruptedException {
        Set<String> touched = replay.to(size);
        if (!touched.isEmpty()) {
            telling.replayed(touched);
            gate.changed();
        }
        if (stopped) {
            throw new InterruptedException("closed during replay");
        }
    }

    private static void pause() {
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
            if (!thread.join(ENDING)) {
                LOG.warn("The recovery thread is still waiting for the ledger; it will stop when the ledger responds");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        gate.abandon(); // it may have been about to open
    }
}
