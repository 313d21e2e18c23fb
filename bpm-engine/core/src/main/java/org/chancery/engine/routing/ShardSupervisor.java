package org.chancery.engine.routing;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.concurrent.DaemonThreads;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.SideLedgerService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts and stops the engine of an additional shard on a dedicated thread, retrying until it runs. */
final class ShardSupervisor {

    private static final Logger LOG = LoggerFactory.getLogger(ShardSupervisor.class);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(5);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(45);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /** Time for this node's voter to open the shard's ledger, which it discovers at about the same time. */
    private static final Duration LEDGER_TIMEOUT = Duration.ofSeconds(30);

    private final String name;
    private final List<String> jurisdictions;
    private final SideLedgerService ledgers;
    private final BiFunction<String, Ledger, Engine> engineFactory;
    private final CompletableFuture<Void> attempted = new CompletableFuture<>();
    private final CompletableFuture<Void> stopping = new CompletableFuture<>();
    private final CompletableFuture<Void> stopped;
    private volatile ShardRegistry.Shard status;

    ShardSupervisor(
            String name,
            List<String> jurisdictions,
            SideLedgerService ledgers,
            BiFunction<String, Ledger, Engine> engineFactory) {
        this.name = name;
        this.jurisdictions = jurisdictions;
        this.ledgers = ledgers;
        this.engineFactory = engineFactory;
        this.status = new ShardRegistry.Shard(name, jurisdictions, Optional.empty(), Optional.empty());
        this.stopped = CompletableFuture.runAsync(this::run, DaemonThreads.named("shard-" + name)::start);
    }

    private void run() {
        do {
            try (Engine engine = engineFactory.apply(name, awaitLedger())) {
                LOG.info("Shard {} is running", name);
                updateStatus(Optional.of(engine), Optional.empty());
                stopping.join();
            } catch (RuntimeException | Error e) {
                Optional<String> error = Optional.of(String.valueOf(e.getMessage()));
                if (!error.equals(status.startupError())) {
                    LOG.error(
                            "Shard {} failed on this node and will be retried. Nothing is lost; other shards are unaffected",
                            name,
                            e);
                }
                updateStatus(Optional.empty(), error);
            }
        } while (!awaitEvent(stopping, RETRY_DELAY));
    }

    private void updateStatus(Optional<Engine> engine, Optional<String> error) {
        status = new ShardRegistry.Shard(name, jurisdictions, engine, error);
        attempted.complete(null);
    }

    private Ledger awaitLedger() {
        long deadline = System.nanoTime() + LEDGER_TIMEOUT.toNanos();
        Optional<Ledger> ledger = ledgers.ledger(name);
        while (ledger.isEmpty() && System.nanoTime() < deadline && !awaitEvent(stopping, POLL_INTERVAL)) {
            ledger = ledgers.ledger(name);
        }
        return ledger.orElseThrow(
                () -> new LedgerException.Unavailable("This node has not opened the shard's ledger yet", null));
    }

    private static boolean awaitEvent(CompletableFuture<Void> event, Duration timeout) {
        try {
            event.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException notYet) {
            return false;
        }
        return event.isDone();
    }

    ShardRegistry.Shard status() {
        return status;
    }

    /** Waits without a timeout, because the database may need a rebuild. */
    void awaitFirstAttempt() {
        attempted.join();
    }

    /** @throws EngineException.NotCurrent if the shard is not running; immediately if it has already failed */
    Engine awaitEngine(Duration timeout) {
        awaitEvent(attempted, timeout);
        return status.engine()
                .orElseThrow(() -> new EngineException.NotCurrent(
                        new IllegalStateException("the shard " + name + " is not running")));
    }

    void stop() {
        stopping.complete(null);
    }

    void awaitStopped() {
        if (!awaitEvent(stopped, STOP_TIMEOUT)) {
            LOG.warn("Shard {} did not stop in time; shutdown continues. Nothing is lost", name);
        }
    }
}
