package org.chancery.console.audit;

import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.chancery.engine.Actor;
import org.chancery.engine.AuditReport;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineException;
import org.springframework.stereotype.Component;

/** Runs one audit at a time on this node, since each rebuilds the whole state. Always reports an outcome. */
@Component
class NodeAudit {

    private final Clock clock;
    private final AtomicReference<Instant> running = new AtomicReference<>();

    NodeAudit(Clock clock) {
        this.clock = clock;
    }

    /** The outcome of an audit. */
    sealed interface Outcome {

        record Compared(AuditReport report) implements Outcome {}

        record Refused(EngineException why) implements Outcome {}
    }

    /**
     * Starts an audit on a new thread.
     *
     * @param engine the engine of the shard to audit
     * @param told called once on that thread, at a point when another audit may start
     * @return empty if the audit was started; otherwise the start time of the audit already running
     */
    Optional<Instant> begin(Engine engine, Actor actor, Consumer<Outcome> told) {
        Instant now = clock.instant();
        Instant since = running.compareAndExchange(null, now);
        if (since != null) {
            return Optional.of(since);
        }
        try {
            Thread.ofVirtual().name("audit").start(() -> run(engine, actor, told));
        } catch (RuntimeException | Error notBegun) {
            running.set(null);
            throw notBegun;
        }
        return Optional.empty();
    }

    private void run(Engine engine, Actor actor, Consumer<Outcome> told) {
        Outcome outcome;
        try {
            outcome = new Outcome.Compared(engine.audit(actor));
        } catch (EngineException refusal) {
            outcome = new Outcome.Refused(refusal);
        } catch (RuntimeException | Error failure) { // the caller must always get an outcome; the cause is logged
            outcome = new Outcome.Refused(new EngineException.Failed("audit", failure));
        } finally {
            running.set(null);
        }
        told.accept(outcome);
    }
}
