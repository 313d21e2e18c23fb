package org.chancery.engine.recovery;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.concurrent.DaemonThreads;
import org.chancery.engine.api.integrity.StateHash;
import org.chancery.engine.gate.CommitGate;
import org.chancery.ledger.Ledger;
import org.h2.mvstore.MVStoreException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the ledger on its own thread and repeatedly compares the live rows with it. It sleeps twice as long as it
 * works, but throttling never extends a scan beyond a minute, and tables that have not changed are skipped. Only
 * {@link #restore} writes to the database.
 */
public final class IntegrityScanner implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(IntegrityScanner.class);

    private static final Duration SAVE_INTERVAL = Duration.ofSeconds(30);
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(30);

    /** Leaves the processors to the rest of the start, during which no user is served. */
    private static final Duration FIRST_SCAN_DELAY = Duration.ofSeconds(8);

    private static final long TICK_MILLIS = 500;
    private static final long CATCH_UP_BATCH = 50;
    private static final int SLEEP_FACTOR = 2;
    /** A scan is no longer throttled after this time, so that a changed row is reported within a minute. */
    private static final Duration THROTTLE_WINDOW = Duration.ofSeconds(30);
    /** Maximum number of rows listed in one log line. */
    private static final int MAX_LOGGED_ROWS = 10;
    /** Delay before rebuilding a state file that is modified repeatedly. */
    private static final long TAMPER_BACKOFF_MILLIS = 60_000;
    /** The lag, in leaves, that in-flight commits can explain. */
    private static final long MAX_LAG = 1_000;

    /** The result of a complete scan. */
    record ScanSummary(Instant ended, Duration duration, long rows) {}

    private final Ledger ledger;
    private final DataSource database;
    private final CommitGate gate;
    private final InstantSource clock;
    private final Optional<Path> file;
    private final Duration interval;
    private final Thread thread;

    private volatile boolean stopped;
    private volatile LedgerStateStore state;
    private volatile IntegrityFindings findings = IntegrityFindings.NONE;
    private volatile Optional<ScanSummary> lastScan = Optional.empty();
    private volatile Supplier<List<String>> peerCheck = List::of;
    private volatile Consumer<LedgerStateStore> onStateOpened = state -> {};
    /** The latest failure since the last complete scan; {@code null} if none. */
    private volatile String failure;

    private volatile long lastScanNanos = System.nanoTime();
    private boolean altered;
    private boolean justRebuilt;
    /** Whether rows were restored during the scan, which makes its findings stale. */
    private boolean restored;
    /** The differences that were already logged. */
    private Set<String> logged = Set.of();

    private long lastSaved = System.nanoTime();
    private long started;
    private long ended;
    private long requested;

    /**
     * @param database the ungated database
     * @param file the ledger state file; empty to hold the state in memory
     * @param interval the time between the starts of two scans
     */
    public IntegrityScanner(
            Ledger ledger,
            DataSource database,
            CommitGate gate,
            InstantSource clock,
            Optional<Path> file,
            Duration interval) {
        this.ledger = ledger;
        this.database = database;
        this.gate = gate;
        this.clock = clock;
        this.file = file;
        this.interval = interval;
        this.thread =
                DaemonThreads.named("self-check").priority(Thread.MIN_PRIORITY).unstarted(this::run);
    }

    /**
     * @param peerCheck polled on the scanner's thread; returns the tables in which another node's state differs
     * @param onStateOpened called when the ledger state is opened
     */
    void start(Supplier<List<String>> peerCheck, Consumer<LedgerStateStore> onStateOpened) {
        this.peerCheck = peerCheck;
        this.onStateOpened = onStateOpened;
        thread.start();
    }

    private void run() {
        while (!stopped) {
            try {
                if (state == null || state.isClosed()) {
                    LedgerStateStore opened = LedgerStateStore.open(ledger, gate.schema(), database, file);
                    onStateOpened.accept(opened);
                    state = opened;
                }
                if (altered) {
                    state.reset();
                    altered = false;
                    sleep(justRebuilt ? TAMPER_BACKOFF_MILLIS : 0);
                    justRebuilt = true;
                }
                scanLoop();
            } catch (LedgerStateStore.TamperedException e) {
                LOG.warn("Rebuilding the ledger state from the first entry: {}", e.getMessage());
                altered = true;
            } catch (SQLException | RuntimeException | Error e) {
                handleFailure(e);
            }
        }
        saveAndClose();
    }

    private void saveAndClose() {
        if (state != null) {
            try {
                state.save();
            } catch (RuntimeException e) {
                LOG.info("The ledger state was not saved; the next start will read more entries: {}", e.toString());
            } finally {
                state.close();
            }
        }
    }

    /** Logs each distinct failure once. Database messages are omitted, because they may quote data. */
    private void handleFailure(Throwable e) {
        String description = switch (e) {
            case SQLException sql -> "SQL state " + sql.getSQLState();
            case LedgerDivergenceException divergence -> divergence.getMessage();
            default -> e.getClass().getName();
        };
        LOG.debug("Integrity scan failed", e);
        if (!stopped && !Objects.equals(failure, description)) {
            LOG.warn("The database could not be compared with the ledger; retrying: {}", description);
        }
        failure = description;
        sleep(TICK_MILLIS);
    }

    private void scanLoop() throws SQLException {
        AlignedSnapshotReader reader = new AlignedSnapshotReader(database, gate.appliedLeaves(), state);
        VerifiedTables verified = new VerifiedTables();
        long lastStarted =
                System.nanoTime() - Math.max(0, interval.minus(FIRST_SCAN_DELAY).toNanos());

        while (!stopped && !state.isClosed()) {
            catchUp();
            if (isScanRequested() || wasRestored() || since(lastStarted).compareTo(interval) >= 0) {
                lastStarted = System.nanoTime();
                verified.refresh(database, state);
                runScan(new IntegrityScan(reader, state, verified));
                justRebuilt = false;
            }
            saveIfDue();
            compareWithPeers();
            sleep(TICK_MILLIS);
        }
    }

    private void saveIfDue() {
        if (since(lastSaved).compareTo(SAVE_INTERVAL) >= 0) {
            state.save();
            state.rememberHash();
            lastSaved = System.nanoTime();
        }
    }

    /** If a peer's table differs, verifies the local state first, to rule out a local cause. */
    private void compareWithPeers() {
        peerCheck.get().forEach(state::verifyTable);
    }

    /**
     * Advances the state to the leaves that the database has applied now. It does not follow later ones: under constant
     * load it would never finish, and no scan would start.
     */
    private void catchUp() {
        long target = gate.appliedLeaves().watermark();
        while (!stopped && state.size() < Math.min(target, gate.appliedLeaves().watermark())) {
            long from = System.nanoTime();
            state.advanceTo(Math.min(gate.appliedLeaves().watermark(), state.size() + CATCH_UP_BATCH));
            if (!isScanRequested()) {
                sleep(since(from).toMillis());
            }
        }
        if (state.size() == ledger.head().size()) {
            state.rememberHash();
        }
    }

    private void runScan(IntegrityScan scan) throws SQLException {
        Instant from = clock.instant();
        long throttleEnds = System.nanoTime() + THROTTLE_WINDOW.toNanos();
        synchronized (this) {
            started++;
            restored = false;
        }
        for (boolean more = true; more && !stopped && !wasRestored(); ) {
            awaitReplay();
            saveIfDue(); // a scan of millions of rows takes minutes
            long at = System.nanoTime();
            more = scan.next();
            if (scan.findings().count() > findings.count()) {
                publish(scan.findings(), false);
            }
            boolean urgent = scan.isSearching() && findings.count() == 0; // nothing has been reported yet
            if (!isScanRequested() && !urgent) {
                sleep(Math.min(
                        SLEEP_FACTOR * since(at).toMillis(),
                        -since(throttleEnds).toMillis()));
            }
            compareWithPeers();
        }
        if (!stopped && publish(scan.findings(), true)) {
            failure = null;
            lastScanNanos = System.nanoTime();
            lastScan =
                    Optional.of(new ScanSummary(clock.instant(), Duration.between(from, clock.instant()), scan.rows()));
            synchronized (this) {
                ended = started;
                notifyAll();
            }
        }
    }

    /** Waits for replay after an older database was restored; its missing leaves would look like in-flight commits. */
    private void awaitReplay() {
        while (!stopped && state.size() - gate.appliedLeaves().watermark() > MAX_LAG) {
            sleep(TICK_MILLIS);
        }
    }

    private synchronized boolean wasRestored() {
        return restored;
    }

    /** Logs the first finding immediately and the rest at the end of the scan. */
    private synchronized boolean publish(IntegrityFindings now, boolean complete) {
        if (restored) {
            return false;
        }
        if (complete || logged.isEmpty()) {
            logFindings(now);
        }
        findings = now;
        return true;
    }

    private void logFindings(IntegrityFindings now) {
        List<String> names = now.loggableNames();
        List<String> fresh =
                names.stream().filter(name -> !logged.contains(name)).toList();
        if (!fresh.isEmpty()) {
            LOG.error(
                    "This node's database differs from the ledger: {}{}. {} rows, tables or columns differ in all. The"
                            + " audit screen shows their values; an administrator can restore rows there",
                    String.join(", ", fresh.subList(0, Math.min(MAX_LOGGED_ROWS, fresh.size()))),
                    fresh.size() > MAX_LOGGED_ROWS ? " and others" : "",
                    now.count());
        }
        logged = Set.copyOf(names);
    }

    private synchronized boolean isScanRequested() {
        return requested > ended;
    }

    /** Requests a new scan and waits for it to complete. */
    void awaitScan(Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        synchronized (this) {
            long target = started + 1;
            requested = Math.max(requested, target);
            notifyAll();
            try {
                while (ended < target && !stopped && System.nanoTime() < deadline) {
                    TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /**
     * Catches up with the ledger, which may take minutes. Call it first, so that {@link #restore} is fast.
     *
     * @throws EngineException.NotCurrent if the state is currently unavailable
     */
    void advanceState() {
        try {
            requireState().advanceTo(gate.appliedLeaves().watermark());
        } catch (LedgerStateStore.TamperedException | IllegalStateException | MVStoreException e) {
            throw new EngineException.NotCurrent(e); // the scanner rebuilds the state automatically
        }
    }

    LedgerStateStore requireState() {
        return Optional.ofNullable(state).orElseThrow(() -> new EngineException.NotCurrent(null));
    }

    /**
     * Restores rows from the ledger state. The database must be quiesced and fully caught up.
     *
     * @return the number of restored rows
     */
    int restore(List<DivergentRow> rows) throws SQLException {
        LedgerStateStore now = requireState();
        synchronized (now) {
            now.advanceTo(gate.appliedLeaves().watermark());
            rows.stream().map(row -> row.table().name()).distinct().forEach(now::verifyTable);
            try (Connection connection = database.getConnection()) {
                List<DivergentRow> restoredRows = new RowRestorer(connection, now).restore(rows);
                synchronized (this) {
                    restored = true;
                    findings = findings.without(restoredRows);
                }
                LOG.info("{} rows of this node's database were restored from the ledger", restoredRows.size());
                return restoredRows.size();
            }
        }
    }

    IntegrityFindings findings() {
        return findings;
    }

    Optional<ScanSummary> lastScan() {
        return lastScan;
    }

    /** Returns the time since the last complete scan, or since startup. */
    Duration timeSinceLastScan() {
        return since(lastScanNanos);
    }

    /** Returns whether anything has failed since the last complete scan. */
    boolean isFailing() {
        return failure != null;
    }

    /** Returns the recent state hashes, newest last; empty until the state is open. */
    List<StateHash> recentHashes() {
        return Optional.ofNullable(state).map(LedgerStateStore::recentHashes).orElse(List.of());
    }

    private static Duration since(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos);
    }

    /** Woken by notification, never by an interrupt, which could hit a running statement. */
    private synchronized void sleep(long millis) {
        try {
            if (millis > 0 && !stopped) {
                wait(millis);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Stops the thread between statements. */
    @Override
    public void close() {
        synchronized (this) {
            stopped = true;
            notifyAll();
        }
        LedgerStateStore now = state;
        if (now != null) {
            now.stop();
        }
        try {
            if (thread.isAlive() && !thread.join(SHUTDOWN_TIMEOUT)) {
                LOG.warn("The integrity scan is still waiting for the database");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
