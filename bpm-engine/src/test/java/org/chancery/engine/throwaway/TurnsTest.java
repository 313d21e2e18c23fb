package org.chancery.engine.throwaway;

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
import org.chancery.engine.EngineException;
import org.chancery.engine.ModelFiles;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class TurnsTest {

    private static final ModelFiles FILES = ModelFiles.of(Map.of());
    private static final Duration SOON = Duration.ofMillis(100);
    private static final Duration NEVER = Duration.ofHours(1);

    private final List<Engine> made = new CopyOnWriteArrayList<>();
    private final Semaphore begun = new Semaphore(0);
    private final CompletableFuture<Boolean> end = new CompletableFuture<>();

    private record Engine(CompletableFuture<Boolean> closed) implements Turns.Kept {

        @Override
        public boolean holds(ModelFiles files) {
            return true;
        }

        @Override
        public void close() {
            closed.complete(true);
        }
    }

    @AfterEach
    void letAllEnd() {
        end.complete(true);
    }

    private Turns<Engine> turns(Duration waiting, Duration longest, Duration kept) {
        return new Turns<>(
                others -> {
                    Engine engine = new Engine(new CompletableFuture<>());
                    made.add(engine);
                    return engine;
                },
                new Turns.Times(waiting, longest, kept));
    }

    private static <T> Optional<T> take(Turns<Engine> turns, Function<Engine, T> use) {
        return turns.take(List.of(), FILES, use);
    }

    /** Blocks until released, ignoring interrupts. */
    private boolean stubborn(Engine engine) {
        begun.release();
        return end.join();
    }

    @Test
    void anEngineServesTheNextTurnUnlessOtherServicesAreInForceByThen() {
        Turns<Engine> turns = turns(NEVER, NEVER, NEVER);
        Engine first = take(turns, engine -> engine).orElseThrow();
        assertThat(take(turns, engine -> engine)).contains(first);
        assertThat(first.closed()).isNotDone();
        assertThat(turns.take(List.of(FILES), FILES, engine -> engine)).contains(made.get(1));
        assertThat(first.closed()).isDone();
    }

    @Test
    void anEngineThatNobodyAsksForIsClosed() {
        Turns<Engine> turns = turns(NEVER, NEVER, SOON);
        take(turns, engine -> engine).orElseThrow().closed().join();
        assertThat(take(turns, engine -> engine)).contains(made.get(1));
    }

    @Test
    void aTurnThatTakesTooLongIsBrokenOffAndItsEngineIsClosed() {
        Turns<Engine> turns = turns(NEVER, SOON, NEVER);
        CompletableFuture<Engine> used = new CompletableFuture<>();
        Function<Engine, Boolean> endless = engine -> {
            begun.release();
            while (!Thread.interrupted()) { // as FEEL does
                LockSupport.park();
            }
            return used.complete(engine);
        };
        while (!begun.tryAcquire()) { // on a busy machine, a run may time out before it starts
            assertThat(take(turns, endless)).isEmpty();
        }
        used.join().closed().join();
    }

    @Test
    void aThirdIsRefusedWhileTwoPlay() {
        Turns<Engine> turns = turns(SOON, NEVER, NEVER);
        List.of(1, 2).forEach(one -> Thread.ofVirtual().start(() -> take(turns, this::stubborn)));
        begun.acquireUninterruptibly(2);
        assertThatThrownBy(() -> take(turns, engine -> engine))
                .isInstanceOfSatisfying(
                        EngineException.NotPermitted.class,
                        refusal -> assertThat(refusal.code()).isEqualTo("scenario.busy"));
        turns.takeAlone(List.of(), FILES, engine -> engine);
        assertThat(made).hasSize(2);
    }

    @Test
    void whoeverComesWhileAnEngineIsMadeReadyWaitsForIt() throws InterruptedException {
        Turns<Engine> turns = turns(NEVER, NEVER, NEVER);
        Thread.ofVirtual().start(() -> turns.takeAlone(List.of(), FILES, this::stubborn));
        begun.acquireUninterruptibly();
        Thread next = Thread.ofVirtual().start(() -> take(turns, engine -> engine));
        assertThat(next.join(SOON)).isFalse();
        end.complete(true);
        next.join();
        assertThat(made).hasSize(1);
    }
}
