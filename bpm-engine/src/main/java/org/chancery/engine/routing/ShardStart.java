package org.chancery.engine.routing;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineException;
import org.chancery.engine.Shards;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.SideLedgers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts and stops the engine of an additional shard on a dedicated thread, retrying until it runs. */
final class ShardStart {

    private static final Logger LOG = LoggerFactory.getLogger(ShardStart.class);
    private static final Duration AGAIN = Duration.ofSeconds(5);
    private static final Duration STOPPING = Duration.ofSeconds(45);
    private static final Duration LOOK_AGAIN = Duration.ofMillis(50);

    /** Time for this node's voter to open the shard's ledger, which it discovers at about the same time. */
    private static final Duration LEDGER = Duration.ofSeconds(30);

    private final String name;
    private final List<String> jurisdictions;
    private final SideLedgers ledgers;
    private final BiFunction<String, Ledger, Engine> starting;
    private final CompletableFuture<Void> attempted = new CompletableFuture<>();
    private final CompletableFuture<Void> stopping = new CompletableFuture<>();
    private final CompletableFuture<Void> stopped;
    private volatile Shards.Shard now;

    ShardStart(
            String name, List<String> jurisdictions, SideLedgers ledgers, BiFunction<String, Ledger, Engine> starting) {
        this.name = name;
        this.jurisdictions = jurisdictions;
        this.ledgers = ledgers;
        this.starting = starting;
        this.now = new Shards.Shard(name, jurisdictions, Optional.empty(), Optional.empty());
        this.stopped = CompletableFuture.runAsync(
                this::run, Thread.ofPlatform().daemon().name("shard-" + name)::start);
    }

    private void run() {
        do {
            try (Engine engine = starting.apply(name, ledger())) {
                LOG.info("Shard {} is running", name);
                stands(Optional.of(engine), Optional.empty());
                stopping.join();
            } catch (RuntimeException | Error e) {
                Optional<String> trouble = Optional.of(String.valueOf(e.getMessage()));
                if (!trouble.equals(now.trouble())) {
                    LOG.error(
                            "Shard {} failed on this node and will be retried. Nothing is lost; other shards are unaffected",
                            name,
                            e);
                }
                stands(Optional.empty(), trouble);
            }
        } while (!happens(stopping, AGAIN));
    }

    private void stands(Optional<Engine> engine, Optional<String> trouble) {
        now = new Shards.Shard(name, jurisdictions, engine, trouble);
        attempted.complete(null);
    }

    private Ledger ledger() {
        long end = System.nanoTime() + LEDGER.toNanos();
        Optional<Ledger> kept = ledgers.ledger(name);
        while (kept.isEmpty() && System.nanoTime() < end && !happens(stopping, LOOK_AGAIN)) {
            kept = ledgers.ledger(name);
        }
        return kept.orElseThrow(() -> new LedgerException.Unavailable("This node has not opened the shard's ledger yet", null));
    }

    private static boolean happens(CompletableFuture<Void> event, Duration within) {
        try {
            event.get(within.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException notYet) {
            return false;
        }
        return event.isDone();
    }

    Shards.Shard now() {
        return now;
    }

    /** Waits without a timeout, because the database may need a rebuild. */
    void awaitAttempt() {
        attempted.join();
    }

    /** @throws EngineException.NotCurrent if the shard is not running; immediately if it has already failed */
    Engine await(Duration atMost) {
        happens(attempted, atMost);
        return now.engine()
                .orElseThrow(() -> new EngineException.NotCurrent(
                        new IllegalStateException("the shard " + name + " is not running")));
    }

    void stop() {
        stopping.complete(null);
    }

    void awaitStopped() {
        if (!happens(stopped, STOPPING)) {
            LOG.warn("Shard {} did not stop in time; shutdown continues. Nothing is lost", name);
        }
    }
}
