package org.chancery.console.audit;

import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.integrity.AuditReport;
import org.chancery.engine.api.node.Engine;
import org.springframework.stereotype.Component;

/** Runs one audit at a time on this node, since each rebuilds the whole state. Always reports an outcome. */
@Component
class AuditRunner {

    private final Clock clock;
    private final AtomicReference<Instant> runningSince = new AtomicReference<>();

    AuditRunner(Clock clock) {
        this.clock = clock;
    }

    /** The outcome of an audit. */
    sealed interface Outcome {

        record Completed(AuditReport report) implements Outcome {}

        record Failed(EngineException cause) implements Outcome {}
    }

    /**
     * Starts an audit on a new thread.
     *
     * @param engine the engine of the shard to audit
     * @param callback called once on that thread, at a point when another audit may start
     * @return empty if the audit was started; otherwise the start time of the audit already running
     */
    Optional<Instant> start(Engine engine, Actor actor, Consumer<Outcome> callback) {
        Instant now = clock.instant();
        Instant since = runningSince.compareAndExchange(null, now);
        if (since != null) {
            return Optional.of(since);
        }
        try {
            Thread.ofVirtual().name("audit").start(() -> run(engine, actor, callback));
        } catch (RuntimeException | Error notStarted) {
            runningSince.set(null);
            throw notStarted;
        }
        return Optional.empty();
    }

    private void run(Engine engine, Actor actor, Consumer<Outcome> callback) {
        Outcome outcome;
        try {
            outcome = new Outcome.Completed(engine.audit(actor));
        } catch (EngineException error) {
            outcome = new Outcome.Failed(error);
        } catch (RuntimeException | Error failure) { // the caller must always get an outcome; the cause is logged
            outcome = new Outcome.Failed(new EngineException.Failed("audit", failure));
        } finally {
            runningSince.set(null);
        }
        callback.accept(outcome);
    }
}
