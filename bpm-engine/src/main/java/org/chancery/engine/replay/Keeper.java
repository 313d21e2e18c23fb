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
 * Opens the gate and keeps it honest, on one thread of its own. The same steps serve a start, a promotion and an
 * unknown outcome: wait until nothing commits, replay what the database has not got, append a barrier record in the
 * present term, which settles every earlier outcome, replay up to it, open. While another node leads, it replays what
 * that node commits.
 */
public final class Keeper implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Keeper.class);
    private static final long TICK_MILLIS = 100;
    private static final long HELD_MILLIS = 3;
    private static final Duration ENDING = Duration.ofSeconds(30);

    /**
     * How long the ledger may not be writable before an open gate closes. A busy machine answers late now and then;
     * what commits meanwhile asks the ledger itself, and a refusal closes the gate at once.
     */
    private static final Duration LATE = Duration.ofSeconds(1);

    /** How long a node may fail before another one should lead. */
    private static final Duration FAILING = Duration.ofSeconds(5);

    /** What hangs on the gate being open: the job executor, the caches. */
    public interface Dependants {
        /** Replay changed these tables (upper case). Called on the keeper's thread. */
        void replayed(Set<String> tables);

        /** The gate is open, and {@link #closed} has come back. Called on the keeper's thread. */
        void opened();

        /** The gate is closed. Called on a thread of its own: a job that runs may take its time. */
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
    /** Another member's engine leads, and this node holds what it had at the last turn. */
    private volatile boolean standingBy;

    /** As of the last turn. */
    private volatile long ledgerSize;

    private boolean full;
    private long openTerm;
    private long writableAt;
    private long failingSince;

    /** @param database the real one, not gated */
    public Keeper(Gate gate, Ledger ledger, DataSource database) {
        this(gate, ledger, database, LATE);
    }

    /** @param late how long the ledger may not be writable before an open gate closes */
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

    /** A leaf that nobody here waited for: somebody else leads, or a caller gave up too early. */
    private void notice() {
        gate.close();
        wake.release();
    }

    /** Whoever hangs on the gate; told at once if it is open already. From now on this node may lead others. */
    public void attach(Dependants newDependants) {
        telling.attach(newDependants);
        lead.begin();
        wake.release();
    }

    /**
     * Waits until this node can serve, for as long as replay goes on or its copy of the ledger comes nearer to what the
     * database holds: its gate has opened, or it stands by another member's engine.
     *
     * @param patienceMillis how long to wait while nothing moves
     * @throws EngineException.NoQuorum if nothing moved for that long
     * @throws EngineException.Failed if nothing moved because the database or this node fails, with the failure's words
     * @throws Divergence if replay stopped for good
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

    /** Why the gate did not open: what failed at the last turn, if anything did but the ledger's majority. */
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

    /** Why replay stopped for good, if it did. */
    public Optional<Divergence> divergence() {
        return Optional.ofNullable(divergence);
    }

    /**
     * Does something while the gate is closed, nothing commits and the database holds every leaf that the log had; what was
     * begun before cannot commit any more. Returns when it is done.
     *
     * @throws EngineException.NotCurrent if the database came to no rest in time; then it was not done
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
            tell(e); // once, for as long as it lasts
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
            lead.give(); // now: what still commits may wait a minute for an answer
        }
        gate.awaitQuiet();
        tenure.doubt(); // what ended meanwhile may have seen it go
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
            serving.countDown(); // without the gate, for reading
        } else if (term.isPresent() && !stopped && !awaitsRelief) {
            open(term.get());
        }
    }

    /** As while a store that was lost is filled again: rows then name leaves that cannot be read here. */
    private boolean isAheadOfLedger() {
        return gate.held().below() > ledgerSize;
    }

    /** Whether the disk has room for what is new; says so when that changes. */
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

    /** Before this node stops, so that nobody has to wait for an election. */
    public void giveLead() {
        lead.end();
    }

    /** Waits until the database holds the first {@code size} leaves, or the time is over; tells whether it does. */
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
     * Its thread ends by itself, between two groups of leaves, and is never interrupted: H2 closes its file for everybody
     * when a thread that reads or writes it is.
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
