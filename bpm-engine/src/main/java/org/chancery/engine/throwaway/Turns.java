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
 * A node's throw-away engines: two at most, made when they are needed, kept for the next scenario, and closed when nobody
 * has asked for a while. Each turn has a thread of its own, which knows nothing of who acts in the office. It must not
 * read the office's database: it may be interrupted, and H2 then closes its file. Thread-safe.
 */
public final class Turns<E extends Turns.Kept> {

    private static final int AT_A_TIME = 2;

    private final Function<List<ModelFiles>, E> making;
    private final Times times;
    private final Semaphore free = new Semaphore(AT_A_TIME, true);
    private final List<Warm<E>> idle = new ArrayList<>();
    private final ScheduledThreadPoolExecutor closing = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().daemon().name("scenario-idle").factory());

    /** An engine, as far as it matters here. */
    public interface Kept {

        /** Whether it can begin with them without deploying. */
        boolean holds(ModelFiles files);

        void close();
    }

    /** How long one waits for a turn, how long it may last, and how long an engine is kept after it. */
    record Times(Duration waiting, Duration longest, Duration kept) {}

    /** @param since in nanoseconds */
    private record Warm<E>(List<ModelFiles> others, E engine, long since) {}

    /** @param making an engine with these other services in force */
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
     * Waits for a turn, and for its end.
     *
     * @param files with which the engine is going to begin
     * @return empty if it took too long and was broken off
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

    /** Takes a turn only if none is taken. Whoever comes meanwhile waits for its engine, and does not make another. */
    public void takeAlone(List<ModelFiles> others, ModelFiles files, Function<E, ?> use) {
        if (free.tryAcquire(AT_A_TIME)) {
            try {
                have(others, files, use);
            } finally {
                free.release(AT_A_TIME - 1);
            }
        }
    }

    /** Has a turn that was taken, and gives it back. */
    private <T> Optional<T> have(List<ModelFiles> others, ModelFiles files, Function<E, T> use) {
        AtomicBoolean awaited = new AtomicBoolean(true); // FEEL takes the thread's own flag down when it heeds it
        FutureTask<T> turn = new FutureTask<>(() -> use(others, files, use, awaited::get));
        Thread.ofPlatform().daemon().name("scenario").start(() -> {
            try {
                turn.run();
            } finally {
                free.release(); // only now: what cannot be broken off keeps its turn, and takes no third processor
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
                Thread.interrupted(); // or closing would be broken off too
                engine.close();
            }
        }
    }

    /** Best one that has these files deployed. If none fits, one makes room for the engine that is made. */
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
