package org.chancery.twin.work;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.chancery.engine.ControlRoom;
import org.chancery.engine.Dispatch;
import org.chancery.engine.Dispatch.Job;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineException;
import org.chancery.twin.Journal;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the worker against a stub engine. The real engine's side is covered in the engine module. */
@Timeout(30)
class WorkerTest {

    private final BlockingQueue<Supplier<List<Job>>> answers = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> told = new LinkedBlockingQueue<>();
    private final CompletableFuture<Runnable> change = new CompletableFuture<>();
    private final CompletableFuture<Thread> finishing = new CompletableFuture<>();
    private final Semaphore goOn = new Semaphore(0);

    private volatile boolean leads = true;
    private volatile Object offered = Set.of();

    private final Worker worker =
            new Worker(engine(), face(Journal.class, (self, method, with) -> leads), List.of(new ByElement()));

    @AfterEach
    void stop() throws Exception {
        worker.close();
    }

    @Test
    void aFailureIsToldWithItsReason_butNotInADatabasesWords() throws Exception {
        hand("broken");
        assertThat(told.take()).isEqualTo("fail broken: no such road");
        hand("quoting");
        assertThat(told.take()).isEqualTo("fail quoting: failed");
    }

    @Test
    void anElectionUsesUpNoAttempt() throws Exception {
        hand("election");
        assertThat(told.take()).isEqualTo("begun");
        hand("quick");
        assertThat(told.take()).isEqualTo("finish quick");
        worker.close();
        assertThat(told).isEmpty();
    }

    @Test
    void workWhoseLockHasRunOutIsNotBegunTwice() throws Exception {
        hand("slow");
        assertThat(told.take()).isEqualTo("begun");
        hand("slow");
        hand("quick");
        assertThat(told.take()).isEqualTo("finish quick");
        goOn.release();
        assertThat(told.take()).isEqualTo("finish slow");
    }

    @Test
    void workThatIsFinishedWhileItIsTakenAgainIsNotDoneOnceMore() throws Exception {
        hand("slow");
        assertThat(told.take()).isEqualTo("begun");
        answers.add(() -> {
            goOn.release(2);
            join(finishing.join());
            return List.of(job("slow"));
        });
        hand("quick");
        assertThat(told.take()).isEqualTo("finish slow");
        assertThat(told.take()).isEqualTo("finish quick");
        worker.close();
        assertThat(told).isEmpty();
    }

    @Test
    void itOutlivesWhateverGoesWrongInTakingWork() throws Exception {
        answers.add(() -> {
            throw new IllegalStateException("a shard is closing");
        });
        hand("quick");
        assertThat(told.take()).isEqualTo("finish quick");
    }

    @Test
    void aNodeThatDoesNotLeadTheJournalOnlyReads() {
        leads = false;
        while (!offered.equals(Set.of(Dispatch.READ))) {
            change.join().run();
            Thread.yield();
        }
    }

    @Test
    void closingEndsWhatWaits_failsNothing_andInterruptsNoCommit() throws Exception {
        hand("slow");
        assertThat(told.take()).isEqualTo("begun");
        hand("committing");
        assertThat(told.take()).isEqualTo("finish committing");
        worker.close();
        assertThat(told).containsExactly("ended", "committed");
    }

    private void hand(String element) {
        answers.add(() -> List.of(job(element)));
        change.join().run();
    }

    private static Job job(String element) {
        return new Job(element, "twin-test", "CTT-1", element, Map.of(), Map.of());
    }

    private static void join(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private final class ByElement implements Topic {

        @Override
        public String name() {
            return "twin-test";
        }

        @Override
        public Map<String, Object> work(Job job) {
            switch (job.element()) {
                case "broken" -> throw new IllegalStateException("no such road");
                case "quoting" -> throw new EngineException.Failed("insert … values (4711.25)", null);
                case "election" -> {
                    told.add("begun");
                    throw new EngineException.NoQuorum(null);
                }
                case "slow" -> waitToGoOn();
                default -> {}
            }
            return Map.of();
        }

        private void waitToGoOn() {
            told.add("begun");
            try {
                goOn.acquire();
            } catch (InterruptedException closing) {
                told.add("ended");
                goOn.release(); // releases a commit that is blocked until now
                throw new IllegalStateException(closing);
            }
        }
    }

    private Engine engine() {
        Dispatch dispatch = face(Dispatch.class, (self, method, with) -> {
            if (method.getName().equals("take")) {
                offered = with[0];
                Supplier<List<Job>> answer = answers.poll();
                if (!answers.isEmpty()) {
                    change.join().run();
                }
                return answer == null ? List.of() : answer.get();
            }
            finishing.complete(Thread.currentThread());
            String element = ((Job) with[0]).element();
            told.add(method.getName() + " " + element + (with[1] instanceof String reason ? ": " + reason : ""));
            if (element.equals("committing")) {
                goOn.acquire();
                Thread.sleep(50); // an interrupt would abort this
                told.add("committed");
            }
            return null;
        });
        return face(Engine.class, (self, method, with) -> {
            if (method.getName().equals("onChange")) {
                change.complete((Runnable) with[0]);
                return (AutoCloseable) () -> {};
            }
            return new ControlRoom(null, null, dispatch, null);
        });
    }

    private static <T> T face(Class<T> face, InvocationHandler answering) {
        return face.cast(Proxy.newProxyInstance(face.getClassLoader(), new Class<?>[] {face}, answering));
    }
}
