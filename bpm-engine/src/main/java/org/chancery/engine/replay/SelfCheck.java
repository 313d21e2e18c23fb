package org.chancery.engine.replay;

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
import org.chancery.engine.EngineException;
import org.chancery.engine.StateHash;
import org.chancery.engine.gate.Gate;
import org.chancery.engine.image.Schema;
import org.chancery.engine.image.Table;
import org.chancery.ledger.Ledger;
import org.h2.mvstore.MVStoreException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the ledger on its own thread and repeatedly compares the live rows with it. It sleeps twice as long as it
 * works, but throttling never extends a scan beyond a minute, and a small database costs almost nothing. Only
 * {@link #restore} writes to the database.
 */
public final class SelfCheck implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SelfCheck.class);

    private static final Duration BETWEEN_SAVES = Duration.ofSeconds(30);
    private static final Duration ENDING = Duration.ofSeconds(30);
    private static final long TICK_MILLIS = 500;
    private static final long AT_ONCE = 50;
    private static final int REST = 2;
    /** A scan is no longer throttled after this time, so that a changed row is reported within a minute. */
    private static final Duration LEISURE = Duration.ofSeconds(30);
    /** Maximum number of rows listed in one log line. */
    private static final int NAMED = 10;
    /** Delay before rebuilding a state file that is modified repeatedly. */
    private static final long ALTERED_MILLIS = 60_000;
    /** The lag, in leaves, that in-flight commits can explain. */
    private static final long BEHIND = 1_000;

    /** The result of a complete scan. */
    record Round(Instant ended, Duration took, long rows) {}

    private final Ledger ledger;
    private final DataSource database;
    private final Gate gate;
    private final InstantSource clock;
    private final Optional<Path> file;
    private final Duration interval;
    private final Thread thread;

    private volatile boolean stopped;
    private volatile LedgerState state;
    private volatile Found found = Found.NOTHING;
    private volatile Optional<Round> last = Optional.empty();
    private volatile Supplier<List<String>> others = List::of;
    private volatile Consumer<LedgerState> opened = state -> {};
    /** The latest failure since the last complete scan; {@code null} if none. */
    private volatile String failure;

    private volatile long wholeAt = System.nanoTime();
    private boolean altered;
    private boolean anew;
    /** Whether rows were restored during the scan, which makes its findings stale. */
    private boolean restored;
    /** The differences that were already logged. */
    private Set<String> named = Set.of();

    private long lastSaved = System.nanoTime();
    private long begun;
    private long ended;
    private long wanted;

    /**
     * @param database the ungated database
     * @param file the ledger state file; empty to hold the state in memory
     * @param interval the time between the starts of two scans
     */
    public SelfCheck(
            Ledger ledger,
            DataSource database,
            Gate gate,
            InstantSource clock,
            Optional<Path> file,
            Duration interval) {
        this.ledger = ledger;
        this.database = database;
        this.gate = gate;
        this.clock = clock;
        this.file = file;
        this.interval = interval;
        this.thread = Thread.ofPlatform()
                .name("self-check")
                .daemon()
                .priority(Thread.MIN_PRIORITY)
                .unstarted(this::run);
    }

    /**
     * @param others polled on the scanner's thread; returns the tables in which another node's state differs
     * @param opened called when the ledger state is opened
     */
    void start(Supplier<List<String>> others, Consumer<LedgerState> opened) {
        this.others = others;
        this.opened = opened;
        thread.start();
    }

    private void run() {
        while (!stopped) {
            try {
                if (state == null || state.isLost()) {
                    state = open();
                }
                if (altered) {
                    state.forget();
                    altered = false;
                    rest(anew ? ALTERED_MILLIS : 0);
                    anew = true;
                }
                rounds();
            } catch (LedgerState.Altered e) {
                LOG.warn("Rebuilding the ledger state from the first entry: {}", e.getMessage());
                altered = true;
            } catch (SQLException | RuntimeException | Error e) {
                failed(e);
            }
        }
        end();
    }

    private void end() {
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

    private LedgerState open() throws SQLException {
        try (Connection connection = database.getConnection()) {
            List<Table> marks = Schema.marks(connection);
            connection.rollback();
            LedgerState kept = new LedgerState(ledger, gate.schema(), marks, file);
            opened.accept(kept);
            return kept;
        }
    }

    /** Logs each distinct failure once. Database messages are omitted, because they may quote data. */
    private void failed(Throwable e) {
        String what = switch (e) {
            case SQLException sql -> "SQL state " + sql.getSQLState();
            case Divergence divergence -> divergence.getMessage();
            default -> e.getClass().getName();
        };
        LOG.debug("Integrity scan failed", e);
        if (!stopped && !Objects.equals(failure, what)) {
            LOG.warn("The database could not be compared with the ledger; retrying: {}", what);
        }
        failure = what;
        rest(TICK_MILLIS);
    }

    private void rounds() throws SQLException {
        SharedMoment moment = new SharedMoment(database, gate.held(), state);
        long lastBegun = System.nanoTime() - interval.toNanos();

        while (!stopped && !state.isLost()) {
            follow();
            if (isWanted() || wasRestored() || since(lastBegun).compareTo(interval) >= 0) {
                lastBegun = System.nanoTime();
                round(new RowRound(moment, state));
                anew = false;
            }
            saveIfDue();
            compareOthers();
            rest(TICK_MILLIS);
        }
    }

    private void saveIfDue() {
        if (since(lastSaved).compareTo(BETWEEN_SAVES) >= 0) {
            state.save();
            state.remember();
            lastSaved = System.nanoTime();
        }
    }

    /** If a peer's table differs, verifies the local state first, to rule out a local cause. */
    private void compareOthers() {
        others.get().forEach(state::requireSound);
    }

    /** Advances the state to the leaves that the database has applied. */
    private void follow() {
        while (!stopped && state.size() < gate.held().below()) {
            long from = System.nanoTime();
            state.to(Math.min(gate.held().below(), state.size() + AT_ONCE));
            rest(since(from).toMillis());
        }
        if (state.size() == ledger.head().size()) {
            state.remember();
        }
    }

    private void round(RowRound round) throws SQLException {
        Instant from = clock.instant();
        long leisureEnds = System.nanoTime() + LEISURE.toNanos();
        synchronized (this) {
            begun++;
            restored = false;
        }
        for (boolean more = true; more && !stopped && !wasRestored(); ) {
            awaitReplay();
            saveIfDue(); // a scan of millions of rows takes minutes
            long at = System.nanoTime();
            more = round.next();
            if (round.found().count() > found.count()) {
                publish(round.found(), false);
            }
            boolean urgent = round.isSearching() && found.count() == 0; // nothing has been reported yet
            if (!isWanted() && !urgent) {
                rest(Math.min(REST * since(at).toMillis(), -since(leisureEnds).toMillis()));
            }
            compareOthers();
        }
        if (!stopped && publish(round.found(), true)) {
            failure = null;
            wholeAt = System.nanoTime();
            last = Optional.of(new Round(clock.instant(), Duration.between(from, clock.instant()), round.rows()));
            synchronized (this) {
                ended = begun;
                notifyAll();
            }
        }
    }

    /** Waits for replay after an older database was restored; its missing leaves would look like in-flight commits. */
    private void awaitReplay() {
        while (!stopped && state.size() - gate.held().below() > BEHIND) {
            rest(TICK_MILLIS);
        }
    }

    private synchronized boolean wasRestored() {
        return restored;
    }

    /** Logs the first finding immediately and the rest at the end of the scan. */
    private synchronized boolean publish(Found now, boolean whole) {
        if (restored) {
            return false;
        }
        if (whole || named.isEmpty()) {
            tell(now);
        }
        found = now;
        return true;
    }

    private void tell(Found now) {
        List<String> names = now.names();
        List<String> fresh =
                names.stream().filter(name -> !named.contains(name)).toList();
        if (!fresh.isEmpty()) {
            LOG.error(
                    "This node's database differs from the ledger: {}{}. {} rows, tables or columns differ in all. The"
                            + " audit screen shows their values; an administrator can restore rows there",
                    String.join(", ", fresh.subList(0, Math.min(NAMED, fresh.size()))),
                    fresh.size() > NAMED ? " and others" : "",
                    now.count());
        }
        named = Set.copyOf(names);
    }

    private synchronized boolean isWanted() {
        return wanted > ended;
    }

    /** Requests a new scan and waits for it to complete. */
    void await(Duration atMost) {
        long end = System.nanoTime() + atMost.toNanos();
        synchronized (this) {
            long mine = begun + 1;
            wanted = Math.max(wanted, mine);
            notifyAll();
            try {
                while (ended < mine && !stopped && System.nanoTime() < end) {
                    TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /**
     * Catches up with the ledger, which may take minutes, so that {@link #restore} is fast.
     *
     * @throws EngineException.NotCurrent if the state is currently unavailable
     */
    void prepare() {
        try {
            current().to(gate.held().below());
        } catch (LedgerState.Altered | IllegalStateException | MVStoreException e) {
            throw new EngineException.NotCurrent(e); // the scanner rebuilds the state automatically
        }
    }

    LedgerState current() {
        return Optional.ofNullable(state).orElseThrow(() -> new EngineException.NotCurrent(null));
    }

    /**
     * Restores rows from the ledger state. The database must be quiesced and fully caught up.
     *
     * @return the number of restored rows
     */
    int restore(List<WrongRow> rows) throws SQLException {
        LedgerState now = current();
        synchronized (now) {
            now.to(gate.held().below());
            rows.stream().map(row -> row.table().name()).distinct().forEach(now::requireSound);
            try (Connection connection = database.getConnection()) {
                List<WrongRow> right = new RowRestore(connection, now).restore(rows);
                synchronized (this) {
                    restored = true;
                    found = found.without(right);
                }
                LOG.info("{} rows of this node's database were restored from the ledger", right.size());
                return right.size();
            }
        }
    }

    Found found() {
        return found;
    }

    Optional<Round> last() {
        return last;
    }

    /** Returns the time since the last complete scan, or since startup. */
    Duration unchecked() {
        return since(wholeAt);
    }

    /** Returns whether anything has failed since the last complete scan. */
    boolean isFailing() {
        return failure != null;
    }

    /** Returns the recent state hashes, newest last; empty until the state is open. */
    List<StateHash> states() {
        return Optional.ofNullable(state).map(LedgerState::states).orElse(List.of());
    }

    private static Duration since(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos);
    }

    /** Woken by notification, never by an interrupt, which could hit a running statement. */
    private synchronized void rest(long millis) {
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
        LedgerState now = state;
        if (now != null) {
            now.stop();
        }
        try {
            if (thread.isAlive() && !thread.join(ENDING)) {
                LOG.warn("The integrity scan is still waiting for the database");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
