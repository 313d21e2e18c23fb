package org.chancery.twin.state;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.chancery.engine.EngineException;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;
import org.chancery.twin.Event;
import org.chancery.twin.history.History;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The single thread that applies the journal, on the leader and followers alike. It reads only from the ledger's store,
 * so only committed events become visible. If the history fails, it builds a new {@link Fold} and serves the old
 * current state until the new one has caught up.
 */
final class Replay implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Replay.class);

    private static final Duration AGAIN = Duration.ofMillis(250);

    /** The delay after a failure such as a disk error, since each retry replays a segment. */
    private static final Duration RESPITE = Duration.ofSeconds(2);

    /** The time allowed for a ledger with a quorum to recover entries that its store lost in a power failure. */
    private static final Duration RECOVERING = Duration.ofMinutes(1);

    /** The number of entries read at once; each may be several megabytes. */
    private static final int AT_A_TIME = 16;

    private final Path folder;
    private final int chapterEvents;
    private final Supplier<Optional<Ledger>> finding;
    private final Consumer<List<Event>> followers;
    private final Semaphore news = new Semaphore(0);
    private final Thread thread;

    private volatile Optional<Ledger> ledger = Optional.empty();
    private volatile Fold working;
    private volatile Fold shown;

    /** The journal's size when this node attached to it. */
    private volatile long backlog;

    /** The last time that the ledger was missing or had no quorum. */
    private long alone = System.nanoTime();

    private volatile long told;
    private volatile boolean ahead;
    private volatile boolean stuck;
    private volatile boolean closed;

    /** @param finding polled until the ledger exists */
    Replay(Path folder, int chapterEvents, Supplier<Optional<Ledger>> finding, Consumer<List<Event>> followers) {
        this.folder = folder;
        this.chapterEvents = chapterEvents;
        this.finding = finding;
        this.followers = followers;
        working = Fold.open(folder, chapterEvents);
        shown = working;
        thread = Thread.ofPlatform().name("twin-replay").daemon().unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    private void run() {
        while (!closed) {
            try {
                step();
                stuck = false;
            } catch (RuntimeException | Error e) {
                trouble(e);
            }
            synchronized (this) {
                notifyAll();
            }
            try {
                news.tryAcquire(AGAIN.toNanos(), TimeUnit.NANOSECONDS);
                news.drainPermits();
            } catch (InterruptedException e) {
                closed = true;
            }
        }
    }

    private void trouble(Throwable e) {
        if (e instanceof History.Damaged || e instanceof History.Unavailable) {
            working.fail((RuntimeException) e);
        } else if (e instanceof Error) {
            working.fail(new IllegalStateException("an entry may be half applied", e));
        }
        if (stuck) {
            await(() -> false, RESPITE);
        } else {
            LOG.warn("The twin cannot read its journal beyond entry {}; retrying", working.size(), e);
        }
        stuck = true;
    }

    private void step() {
        working.failure().ifPresent(this::reopen);
        if (ledger.isEmpty()) {
            finding.get().ifPresent(this::attach);
        }
        ledger.ifPresent(this::read);
    }

    /**
     * Attaches to the ledger. A history from another ledger, or ahead of a restored one, is discarded, and listeners
     * see every entity removed.
     */
    private void attach(Ledger found) {
        boolean shorter = found.head().size() < working.size();
        if (shorter && mayStillGrow(found)) {
            ahead = true;
            return;
        }
        backlog = found.follow(leaf -> wake());
        if (shorter || !working.isOf(found)) {
            List<Event> gone = shown.city.entities().stream()
                    .<Event>map(entity -> new Event.Removed(entity.id()))
                    .toList();
            reopen(new History.Damaged(new IllegalStateException("the history has entries that the ledger lacks")));
            shown = working;
            followers.accept(gone);
        }
        ledger = Optional.of(found);
    }

    private boolean mayStillGrow(Ledger found) {
        if (found.writableTerm().isPresent()) {
            return found.head().size() >= working.size(); // the ledger is complete, but may have grown since the caller checked
        }
        if (!found.status().quorum()) {
            alone = System.nanoTime();
        }
        return System.nanoTime() - alone < RECOVERING.toNanos();
    }

    private void reopen(RuntimeException why) {
        working.fail(why);
        working.history.close();
        working = why instanceof History.Damaged damaged
                ? Fold.anew(folder, chapterEvents, damaged)
                : Fold.open(folder, chapterEvents);
    }

    private void read(Ledger journal) {
        Fold fold = working;
        showOnceAsFar(fold);
        while (!closed
                && fold.failure().isEmpty()
                && fold.size() < journal.head().size()) {
            long to = Math.min(fold.size() + AT_A_TIME, journal.head().size());
            for (Leaf leaf : journal.leaves(fold.size(), to)) {
                List<Event> events = fold.apply(leaf, journal);
                if (fold == shown && !events.isEmpty()) {
                    followers.accept(events);
                }
                showOnceAsFar(fold);
                if (fold.isChapterFull()) {
                    fold.endChapter();
                }
            }
        }
    }

    private synchronized void showOnceAsFar(Fold fold) {
        if (fold.size() >= shown.size()) {
            shown = fold;
            told = fold.size();
            notifyAll();
        }
    }

    void wake() {
        news.release();
    }

    boolean isOwnThread() {
        return Thread.currentThread() == thread;
    }

    Optional<Ledger> found() {
        return ledger;
    }

    Ledger ledger() {
        return ledger.orElseThrow(Replay::notCurrent);
    }

    /** Returns the projection that serves the current state. Its history may be closed. */
    Fold shown() {
        return shown;
    }

    /** Returns the number of entries that are visible in the read model and were delivered to listeners. */
    long told() {
        return told;
    }

    /** Returns whether this node is still replaying the entries that existed at startup. */
    boolean isBehind() {
        return ledger.isPresent() ? shown.size() < backlog : shown.size() > 0 || backlog > 0;
    }

    /** Returns whether everything available without a quorum has been replayed. */
    boolean hasSettled() {
        return ledger.isPresent() ? told >= backlog : ahead;
    }

    boolean isSound() {
        return !closed && !stuck && shown.failure().isEmpty();
    }

    /** Runs a query against the history or the ledger. */
    <T> T ask(Function<Fold, T> question) {
        Fold fold = shown;
        if (fold.failure().isPresent()) {
            throw notCurrent();
        }
        try {
            return question.apply(fold);
        } catch (History.Damaged | History.Unavailable e) {
            fold.fail(e);
            wake();
            throw new EngineException.NotCurrent(e);
        } catch (LedgerException e) {
            throw new EngineException.NotCurrent(e);
        }
    }

    static EngineException notCurrent() {
        return new EngineException.NotCurrent(new IllegalStateException("this node is replaying the city's journal"));
    }

    /** Waits for a condition that the apply thread will satisfy. An interrupt is deferred until the wait ends. */
    synchronized boolean await(BooleanSupplier condition, Duration atMost) {
        boolean interrupted = false;
        long end = System.nanoTime() + atMost.toNanos();
        while (!condition.getAsBoolean() && !closed && end - System.nanoTime() > 0) {
            try {
                TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return condition.getAsBoolean();
    }

    /** Stops and commits the open segment, so that the next start has nothing to replay. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            notifyAll();
        }
        wake();
        try {
            thread.join();
            working.endChapter();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            working.history.close();
        }
    }
}
