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
 * Follows the ledger on a thread of its own and compares the live rows with it, round after round. It rests twice as long
 * as it works, but not so long that a round outlasts a minute for that; with little to compare it takes next to
 * nothing. It writes nothing into the database but what {@link #restore} is asked for.
 */
public final class SelfCheck implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SelfCheck.class);

    private static final Duration BETWEEN_SAVES = Duration.ofSeconds(30);
    private static final Duration ENDING = Duration.ofSeconds(30);
    private static final long TICK_MILLIS = 500;
    private static final long AT_ONCE = 50;
    private static final int REST = 2;
    /** A round that has gone on for so long does not rest any more: a changed row is to be named within a minute. */
    private static final Duration LEISURE = Duration.ofSeconds(30);
    /** Rows that one line of the log names. */
    private static final int NAMED = 10;
    /** Where what is kept is altered again and again. */
    private static final long ALTERED_MILLIS = 60_000;
    /** Leaves that a database may be behind by commits under way. */
    private static final long BEHIND = 1_000;

    /** The last whole round. */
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
    /** What failed since the last whole round; {@code null} if nothing did. */
    private volatile String failure;

    private volatile long wholeAt = System.nanoTime();
    private boolean altered;
    private boolean anew;
    /** Rows were restored since the round began, so what it found may be right again. */
    private boolean restored;
    /** What the log was told of. */
    private Set<String> named = Set.of();

    private long lastSaved = System.nanoTime();
    private long begun;
    private long ended;
    private long wanted;

    /**
     * @param database the real one, not gated
     * @param file where to keep the ledger's state; in memory if there is none
     * @param interval time between the starts of two rounds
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
     * @param others asked again and again, on the same thread: tables in which another node's state was found to differ
     * @param opened told of the ledger's state when that is there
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

    /** Once, for as long as it lasts. A database's words may quote what is in it, so they are left out. */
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

    /** A table in which another node differs is looked at again here before it is theirs to explain. */
    private void compareOthers() {
        others.get().forEach(state::requireSound);
    }

    /** As far as the database holds the ledger. */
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
            saveIfDue(); // a round of millions of rows takes minutes
            long at = System.nanoTime();
            more = round.next();
            if (round.found().count() > found.count()) {
                publish(round.found(), false);
            }
            boolean urgent = round.isSearching() && found.count() == 0; // nobody was told yet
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

    /** Where an older copy of the database was put back, all that it lacks would be taken for commits under way. */
    private void awaitReplay() {
        while (!stopped && state.size() - gate.held().below() > BEHIND) {
            rest(TICK_MILLIS);
        }
    }

    private synchronized boolean wasRestored() {
        return restored;
    }

    /** The first finding is told at once, the rest at the round's end. */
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

    /** Waits for a whole round that begins from now on. */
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
     * Reads what the ledger has by now, which may take minutes, so that {@link #restore} need not.
     *
     * @throws EngineException.NotCurrent if it cannot be read at present
     */
    void prepare() {
        try {
            current().to(gate.held().below());
        } catch (LedgerState.Altered | IllegalStateException | MVStoreException e) {
            throw new EngineException.NotCurrent(e); // the comparison begins anew by itself
        }
    }

    LedgerState current() {
        return Optional.ofNullable(state).orElseThrow(() -> new EngineException.NotCurrent(null));
    }

    /**
     * Makes rows what the ledger says. The database must rest: no transaction commits, and it holds every leaf.
     *
     * @return how many were restored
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

    /** How long ago the last whole round ended, or this began. */
    Duration unchecked() {
        return since(wholeAt);
    }

    /** Whether anything failed since then. */
    boolean isFailing() {
        return failure != null;
    }

    /** The hashes of the last states, the newest last; none before the ledger was read. */
    List<StateHash> states() {
        return Optional.ofNullable(state).map(LedgerState::states).orElse(List.of());
    }

    private static Duration since(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos);
    }

    /** Never interrupted: the thread may be in the middle of a statement. */
    private synchronized void rest(long millis) {
        try {
            if (millis > 0 && !stopped) {
                wait(millis);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Ends the thread between two statements. */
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
