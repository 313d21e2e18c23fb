package org.chancery.features.city.twin.workers;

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
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.model.TwinTopics;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.city.api.CityCaseService;
import org.chancery.features.city.api.CityCaseService.Job;
import org.chancery.features.city.twin.TwinJournal;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the worker against a stub engine. The real engine's side is covered in the engine module. */
@Timeout(30)
class TwinJobWorkerTest {

    private final BlockingQueue<Supplier<List<Job>>> responses = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
    private final CompletableFuture<Runnable> change = new CompletableFuture<>();
    private final CompletableFuture<Thread> finishing = new CompletableFuture<>();
    private final Semaphore proceed = new Semaphore(0);

    private volatile boolean leader = true;
    private volatile Object offered = Set.of();

    private final TwinJobWorker worker = new TwinJobWorker(
            engine(), stub(TwinJournal.class, (self, method, arguments) -> leader), List.of(new ScriptedHandler()));

    @AfterEach
    void stop() throws Exception {
        worker.close();
    }

    @Test
    void failureIsReportedWithItsReasonButNotInADatabasesWords() throws Exception {
        offerJob("broken");
        assertThat(events.take()).isEqualTo("fail broken: no such road");
        offerJob("quoting");
        assertThat(events.take()).isEqualTo("fail quoting: failed");
    }

    @Test
    void electionUsesUpNoAttempt() throws Exception {
        offerJob("election");
        assertThat(events.take()).isEqualTo("begun");
        offerJob("quick");
        assertThat(events.take()).isEqualTo("complete quick");
        worker.close();
        assertThat(events).isEmpty();
    }

    @Test
    void workWhoseLockHasRunOutIsNotBegunTwice() throws Exception {
        offerJob("slow");
        assertThat(events.take()).isEqualTo("begun");
        offerJob("slow");
        offerJob("quick");
        assertThat(events.take()).isEqualTo("complete quick");
        proceed.release();
        assertThat(events.take()).isEqualTo("complete slow");
    }

    @Test
    void workThatIsFinishedWhileItIsTakenAgainIsNotDoneOnceMore() throws Exception {
        offerJob("slow");
        assertThat(events.take()).isEqualTo("begun");
        responses.add(() -> {
            proceed.release(2);
            join(finishing.join());
            return List.of(job("slow"));
        });
        offerJob("quick");
        assertThat(events.take()).isEqualTo("complete slow");
        assertThat(events.take()).isEqualTo("complete quick");
        worker.close();
        assertThat(events).isEmpty();
    }

    @Test
    void outlivesWhateverGoesWrongInTakingWork() throws Exception {
        responses.add(() -> {
            throw new IllegalStateException("a shard is closing");
        });
        offerJob("quick");
        assertThat(events.take()).isEqualTo("complete quick");
    }

    @Test
    void nodeThatDoesNotLeadTheJournalOnlyReads() {
        leader = false;
        while (!offered.equals(Set.of(TwinTopics.READ))) {
            change.join().run();
            Thread.yield();
        }
    }

    @Test
    void closingEndsWhatWaitsFailsNothingAndInterruptsNoCommit() throws Exception {
        offerJob("slow");
        assertThat(events.take()).isEqualTo("begun");
        offerJob("committing");
        assertThat(events.take()).isEqualTo("complete committing");
        worker.close();
        assertThat(events).containsExactly("ended", "committed");
    }

    private void offerJob(String element) {
        responses.add(() -> List.of(job(element)));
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

    private final class ScriptedHandler implements TwinJobHandler {

        @Override
        public String topic() {
            return "twin-test";
        }

        @Override
        public Map<String, Object> handle(Job job) {
            switch (job.element()) {
                case "broken" -> throw new IllegalStateException("no such road");
                case "quoting" -> throw new EngineException.Failed("insert … values (4711.25)", null);
                case "election" -> {
                    events.add("begun");
                    throw new EngineException.NoQuorum(null);
                }
                case "slow" -> awaitRelease();
                default -> {}
            }
            return Map.of();
        }

        private void awaitRelease() {
            events.add("begun");
            try {
                proceed.acquire();
            } catch (InterruptedException closing) {
                events.add("ended");
                proceed.release(); // releases a commit that is blocked until now
                throw new IllegalStateException(closing);
            }
        }
    }

    private Engine engine() {
        CityCaseService cityCases = stub(CityCaseService.class, (self, method, arguments) -> {
            if (method.getName().equals("fetchAndLock")) {
                offered = arguments[0];
                Supplier<List<Job>> response = responses.poll();
                if (!responses.isEmpty()) {
                    change.join().run();
                }
                return response == null ? List.of() : response.get();
            }
            finishing.complete(Thread.currentThread());
            String element = ((Job) arguments[0]).element();
            events.add(method.getName() + " " + element + (arguments[1] instanceof String reason ? ": " + reason : ""));
            if (element.equals("committing")) {
                proceed.acquire();
                Thread.sleep(50); // an interrupt would abort this
                events.add("committed");
            }
            return null;
        });
        return stub(Engine.class, (self, method, arguments) -> {
            if (method.getName().equals("onChange")) {
                change.complete((Runnable) arguments[0]);
                return (AutoCloseable) () -> {};
            }
            return cityCases;
        });
    }

    private static <T> T stub(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
