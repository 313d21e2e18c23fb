package org.chancery.engine.sandbox;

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
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.concurrent.DaemonThreads;
import org.chancery.engine.api.model.ModelFiles;

/**
 * A node's pool of up to two sandbox engines, created on demand and closed when idle. Each run has its own thread,
 * without the caller's actor. A run must not read the live database: it may be interrupted, and H2 would then close its
 * file. Thread-safe.
 */
public final class SandboxPool<E extends SandboxPool.PooledEngine> {

    private static final int MAX_ENGINES = 2;

    private final Function<List<ModelFiles>, E> factory;
    private final Timeouts timeouts;
    private final Semaphore permits = new Semaphore(MAX_ENGINES, true);
    private final List<IdleEngine<E>> idle = new ArrayList<>();
    private final ScheduledThreadPoolExecutor evictor = new ScheduledThreadPoolExecutor(
            1, DaemonThreads.named("scenario-idle").factory());

    /** The operations that the pool needs from an engine. */
    public interface PooledEngine {

        /** Returns whether the engine can start with these files without deploying them. */
        boolean hasDeployed(ModelFiles files);

        void close();
    }

    /** The maximum wait for an engine, the maximum run time, and the idle time before an engine is closed. */
    record Timeouts(Duration acquire, Duration run, Duration idle) {}

    /** @param since in nanoseconds */
    private record IdleEngine<E>(List<ModelFiles> others, E engine, long since) {}

    /** @param factory creates an engine with the given other services deployed */
    public SandboxPool(Function<List<ModelFiles>, E> factory) {
        this(factory, new Timeouts(Duration.ofMinutes(1), Duration.ofMinutes(2), Duration.ofMinutes(5)));
    }

    SandboxPool(Function<List<ModelFiles>, E> factory, Timeouts timeouts) {
        this.factory = factory;
        this.timeouts = timeouts;
        evictor.setKeepAliveTime(1, TimeUnit.MINUTES);
        evictor.allowCoreThreadTimeOut(true);
    }

    /**
     * Waits for a free engine and runs the work.
     *
     * @param files the files that the work will deploy
     * @return empty if the work timed out and was cancelled
     */
    public <T> Optional<T> execute(List<ModelFiles> others, ModelFiles files, Function<E, T> work) {
        try {
            if (!permits.tryAcquire(timeouts.acquire().toMillis(), TimeUnit.MILLISECONDS)) {
                throw new EngineException.NotPermitted("scenario.busy", Map.of());
            }
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
        return executeWithPermit(others, files, work);
    }

    /** Runs the work only if the pool is idle. Concurrent callers wait for its engine instead of creating another. */
    public void executeIfIdle(List<ModelFiles> others, ModelFiles files, Function<E, ?> work) {
        if (permits.tryAcquire(MAX_ENGINES)) {
            try {
                executeWithPermit(others, files, work);
            } finally {
                permits.release(MAX_ENGINES - 1);
            }
        }
    }

    /** Runs the work with an acquired permit, and releases it. */
    private <T> Optional<T> executeWithPermit(List<ModelFiles> others, ModelFiles files, Function<E, T> work) {
        AtomicBoolean awaited =
                new AtomicBoolean(true); // a separate flag, because FEEL clears the thread's interrupt status
        FutureTask<T> task = new FutureTask<>(() -> runWithEngine(others, files, work, awaited::get));
        DaemonThreads.named("scenario").start(() -> {
            try {
                task.run();
            } finally {
                permits.release(); // release only now, so that uninterruptible work still counts against the limit
            }
        });
        try {
            return Optional.of(task.get(timeouts.run().toMillis(), TimeUnit.MILLISECONDS));
        } catch (TimeoutException tooLong) {
            return Optional.empty();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof EngineException failure
                    ? failure
                    : new EngineException.Failed("the scenario failed", e.getCause());
        } catch (InterruptedException e) {
            throw interrupted(e);
        } finally {
            awaited.set(false);
            task.cancel(true);
        }
    }

    private static EngineException interrupted(InterruptedException e) {
        Thread.currentThread().interrupt();
        return new EngineException.Failed("interrupted", e);
    }

    private <T> T runWithEngine(
            List<ModelFiles> others, ModelFiles files, Function<E, T> work, BooleanSupplier awaited) {
        E engine = takeIdle(others, files).orElseGet(() -> factory.apply(others));
        boolean reusable = false;
        try {
            T result = work.apply(engine);
            reusable = awaited.getAsBoolean();
            return result;
        } finally {
            if (reusable) {
                returnToPool(new IdleEngine<>(others, engine, System.nanoTime()));
            } else {
                Thread.interrupted(); // clear the flag, or closing would be interrupted too
                engine.close();
            }
        }
    }

    /** Prefers an engine that has these files deployed. If none is compatible, evicts one to make room. */
    private synchronized Optional<E> takeIdle(List<ModelFiles> others, ModelFiles files) {
        Optional<IdleEngine<E>> match = idle.stream()
                .filter(entry -> entry.others().equals(others))
                .max(Comparator.comparing(entry -> entry.engine().hasDeployed(files)));
        if (match.isEmpty() && !idle.isEmpty()) {
            idle.removeFirst().engine().close();
        }
        match.ifPresent(idle::remove);
        return match.map(IdleEngine::engine);
    }

    private synchronized void returnToPool(IdleEngine<E> entry) {
        idle.add(entry);
        evictor.schedule(this::closeIdle, timeouts.idle().toNanos(), TimeUnit.NANOSECONDS);
    }

    private synchronized void closeIdle() {
        while (!idle.isEmpty()
                && System.nanoTime() - idle.getFirst().since()
                        >= timeouts.idle().toNanos()) {
            idle.removeFirst().engine().close();
        }
    }
}
