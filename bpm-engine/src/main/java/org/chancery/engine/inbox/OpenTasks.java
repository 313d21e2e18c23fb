package org.chancery.engine.inbox;

import java.sql.Connection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.chancery.engine.casefile.Sql;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.gate.Gate;
import org.chancery.engine.gate.HeldLeaves;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;

/**
 * Caches a node's open tasks in memory. After the initial load, each query first reloads the tasks that newer records
 * have changed. The cache writes nothing, contains only quorum-committed state (I1), and works the same on leader and
 * standby. Thread-safe.
 */
final class OpenTasks {

    private static final int AT_ONCE = 512;

    /** With a lag of more records than this, plus two per task, a full reload is faster. */
    private static final long FAR_BEHIND = 10_000;

    private final Transactions transactions;
    private final Ledger ledger;
    private final Optional<Gate> gate;
    private final TaskReader reader;
    private final Piles piles = new Piles();
    private final AtomicBoolean doubted = new AtomicBoolean(true);

    /** Acquired before a connection, so waiting threads hold none. */
    private final ReentrantLock following = new ReentrantLock(true);

    private HeldLeaves seen = new HeldLeaves();

    /** The last task id read by the initial load; empty once the load is complete. */
    private Optional<String> readUpTo = Optional.empty();

    /** @param gate if empty, there are no records to follow and every query reloads all tasks */
    OpenTasks(Transactions transactions, Ledger ledger, Optional<Gate> gate, TaskReader reader) {
        this.transactions = transactions;
        this.ledger = ledger;
        this.gate = gate;
        this.reader = reader;
        gate.ifPresent(gated -> gated.onForget(() -> doubted.set(true)));
    }

    /** @param part reads from the index, which reflects all local commits before this call */
    <T> T current(Function<Piles, T> part) {
        long wanted = gate.map(gated -> gated.held().top()).orElse(Long.MAX_VALUE);
        following.lock();
        try {
            // When several threads were waiting, the first has already caught up for all.
            if (seen.below() < wanted || doubted.get() || readUpTo.isPresent()) {
                follow(Long.MAX_VALUE);
            }
            while (readUpTo.isPresent()) {
                readOn();
            }
            return part.apply(piles);
        } finally {
            following.unlock();
        }
    }

    /**
     * Loads the cache in small steps, so that the next query does not have to wait.
     *
     * @param wanted returns {@code false} to stop before the next step
     * @return all tasks; empty if stopped early
     */
    List<Pile> prepare(BooleanSupplier wanted) {
        following.lock();
        try {
            while (wanted.getAsBoolean()) {
                if (step()) {
                    return piles.all();
                }
            }
            return List.of();
        } finally {
            following.unlock();
        }
    }

    private boolean step() {
        boolean followed = follow(AT_ONCE);
        if (followed && readUpTo.isPresent()) {
            readOn();
        }
        return followed && readUpTo.isEmpty();
    }

    /**
     * Applies new records. The applied leaves are captured before rows are read, so a concurrent change is reloaded
     * next time.
     *
     * @param most the maximum number of records to decrypt
     * @return whether all records were processed
     */
    private boolean follow(long most) {
        boolean anew = doubted.getAndSet(false);
        HeldLeaves now = gate.map(gated -> gated.held().copy()).orElse(seen);
        long behind = now.below() - seen.below();
        if (anew || gate.isEmpty() || behind < 0 || behind > FAR_BEHIND + 2L * piles.size()) {
            piles.clear();
            reader.forget();
            readUpTo = Optional.of("");
            seen = now;
            return true;
        }
        List<Long> since = LongStream.range(seen.below(), now.top())
                .filter(index -> now.has(index) && !seen.has(index))
                .limit(most)
                .boxed()
                .toList();
        if (!since.isEmpty()) {
            Touched touched = new Touched();
            since.forEach(index -> open(ledger.leaf(index)).ifPresent(touched::add));
            transactions.run(connection -> read(connection, List.copyOf(touched.taskIds(connection, piles))));
            since.forEach(seen::add);
        }
        return since.size() < most;
    }

    private Optional<PrivatePart> open(Leaf leaf) {
        return gate.filter(gated -> leaf.privatePart().length > 0)
                .map(gated -> PrivatePart.decode(ledger.cipher().open(leaf.id(), leaf.privatePart()), gated.schema()));
    }

    private void readOn() {
        List<String> ids = transactions.run(connection -> read(
                connection,
                Sql.ask(
                        connection,
                        "select ID_ from ACT_RU_TASK where ID_ > ? order by ID_ fetch next " + AT_ONCE + " rows only",
                        row -> row.getString(1),
                        readUpTo.orElseThrow())));
        readUpTo = ids.size() < AT_ONCE ? Optional.empty() : Optional.of(ids.getLast());
    }

    private List<String> read(Connection connection, List<String> ids) {
        piles.replace(ids, reader.read(connection, ids));
        return ids;
    }
}
