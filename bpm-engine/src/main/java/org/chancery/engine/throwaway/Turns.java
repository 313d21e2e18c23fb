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
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.chancery.engine.EngineException;
import org.chancery.engine.ModelFiles;

/**
 * A node's pool of up to two sandbox engines, created on demand and closed when idle. Each run has its own thread,
 * without the caller's actor. A run must not read the live database: it may be interrupted, and H2 would then close its
 * file. Thread-safe.
 */
public final class Turns<E extends Turns.Kept> {

    private static final int AT_A_TIME = 2;

    private final Function<List<ModelFiles>, E> making;
    private final Times times;
    private final Semaphore free = new Semaphore(AT_A_TIME, true);
    private final List<Warm<E>> idle = new ArrayList<>();
    private final ScheduledThreadPoolExecutor closing = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().daemon().name("scenario-idle").factory());

    /** The operations that the pool needs from an engine. */
    public interface Kept {

        /** Returns whether the engine can start with these files without deploying them. */
        boolean holds(ModelFiles files);

        void close();
    }

    /** The maximum wait for an engine, the maximum run time, and the idle time before an engine is closed. */
    record Times(Duration waiting, Duration longest, Duration kept) {}

    /** @param since in nanoseconds */
    private record Warm<E>(List<ModelFiles> others, E engine, long since) {}

    /** @param making creates an engine with the given other services deployed */
    public Turns(Function<List<ModelFiles>, E> making) {
        this(making, new Times(Duration.ofMinutes(1), Duration.ofMinutes(2), Duration.ofMinutes(5)));
    }

    Turns(Function<List<ModelFiles>, E> making, Times times) {
        this.making = making;
        this.times = times;
        closing.setKeepAliveTime(1, TimeUnit.MINUTES);
        closing.allowCoreThreadTimeOut(true);
    }

    /**
     * Waits for a free engine and runs the work.
     *
     * @param files the files that the work will deploy
     * @return empty if the work timed out and was cancelled
     */
    public <T> Optional<T> take(List<ModelFiles> others, ModelFiles files, Function<E, T> use) {
        try {
            if (!free.tryAcquire(times.waiting().toMillis(), TimeUnit.MILLISECONDS)) {
                throw new EngineException.NotPermitted("scenario.busy", Map.of());
            }
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
        return have(others, files, use);
    }

    /** Runs the work only if the pool is idle. Concurrent callers wait for its engine instead of creating another. */
    public void takeAlone(List<ModelFiles> others, ModelFiles files, Function<E, ?> use) {
        if (free.tryAcquire(AT_A_TIME)) {
            try {
                have(others, files, use);
            } finally {
                free.release(AT_A_TIME - 1);
            }
        }
    }

    /** Runs the work with an acquired permit, and releases it. */
    private <T> Optional<T> have(List<ModelFiles> others, ModelFiles files, Function<E, T> use) {
        AtomicBoolean awaited = new AtomicBoolean(true); // a separate flag, because FEEL clears the thread's interrupt status
        FutureTask<T> turn = new FutureTask<>(() -> use(others, files, use, awaited::get));
        Thread.ofPlatform().daemon().name("scenario").start(() -> {
            try {
                turn.run();
            } finally {
                free.release(); // release only now, so that uninterruptible work still counts against the limit
            }
        });
        try {
            return Optional.of(turn.get(times.longest().toMillis(), TimeUnit.MILLISECONDS));
        } catch (TimeoutException tooLong) {
            return Optional.empty();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof EngineException refusal
                    ? refusal
                    : new EngineException.Failed("the scenario failed", e.getCause());
        } catch (InterruptedException e) {
            throw interrupted(e);
        } finally {
            awaited.set(false);
            turn.cancel(true);
        }
    }

    private static EngineException interrupted(InterruptedException e) {
        Thread.currentThread().interrupt();
        return new EngineException.Failed("interrupted", e);
    }

    private <T> T use(List<ModelFiles> others, ModelFiles files, Function<E, T> use, BooleanSupplier awaited) {
        E engine = warm(others, files).orElseGet(() -> making.apply(others));
        boolean sound = false;
        try {
            T result = use.apply(engine);
            sound = awaited.getAsBoolean();
            return result;
        } finally {
            if (sound) {
                keep(new Warm<>(others, engine, System.nanoTime()));
            } else {
                Thread.interrupted(); // clear the flag, or closing would be interrupted too
                engine.close();
            }
        }
    }

    /** Prefers an engine that has these files deployed. If none is compatible, evicts one to make room. */
    private synchronized Optional<E> warm(List<ModelFiles> others, ModelFiles files) {
        Optional<Warm<E>> fitting = idle.stream()
                .filter(warm -> warm.others().equals(others))
                .max(Comparator.comparing(warm -> warm.engine().holds(files)));
        if (fitting.isEmpty() && !idle.isEmpty()) {
            idle.removeFirst().engine().close();
        }
        fitting.ifPresent(idle::remove);
        return fitting.map(Warm::engine);
    }

    private synchronized void keep(Warm<E> warm) {
        idle.add(warm);
        closing.schedule(this::closeIdle, times.kept().toNanos(), TimeUnit.NANOSECONDS);
    }

    private synchronized void closeIdle() {
        while (!idle.isEmpty()
                && System.nanoTime() - idle.getFirst().since() >= times.kept().toNanos()) {
            idle.removeFirst().engine().close();
        }
    }
}
