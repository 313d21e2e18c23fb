package org.chancery.engine.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.model.ModelFiles;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SandboxPoolTest {

    private static final ModelFiles FILES = ModelFiles.of(Map.of());
    private static final Duration SOON = Duration.ofMillis(100);
    private static final Duration NEVER = Duration.ofHours(1);

    private final List<Engine> created = new CopyOnWriteArrayList<>();
    private final Semaphore started = new Semaphore(0);
    private final CompletableFuture<Boolean> end = new CompletableFuture<>();

    private record Engine(CompletableFuture<Boolean> closed) implements SandboxPool.PooledEngine {

        @Override
        public boolean hasDeployed(ModelFiles files) {
            return true;
        }

        @Override
        public void close() {
            closed.complete(true);
        }
    }

    @AfterEach
    void releaseAll() {
        end.complete(true);
    }

    private SandboxPool<Engine> pool(Duration waiting, Duration longest, Duration idleTimeout) {
        return new SandboxPool<>(
                others -> {
                    Engine engine = new Engine(new CompletableFuture<>());
                    created.add(engine);
                    return engine;
                },
                new SandboxPool.Timeouts(waiting, longest, idleTimeout));
    }

    private static <T> Optional<T> take(SandboxPool<Engine> pool, Function<Engine, T> use) {
        return pool.execute(List.of(), FILES, use);
    }

    /** Blocks until released, ignoring interrupts. */
    private boolean blockUninterruptibly(Engine engine) {
        started.release();
        return end.join();
    }

    @Test
    void engineIsReusedUnlessActiveServicesChanged() {
        SandboxPool<Engine> pool = pool(NEVER, NEVER, NEVER);
        Engine first = take(pool, engine -> engine).orElseThrow();
        assertThat(take(pool, engine -> engine)).contains(first);
        assertThat(first.closed()).isNotDone();
        assertThat(pool.execute(List.of(FILES), FILES, engine -> engine)).contains(created.get(1));
        assertThat(first.closed()).isDone();
    }

    @Test
    void idleEngineIsClosed() {
        SandboxPool<Engine> pool = pool(NEVER, NEVER, SOON);
        take(pool, engine -> engine).orElseThrow().closed().join();
        assertThat(take(pool, engine -> engine)).contains(created.get(1));
    }

    @Test
    void slowRunIsAbortedAndItsEngineClosed() {
        SandboxPool<Engine> pool = pool(NEVER, SOON, NEVER);
        CompletableFuture<Engine> used = new CompletableFuture<>();
        Function<Engine, Boolean> endless = engine -> {
            started.release();
            while (!Thread.interrupted()) { // as FEEL does
                LockSupport.park();
            }
            return used.complete(engine);
        };
        while (!started.tryAcquire()) { // on a busy machine, a run may time out before it starts
            assertThat(take(pool, endless)).isEmpty();
        }
        used.join().closed().join();
    }

    @Test
    void thirdConcurrentRunIsRejected() {
        SandboxPool<Engine> pool = pool(SOON, NEVER, NEVER);
        List.of(1, 2).forEach(one -> Thread.ofVirtual().start(() -> take(pool, this::blockUninterruptibly)));
        started.acquireUninterruptibly(2);
        assertThatThrownBy(() -> take(pool, engine -> engine))
                .isInstanceOfSatisfying(
                        EngineException.NotPermitted.class,
                        rejection -> assertThat(rejection.code()).isEqualTo("scenario.busy"));
        pool.executeIfIdle(List.of(), FILES, engine -> engine);
        assertThat(created).hasSize(2);
    }

    @Test
    void callerWaitsForAnEngineBeingPrepared() throws InterruptedException {
        SandboxPool<Engine> pool = pool(NEVER, NEVER, NEVER);
        Thread.ofVirtual().start(() -> pool.executeIfIdle(List.of(), FILES, this::blockUninterruptibly));
        started.acquireUninterruptibly();
        Thread next = Thread.ofVirtual().start(() -> take(pool, engine -> engine));
        assertThat(next.join(SOON)).isFalse();
        end.complete(true);
        next.join();
        assertThat(created).hasSize(1);
    }
}
