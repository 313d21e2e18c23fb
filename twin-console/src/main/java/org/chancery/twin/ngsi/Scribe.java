package org.chancery.twin.ngsi;

import java.time.Clock;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.chancery.engine.Actor;
import org.chancery.twin.Entity;
import org.chancery.twin.Event;
import org.chancery.twin.Journal;
import org.chancery.twin.ngsi.Problem.Kind;

/**
 * The only path from this API to the journal. An event holds a whole entity, so writers hold a lock from read to commit
 * to prevent lost updates.
 */
final class Scribe {

    private static final int PATIENCE_SECONDS = 30;

    private final Journal journal;
    private final Function<Entity, List<String>> shapes;
    private final String node;
    private final Clock clock;
    private final ReentrantLock turn = new ReentrantLock(true);

    Scribe(Journal journal, Function<Entity, List<String>> shapes, String node, Clock clock) {
        this.journal = journal;
        this.shapes = shapes;
        this.node = node;
        this.clock = clock;
    }

    static boolean isWriter(Actor actor) {
        return actor.is(Actor.Role.ADMINISTRATOR) || actor.is(Actor.Role.CITY_OPERATOR);
    }

    /** Runs the operation and commits its changes, unless it throws. */
    void write(Call call, Consumer<Draft> work) {
        if (!isWriter(call.actor())) {
            throw Kind.FORBIDDEN.because("Only city operators and administrators can write. Nothing was changed.");
        }
        append(() -> {
            Draft draft = new Draft(call, shapes, new Authors(call, node, clock.instant()));
            work.accept(draft);
            return draft.events();
        });
    }

    void append(Supplier<List<Event>> work) {
        awaitTurn();
        try {
            if (!journal.isWritable()) {
                throw notLeading();
            }
            List<Event> events = work.get();
            if (!events.isEmpty()) {
                journal.append(events);
            }
        } finally {
            turn.unlock();
        }
    }

    static Problem notLeading() {
        return Kind.NOT_LEADING.because("This node currently knows of no leader that runs the city."
                + " Nothing was changed. Send it again in a few seconds, here or to another node.");
    }

    private void awaitTurn() {
        try {
            if (turn.tryLock(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw Kind.UNAVAILABLE.because("Too many concurrent writes. Nothing was changed. Try again.");
    }
}
