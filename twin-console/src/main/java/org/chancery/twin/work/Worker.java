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
 * Fetches the twin's external tasks and runs each on its own thread. The next leader takes over a dead node's jobs when
 * their locks expire, so handlers must be idempotent.
 */
public final class Worker implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Worker.class);

    /** In engine time. A job that runs longer is fetched again, but not started twice. */
    private static final Duration LOCK = Duration.ofSeconds(30);
    /** Polling is needed because due retries and leader changes raise no change event. */
    private static final Duration LOOK_AGAIN = Duration.ofSeconds(1);
    /** Limits queries on a busy engine, where every change wakes this worker. */
    private static final Duration REST = Duration.ofMillis(50);

    /** The time for handlers to finish database or journal calls on shutdown. */
    private static final Duration GRACE = Duration.ofSeconds(1);

    private static final int AT_ONCE = 64;

    private final Dispatch dispatch;
    private final Journal journal;
    private final Map<String, Topic> topics;
    private final Set<String> underWay = ConcurrentHashMap.newKeySet();
    private final Semaphore news = new Semaphore(0);
    /** Calls the engine. Never interrupted, because that would close the shared database file. */
    private final ExecutorService threads = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("twin-work-", 0).factory());
    /** Runs handlers, which may block indefinitely. */
    private final ExecutorService waiting = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("twin-topic-", 0).factory());

    private final AutoCloseable listening;

    private volatile boolean closed;

    /** The last error logged since a successful fetch. Confined to the polling thread. */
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
            // Reads need no writable journal, and may be for a shard that only this node leads.
            Set<String> offered = journal.isWritable() ? topics.keySet() : Set.of(Dispatch.READ);
            // Copied before fetching: the result may include a job whose lock expired but which has since finished.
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

    /** Returns whether a failure is unrelated to the job, and so must not use up a retry. */
    private static boolean isPassing(RuntimeException failure) {
        return failure instanceof NoQuorum || failure instanceof NotCurrent || failure instanceof UnknownOutcome;
    }

    /**
     * Fails the job. Engine errors are reduced to their code, because the reason is persisted and database messages
     * quote values.
     */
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
