package org.chancery.engine.throwaway;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.chancery.engine.Edition;
import org.chancery.engine.EngineException;
import org.chancery.engine.ModelFiles;

/**
 * A node's throw-away engines: two at most, made when they are needed, kept for the next scenario, and closed when nobody
 * has asked for a while. Each turn has a thread of its own, which knows nothing of who acts in the office. Thread-safe.
 */
public final class Turns {

    private static final int AT_A_TIME = 2;
    private static final Duration WAITING = Duration.ofMinutes(1);
    private static final Duration LONGEST = Duration.ofMinutes(2);
    private static final Duration KEPT = Duration.ofMinutes(5);

    private final Function<List<Edition.Deployed>, ThrowAwayEngine> making;
    private final Semaphore free = new Semaphore(AT_A_TIME, true);
    private final List<Warm> idle = new ArrayList<>();
    private final ScheduledThreadPoolExecutor closing = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().daemon().name("scenario-idle").factory());

    /** @param since in nanoseconds */
    private record Warm(List<Edition.Deployed> others, ThrowAwayEngine engine, long since) {}

    /** @param making an engine with these other services in force */
    public Turns(Function<List<Edition.Deployed>, ThrowAwayEngine> making) {
        this.making = making;
        closing.setKeepAliveTime(1, TimeUnit.MINUTES);
        closing.allowCoreThreadTimeOut(true);
    }

    /**
     * Waits for a turn, and for its end.
     *
     * @param files with which the engine is going to begin
     * @return empty if it took two minutes and was broken off
     */
    public <T> Optional<T> take(List<Edition.Deployed> others, ModelFiles files, Function<ThrowAwayEngine, T> use) {
        FutureTask<T> turn = new FutureTask<>(() -> use(others, files, use));
        try {
            if (!free.tryAcquire(WAITING.toSeconds(), TimeUnit.SECONDS)) {
                throw new EngineException.NotPermitted("scenario.busy", Map.of());
            }
            Thread.ofPlatform().daemon().name("scenario").start(() -> {
                try {
                    turn.run();
                } finally {
                    free.release(); // only now: what cannot be broken off keeps its turn, and takes no third processor
                }
            });
            return Optional.of(turn.get(LONGEST.toSeconds(), TimeUnit.SECONDS));
        } catch (TimeoutException tooLong) {
            return Optional.empty();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof EngineException refusal
                    ? refusal
                    : new EngineException.Failed("a scenario", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new EngineException.Failed("interrupted", e);
        } finally {
            turn.cancel(true);
        }
    }

    private <T> T use(List<Edition.Deployed> others, ModelFiles files, Function<ThrowAwayEngine, T> use) {
        ThrowAwayEngine engine = warm(others, files).orElseGet(() -> making.apply(others));
        boolean sound = false;
        try {
            T result = use.apply(engine);
            sound = !Thread.interrupted();
            return result;
        } finally {
            if (sound) {
                keep(new Warm(others, engine, System.nanoTime()));
            } else {
                engine.close();
            }
        }
    }

    /** Best one that has these files deployed. If none fits, one makes room for the engine that is made. */
    private synchronized Optional<ThrowAwayEngine> warm(List<Edition.Deployed> others, ModelFiles files) {
        Optional<Warm> fitting = idle.stream()
                .filter(warm -> warm.others().equals(others))
                .max(Comparator.comparing(warm -> warm.engine().holds(files)));
        if (fitting.isEmpty() && !idle.isEmpty()) {
            idle.removeFirst().engine().close();
        }
        fitting.ifPresent(idle::remove);
        return fitting.map(Warm::engine);
    }

    private synchronized void keep(Warm warm) {
        idle.add(warm);
        closing.schedule(this::closeIdle, KEPT.toSeconds(), TimeUnit.SECONDS);
    }

    private synchronized void closeIdle() {
        while (!idle.isEmpty() && System.nanoTime() - idle.getFirst().since() >= KEPT.toNanos()) {
            idle.removeFirst().engine().close();
        }
    }
}
