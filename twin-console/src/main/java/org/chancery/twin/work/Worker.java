package org.chancery.twin.work;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.chancery.engine.Dispatch;
import org.chancery.engine.Dispatch.Job;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineException;
import org.chancery.engine.EngineException.NoQuorum;
import org.chancery.engine.EngineException.NotCurrent;
import org.chancery.engine.EngineException.UnknownOutcome;
import org.chancery.twin.Journal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the twin's external tasks and does each on a thread of its own. What a dead node held the next leader takes once
 * its lock has run out; so a job may be done again, and topics make that harmless.
 */
public final class Worker implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Worker.class);

    /** In the engine's time. One that outlasts it is merely taken again, and not begun twice. */
    private static final Duration LOCK = Duration.ofSeconds(30);
    /** Attempts that are due again, and a new leader, announce themselves by no change. */
    private static final Duration LOOK_AGAIN = Duration.ofSeconds(1);
    /** So that a busy office, whose every change wakes this, pays for few questions. */
    private static final Duration REST = Duration.ofMillis(50);

    /** At closing, for topics that are in the database or the journal to come out of it. */
    private static final Duration GRACE = Duration.ofSeconds(1);

    private static final int AT_ONCE = 64;

    private final Dispatch dispatch;
    private final Journal journal;
    private final Map<String, Topic> topics;
    private final Set<String> underWay = ConcurrentHashMap.newKeySet();
    private final Semaphore news = new Semaphore(0);
    /** These speak to the engine, and are never interrupted: its database's file would be closed for everybody. */
    private final ExecutorService threads = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("twin-work-", 0).factory());
    /** These may wait for the city without end. */
    private final ExecutorService waiting = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("twin-topic-", 0).factory());

    private final AutoCloseable listening;

    private volatile boolean closed;

    /** Of the thread that takes work: what the log has been told since it last could. */
    private String complained = "";

    public Worker(Engine engine, Journal journal, List<Topic> topics) {
        this.dispatch = engine.controlRoom().dispatch();
        this.journal = journal;
        this.topics = topics.stream().collect(Collectors.toUnmodifiableMap(Topic::name, topic -> topic));
        this.listening = engine.onChange(news::release);
        threads.execute(this::run);
    }

    private void run() {
        try {
            while (!closed) {
                news.tryAcquire(LOOK_AGAIN.toMillis(), TimeUnit.MILLISECONDS);
                news.drainPermits();
                take();
                Thread.sleep(REST);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void take() {
        try {
            // Reading needs no journal to write to, and may be for a shard that this node leads alone.
            Set<String> offered = journal.isWritable() ? topics.keySet() : Set.of(Dispatch.READ);
            // Before the question: its answer may name one whose lock had run out, and which is finished by now.
            Set<String> busy = Set.copyOf(underWay);
            int room = closed ? 0 : AT_ONCE - busy.size();
            for (Job job : room > 0 ? dispatch.take(offered, LOCK, room) : List.<Job>of()) {
                if (!busy.contains(job.id()) && underWay.add(job.id())) {
                    threads.execute(() -> work(job));
                }
            }
            complained = "";
        } catch (RuntimeException failure) {
            if (closed || isPassing(failure)) {
                LOG.debug("The twin cannot fetch jobs at present", failure);
            } else if (!failure.toString().equals(complained)) {
                complained = failure.toString();
                LOG.error("The twin cannot fetch jobs, so city cases are waiting; retrying", failure);
            }
        }
    }

    private void work(Job job) {
        try {
            dispatch.finish(job, results(job));
        } catch (RuntimeException failure) {
            if (closed || isPassing(failure)) {
                LOG.debug("The next leader will retry job {}", job.id(), failure);
            } else {
                giveUp(job, failure);
            }
        } finally {
            underWay.remove(job.id());
            news.release();
        }
    }

    private Map<String, Object> results(Job job) {
        try {
            return CompletableFuture.supplyAsync(() -> topics.get(job.topic()).work(job), waiting)
                    .join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException failure ? failure : e;
        }
    }

    /** No fault of the job's, so it uses up none of its attempts. */
    private static boolean isPassing(RuntimeException failure) {
        return failure instanceof NoQuorum || failure instanceof NotCurrent || failure instanceof UnknownOutcome;
    }

    /** The reason stays in the engine's tables, and what a database says quotes values. */
    private void giveUp(Job job, RuntimeException failure) {
        LOG.warn("The twin failed to execute {} of case {}", job.element(), job.caseNumber(), failure);
        try {
            dispatch.fail(
                    job, failure instanceof EngineException ours ? ours.code() : String.valueOf(failure.getMessage()));
        } catch (EngineException notNow) {
            LOG.debug("The next leader will retry the job", notNow);
        }
    }

    @Override
    public void close() throws Exception {
        closed = true;
        listening.close();
        news.release();
        threads.shutdown();
        waiting.shutdown();
        if (!waiting.awaitTermination(GRACE.toMillis(), TimeUnit.MILLISECONDS)) {
            waiting.shutdownNow();
        }
        threads.awaitTermination(10, TimeUnit.SECONDS);
    }
}
