package org.chancery.engine.trial;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException;
import org.chancery.engine.Papers;
import org.chancery.engine.Shards;
import org.chancery.engine.Tasks;
import org.chancery.ledger.LedgerException;

/**
 * A client that retries a call after a retryable rejection or an unknown outcome. Any other rejection is thrown
 * immediately.
 *
 * <p>Use it for idempotent calls: queries, submissions with a fixed idempotency key, and claims by one person.
 * {@link #complete} handles task completion, which is idempotent only if its rejection is interpreted correctly.
 *
 * @param patience how long to retry before throwing the last rejection
 */
public record Insistence(Duration patience) {

    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** Makes an idempotent call, retrying as needed. */
    public <T> T on(Supplier<T> call) {
        long end = System.nanoTime() + patience.toNanos();
        while (true) {
            try {
                return call.get();
            } catch (EngineException.NotCurrent
                    | EngineException.NoQuorum
                    | EngineException.UnknownOutcome
                    | LedgerException.NoQuorum
                    | LedgerException.UnknownOutcome refused) {
                if (System.nanoTime() > end) {
                    throw refused;
                }
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }

    /** Makes an idempotent call that has no result, retrying as needed. */
    public void act(Runnable call) {
        on(() -> {
            call.run();
            return true;
        });
    }

    /**
     * Attaches the actor's first document in the case and returns its id, even if an attempt with an unknown outcome
     * already attached it.
     */
    public String attach(Papers papers, Actor actor, String number, byte[] content, Set<String> about) {
        try {
            return on(() -> papers.attachAbout(actor, number, "lease.pdf", content, about));
        } catch (EngineException.AlreadyDone done) {
            return on(() -> papers.folder(actor, number)).documents().getLast().id();
        }
    }

    /**
     * Completes a task. If an attempt has an unknown outcome and a retry finds the task completed by the same person,
     * that attempt is treated as successful.
     *
     * @throws EngineException.AlreadyDone if another person completed it, or it was done before the first attempt
     */
    public void complete(Tasks tasks, Actor actor, String task, Map<String, Object> values) {
        AtomicBoolean doubt = new AtomicBoolean();
        act(() -> {
            try {
                tasks.complete(actor, task, values);
            } catch (EngineException.UnknownOutcome unknown) {
                doubt.set(true);
                throw unknown;
            } catch (EngineException.AlreadyDone done) {
                if (!doubt.get() || !actor.personId().equals(done.details().get("by"))) {
                    throw done;
                }
            }
        });
    }

    /** Adds a shard, also retrying until every voter has confirmed that it can start one. */
    public void addShard(Shards shards, String name, String jurisdiction) {
        Actor administrator = new Actor("p-admin", "office", Set.of(Actor.Role.ADMINISTRATOR), Set.of());
        act(() -> {
            try {
                shards.add(administrator, name, Set.of(jurisdiction));
            } catch (EngineException.NotPermitted refused) {
                throw refused.code().equals("shards.all-nodes") ? new EngineException.NoQuorum(refused) : refused;
            }
        });
    }
}
