package org.chancery.features.city.twin.ngsi;

import java.time.Clock;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.chancery.engine.api.Actor;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.TwinEvent;
import org.chancery.features.city.twin.TwinJournal;
import org.chancery.features.city.twin.ngsi.NgsiException.Kind;

/**
 * The only path from this API to the journal. An event holds a whole entity, so writers hold a lock from read to commit
 * to prevent lost updates.
 */
final class EntityWriter {

    private static final int LOCK_TIMEOUT_SECONDS = 30;

    private final TwinJournal journal;
    private final Function<CityEntity, List<String>> validator;
    private final String node;
    private final Clock clock;
    private final ReentrantLock lock = new ReentrantLock(true);

    EntityWriter(TwinJournal journal, Function<CityEntity, List<String>> validator, String node, Clock clock) {
        this.journal = journal;
        this.validator = validator;
        this.node = node;
        this.clock = clock;
    }

    static boolean canWrite(Actor actor) {
        return actor.hasAnyRole(Actor.Role.ADMINISTRATOR, Actor.Role.CITY_OPERATOR);
    }

    /** Runs the operation and commits its changes, unless it throws. */
    void write(NgsiExchange exchange, Consumer<EntityChangeSet> operation) {
        requireWriter(exchange);
        append(() -> collect(exchange, operation));
    }

    /** Runs the operation with all checks, on this node, and discards its changes. */
    void preview(NgsiExchange exchange, Consumer<EntityChangeSet> operation) {
        requireWriter(exchange);
        collect(exchange, operation);
    }

    private static void requireWriter(NgsiExchange exchange) {
        if (!canWrite(exchange.actor())) {
            throw Kind.FORBIDDEN.exception("Only city operators and administrators can write. Nothing was changed.");
        }
    }

    private List<TwinEvent> collect(NgsiExchange exchange, Consumer<EntityChangeSet> operation) {
        EntityChangeSet changes = new EntityChangeSet(exchange, validator, node, clock.instant());
        operation.accept(changes);
        return changes.events();
    }

    void append(Supplier<List<TwinEvent>> operation) {
        acquireLock();
        try {
            if (!journal.isWritable()) {
                throw notLeader();
            }
            List<TwinEvent> events = operation.get();
            if (!events.isEmpty()) {
                journal.append(events);
            }
        } finally {
            lock.unlock();
        }
    }

    static NgsiException notLeader() {
        return Kind.NOT_LEADER.exception("This node currently knows of no leader that runs the city."
                + " Nothing was changed. Send it again in a few seconds, here or to another node.");
    }

    private void acquireLock() {
        try {
            if (lock.tryLock(LOCK_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw Kind.UNAVAILABLE.exception("Too many concurrent writes. Nothing was changed. Try again.");
    }
}
