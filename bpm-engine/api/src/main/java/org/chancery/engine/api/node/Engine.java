package org.chancery.engine.api.node;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Function;
import org.chancery.audit.conformance.ConformanceChecker;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.integrity.AuditReport;
import org.chancery.engine.api.integrity.IntegrityService;
import org.chancery.ledger.Ledger;

/**
 * A running node that executes public services.
 *
 * <p>All methods are thread-safe. See {@link EngineException} for errors.
 */
public interface Engine extends EngineServices, AutoCloseable {

    /** Adds a service that is implemented outside the engine. The factory is called for every shard, also later. */
    <T> void register(Class<T> type, Function<Engine, T> factory);

    /** Rebuilds the state from the ledger and compares it with the live database row by row (I3). */
    AuditReport audit(Actor actor);

    /** Returns the service that continuously compares this node's database with the ledger. */
    IntegrityService integrity();

    /** Returns the ledger that this engine writes to. */
    Ledger ledger();

    /**
     * Creates a conformance checker for a witness of this ledger. It reads public records and fetches the models they
     * reference by hash from this node, ignoring any content whose hash does not match.
     */
    ConformanceChecker newConformanceChecker();

    /** Returns whether writes are currently accepted and, if not, why. */
    EngineAvailability availability();

    /**
     * Waits until this node has applied everything committed before the call, so that a client arriving from another
     * node does not see older state. Returns immediately on a standalone node.
     *
     * @param timeout the maximum time to wait
     * @return whether the node has caught up
     */
    boolean catchUp(Duration timeout);

    /**
     * Registers a listener that is called after each state change becomes visible on this node. It runs on the
     * committing thread and must not block. Close the handle to unregister it.
     */
    AutoCloseable onChange(Runnable listener);

    /** Returns the number of leaves in this node's ledger that have not yet been applied. */
    long replayLag();

    /** Returns how long this node's oldest running timer or asynchronous step has run; zero if none is running. */
    Duration longestRunningJob();

    /** Returns the pending work according to this node's database. */
    NodeWorkload workload();

    /**
     * Registers a listener for each transaction that this node's commit gate commits or rejects. It runs on the
     * committing thread and must not block.
     */
    void onCommit(Consumer<CommitTiming> listener);

    @Override
    void close();
}
