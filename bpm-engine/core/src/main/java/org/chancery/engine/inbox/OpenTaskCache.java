package org.chancery.engine.inbox;

import java.sql.Connection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.chancery.engine.gate.AppliedLeafSet;
import org.chancery.engine.gate.CommitGate;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;

/**
 * Caches a node's open tasks in memory. After the initial load, each query first reloads the tasks that newer records
 * have changed. The cache writes nothing, contains only quorum-committed state (I1), and works the same on leader and
 * standby. Thread-safe.
 */
final class OpenTaskCache {

    private static final int BATCH_SIZE = 512;

    /** With a lag of more records than this, plus two per task, a full reload is faster. */
    private static final long FULL_RELOAD_THRESHOLD = 10_000;

    private final TransactionRunner transactions;
    private final Ledger ledger;
    private final Optional<CommitGate> gate;
    private final OpenTaskLoader reader;
    private final TaskIndex taskIndex = new TaskIndex();
    private final AtomicBoolean invalidated = new AtomicBoolean(true);

    /** Acquired before a connection, so waiting threads hold none. */
    private final ReentrantLock lock = new ReentrantLock(true);

    private AppliedLeafSet processed = new AppliedLeafSet();

    /** The last task id read by the initial load; empty once the load is complete. */
    private Optional<String> loadCursor = Optional.empty();

    /** @param gate if empty, there are no records to follow and every query reloads all tasks */
    OpenTaskCache(TransactionRunner transactions, Ledger ledger, Optional<CommitGate> gate, OpenTaskLoader reader) {
        this.transactions = transactions;
        this.ledger = ledger;
        this.gate = gate;
        this.reader = reader;
        gate.ifPresent(gated -> gated.onCacheInvalidation(() -> invalidated.set(true)));
    }

    /** @param selector reads from the index, which reflects all local commits before this call */
    <T> T query(Function<TaskIndex, T> selector) {
        long wanted = gate.map(gated -> gated.appliedLeaves().upperBound()).orElse(Long.MAX_VALUE);
        lock.lock();
        try {
            // When several threads were waiting, the first has already caught up for all.
            if (processed.watermark() < wanted || invalidated.get() || loadCursor.isPresent()) {
                catchUp(Long.MAX_VALUE);
            }
            while (loadCursor.isPresent()) {
                loadNextBatch();
            }
            return selector.apply(taskIndex);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Loads the cache in small steps, so that the next query does not have to wait.
     *
     * @param wanted returns {@code false} to stop before the next step
     * @return all tasks; empty if stopped early
     */
    List<TaskIndexSegment> warmUp(BooleanSupplier wanted) {
        lock.lock();
        try {
            while (wanted.getAsBoolean()) {
                if (warmUpStep()) {
                    return taskIndex.all();
                }
            }
            return List.of();
        } finally {
            lock.unlock();
        }
    }

    private boolean warmUpStep() {
        boolean caughtUp = catchUp(BATCH_SIZE);
        if (caughtUp && loadCursor.isPresent()) {
            loadNextBatch();
        }
        return caughtUp && loadCursor.isEmpty();
    }

    /**
     * Applies new records. The applied leaves are captured before rows are read, so a concurrent change is reloaded
     * next time.
     *
     * @param maxRecords the maximum number of records to decrypt
     * @return whether all records were processed
     */
    private boolean catchUp(long maxRecords) {
        boolean reset = invalidated.getAndSet(false);
        AppliedLeafSet now = gate.map(gated -> gated.appliedLeaves().copy()).orElse(processed);
        long lag = now.watermark() - processed.watermark();
        if (reset || gate.isEmpty() || lag < 0 || lag > FULL_RELOAD_THRESHOLD + 2L * taskIndex.size()) {
            taskIndex.clear();
            reader.clearCache();
            loadCursor = Optional.of("");
            processed = now;
            return true;
        }
        List<Long> pending = LongStream.range(processed.watermark(), now.upperBound())
                .filter(index -> now.contains(index) && !processed.contains(index))
                .limit(maxRecords)
                .boxed()
                .toList();
        if (!pending.isEmpty()) {
            TaskChangeSet touched = new TaskChangeSet();
            pending.forEach(index -> decryptPrivatePart(ledger.leaf(index)).ifPresent(touched::add));
            transactions.run(connection -> reload(connection, List.copyOf(touched.taskIds(connection, taskIndex))));
            pending.forEach(processed::add);
        }
        return pending.size() < maxRecords;
    }

    private Optional<PrivatePart> decryptPrivatePart(Leaf leaf) {
        return gate.filter(gated -> leaf.privatePart().length > 0)
                .map(gated -> PrivatePart.decodeWithoutHistory(
                        ledger.cipher().decrypt(leaf.id(), leaf.privatePart()), gated.schema()));
    }

    private void loadNextBatch() {
        List<String> ids = transactions.run(connection -> reload(
                connection,
                Jdbc.strings(
                        connection,
                        "select ID_ from ACT_RU_TASK where ID_ > ? order by ID_ fetch next " + BATCH_SIZE
                                + " rows only",
                        loadCursor.orElseThrow())));
        loadCursor = ids.size() < BATCH_SIZE ? Optional.empty() : Optional.of(ids.getLast());
    }

    private List<String> reload(Connection connection, List<String> ids) {
        taskIndex.replace(ids, reader.load(connection, ids));
        return ids;
    }
}
