package org.chancery.features.city.twin.projection;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.concurrent.DaemonThreads;
import org.chancery.features.city.twin.TwinConfig;
import org.chancery.features.city.twin.TwinEvent;
import org.chancery.features.city.twin.history.TwinHistoryStore;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The single thread that applies the journal, on the leader and followers alike. It reads only from the ledger's store,
 * so only committed events become visible. If the history fails, it builds a new {@link TwinProjection} and serves the
 * old current state until the new one has caught up.
 */
final class JournalApplier implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(JournalApplier.class);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    /** The delay after a failure such as a disk error, since each retry replays a segment. */
    private static final Duration FAILURE_BACKOFF = Duration.ofSeconds(2);

    /** The time allowed for a ledger with a quorum to recover entries that its store lost in a power failure. */
    private static final Duration RECOVERY_TIMEOUT = Duration.ofMinutes(1);

    /** The number of entries read at once; each may be several megabytes. */
    private static final int READ_BATCH_SIZE = 16;

    private final TwinConfig config;
    private final int segmentEvents;
    private final Supplier<Optional<Ledger>> ledgerLookup;
    private final Consumer<List<TwinEvent>> listener;
    private final Semaphore wakeSignal = new Semaphore(0);
    private final Thread thread;

    private volatile Optional<Ledger> ledger = Optional.empty();
    private volatile TwinProjection working;
    private volatile TwinProjection visible;

    /** The journal's size when this node attached to it. */
    private volatile long backlog;

    /** The last time that the ledger was missing or had no quorum. */
    private long lastNoQuorumNanos = System.nanoTime();

    private volatile long publishedSize;
    private volatile boolean aheadOfLedger;
    private volatile boolean stuck;
    private volatile boolean closed;

    /** @param ledgerLookup polled until the ledger exists */
    JournalApplier(
            TwinConfig config,
            int segmentEvents,
            Supplier<Optional<Ledger>> ledgerLookup,
            Consumer<List<TwinEvent>> listener) {
        this.config = config;
        this.segmentEvents = segmentEvents;
        this.ledgerLookup = ledgerLookup;
        this.listener = listener;
        working = TwinProjection.open(config.directory(), segmentEvents);
        visible = working;
        thread = DaemonThreads.named("twin-replay").unstarted(this::run);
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
                handleFailure(e);
            }
            synchronized (this) {
                notifyAll();
            }
            try {
                wakeSignal.tryAcquire(POLL_INTERVAL.toNanos(), TimeUnit.NANOSECONDS);
                wakeSignal.drainPermits();
            } catch (InterruptedException e) {
                closed = true;
            }
        }
    }

    private void handleFailure(Throwable e) {
        if (e instanceof TwinHistoryStore.CorruptedException || e instanceof TwinHistoryStore.UnavailableException) {
            working.fail((RuntimeException) e);
        } else if (e instanceof Error) {
            working.fail(new IllegalStateException("an entry may be half applied", e));
        }
        if (stuck) {
            await(() -> false, FAILURE_BACKOFF);
        } else {
            LOG.warn("The twin cannot read its journal beyond entry {}; retrying", working.size(), e);
        }
        stuck = true;
    }

    private void step() {
        working.failure().ifPresent(this::reopen);
        if (ledger.isEmpty()) {
            ledgerLookup.get().ifPresent(this::attach);
        }
        ledger.ifPresent(this::applyNewEntries);
    }

    /**
     * Attaches to the ledger. A history from another ledger, or ahead of a restored one, is discarded, and listeners
     * see every entity removed.
     */
    private void attach(Ledger found) {
        boolean shorter = found.head().size() < working.size();
        if (shorter && mayStillGrow(found)) {
            aheadOfLedger = true;
            return;
        }
        backlog = found.subscribe(leaf -> wake());
        if (shorter || !working.isBuiltFrom(found)) {
            List<TwinEvent> removals = visible.city.entities().stream()
                    .<TwinEvent>map(entity -> new TwinEvent.EntityRemoved(entity.id()))
                    .toList();
            reopen(new TwinHistoryStore.CorruptedException(
                    new IllegalStateException("the history has entries that the ledger lacks")));
            visible = working;
            listener.accept(removals);
        }
        ledger = Optional.of(found);
    }

    private boolean mayStillGrow(Ledger found) {
        if (found.writableTerm().isPresent()) {
            return found.head().size()
                    >= working.size(); // the ledger is complete, but may have grown since the caller checked
        }
        if (!found.status().quorum()) {
            lastNoQuorumNanos = System.nanoTime();
        }
        return System.nanoTime() - lastNoQuorumNanos < RECOVERY_TIMEOUT.toNanos();
    }

    private void reopen(RuntimeException cause) {
        working.fail(cause);
        working.history.close();
        working = cause instanceof TwinHistoryStore.CorruptedException damaged
                ? TwinProjection.rebuild(config.directory(), segmentEvents, damaged)
                : TwinProjection.open(config.directory(), segmentEvents);
    }

    private void applyNewEntries(Ledger journal) {
        TwinProjection projection = working;
        publishIfCaughtUp(projection);
        while (!closed
                && projection.failure().isEmpty()
                && projection.size() < journal.head().size()) {
            long to =
                    Math.min(projection.size() + READ_BATCH_SIZE, journal.head().size());
            for (Leaf leaf : journal.leaves(projection.size(), to)) {
                List<TwinEvent> events = projection.apply(leaf, journal);
                if (projection == visible && !events.isEmpty()) {
                    listener.accept(events);
                }
                publishIfCaughtUp(projection);
                if (projection.isSegmentFull()) {
                    projection.commitSegment();
                    projection.expire(config.clock().instant(), config.retention());
                }
            }
        }
    }

    private synchronized void publishIfCaughtUp(TwinProjection projection) {
        if (projection.size() >= visible.size()) {
            visible = projection;
            publishedSize = projection.size();
            notifyAll();
        }
    }

    void wake() {
        wakeSignal.release();
    }

    boolean isApplyThread() {
        return Thread.currentThread() == thread;
    }

    Optional<Ledger> attachedLedger() {
        return ledger;
    }

    Ledger ledger() {
        return ledger.orElseThrow(JournalApplier::notCurrent);
    }

    /** Returns the projection that serves the current state. Its history may be closed. */
    TwinProjection visible() {
        return visible;
    }

    /** Returns the number of entries that are visible in the read model and were delivered to listeners. */
    long publishedSize() {
        return publishedSize;
    }

    /** Returns whether this node is still replaying the entries that existed at startup. */
    boolean isBehind() {
        return ledger.isPresent() ? visible.size() < backlog : visible.size() > 0 || backlog > 0;
    }

    /** Returns whether everything available without a quorum has been replayed. */
    boolean isInitialReplayDone() {
        return ledger.isPresent() ? publishedSize >= backlog : aheadOfLedger;
    }

    boolean isHealthy() {
        return !closed && !stuck && visible.failure().isEmpty();
    }

    /** Runs a query against the history or the ledger. */
    <T> T query(Function<TwinProjection, T> query) {
        TwinProjection projection = visible;
        if (projection.failure().isPresent()) {
            throw notCurrent();
        }
        try {
            return query.apply(projection);
        } catch (TwinHistoryStore.CorruptedException | TwinHistoryStore.UnavailableException e) {
            projection.fail(e);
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
    synchronized boolean await(BooleanSupplier condition, Duration timeout) {
        boolean interrupted = false;
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!condition.getAsBoolean() && !closed && deadline - System.nanoTime() > 0) {
            try {
                TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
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
            working.commitSegment();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            working.history.close();
        }
    }
}
