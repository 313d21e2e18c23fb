package org.chancery.features.city.twin.workers;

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
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.NoQuorum;
import org.chancery.engine.api.EngineException.NotCurrent;
import org.chancery.engine.api.EngineException.UnknownOutcome;
import org.chancery.engine.api.model.TwinTopics;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.city.api.CityCaseService;
import org.chancery.features.city.api.CityCaseService.Job;
import org.chancery.features.city.twin.TwinJournal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches the twin's external tasks and runs each on its own thread. The next leader takes over a dead node's jobs when
 * their locks expire, so handlers must be idempotent.
 */
public final class TwinJobWorker implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(TwinJobWorker.class);

    /** In engine time. A job that runs longer is fetched again, but not started twice. */
    private static final Duration LOCK_DURATION = Duration.ofSeconds(30);
    /** Polling is needed because due retries and leader changes raise no change event. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    /** Limits queries on a busy engine, where every change wakes this worker. */
    private static final Duration MIN_POLL_DELAY = Duration.ofMillis(50);

    /** The time for handlers to finish database or journal calls on shutdown. */
    private static final Duration SHUTDOWN_GRACE = Duration.ofSeconds(1);

    private static final int MAX_CONCURRENT_JOBS = 64;

    private final CityCaseService cityCases;
    private final TwinJournal journal;
    private final Map<String, TwinJobHandler> handlers;
    private final Set<String> inFlight = ConcurrentHashMap.newKeySet();
    private final Semaphore wakeSignal = new Semaphore(0);
    /** Calls the engine. Never interrupted, because that would close the shared database file. */
    private final ExecutorService engineExecutor = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("twin-work-", 0).factory());
    /** Runs handlers, which may block indefinitely. */
    private final ExecutorService handlerExecutor = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("twin-topic-", 0).factory());

    private final AutoCloseable subscription;

    private volatile boolean closed;

    /** The last error logged since a successful fetch. Confined to the polling thread. */
    private String lastLoggedError = "";

    public TwinJobWorker(Engine engine, TwinJournal journal, List<TwinJobHandler> handlers) {
        this.cityCases = engine.service(CityCaseService.class);
        this.journal = journal;
        this.handlers =
                handlers.stream().collect(Collectors.toUnmodifiableMap(TwinJobHandler::topic, handler -> handler));
        this.subscription = engine.onChange(wakeSignal::release);
        engineExecutor.execute(this::run);
    }

    private void run() {
        try {
            while (!closed) {
                wakeSignal.tryAcquire(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
                wakeSignal.drainPermits();
                fetchJobs();
                Thread.sleep(MIN_POLL_DELAY);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void fetchJobs() {
        try {
            // Reads need no writable journal, and may be for a shard that only this node leads.
            Set<String> topicNames = journal.isWritable() ? handlers.keySet() : Set.of(TwinTopics.READ);
            // Copied before fetching: the result may include a job whose lock expired but which has since finished.
            Set<String> busy = Set.copyOf(inFlight);
            int capacity = closed ? 0 : MAX_CONCURRENT_JOBS - busy.size();
            for (Job job :
                    capacity > 0 ? cityCases.fetchAndLock(topicNames, LOCK_DURATION, capacity) : List.<Job>of()) {
                if (!busy.contains(job.id()) && inFlight.add(job.id())) {
                    engineExecutor.execute(() -> process(job));
                }
            }
            lastLoggedError = "";
        } catch (RuntimeException failure) {
            if (closed || isTransient(failure)) {
                LOG.debug("The twin cannot fetch jobs at present", failure);
            } else if (!failure.toString().equals(lastLoggedError)) {
                lastLoggedError = failure.toString();
                LOG.error("The twin cannot fetch jobs, so city cases are waiting; retrying", failure);
            }
        }
    }

    private void process(Job job) {
        try {
            cityCases.complete(job, invokeHandler(job));
        } catch (RuntimeException failure) {
            if (closed || isTransient(failure)) {
                LOG.debug("The next leader will retry job {}", job.id(), failure);
            } else {
                failJob(job, failure);
            }
        } finally {
            inFlight.remove(job.id());
            wakeSignal.release();
        }
    }

    private Map<String, Object> invokeHandler(Job job) {
        try {
            return CompletableFuture.supplyAsync(() -> handlers.get(job.topic()).handle(job), handlerExecutor)
                    .join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException failure ? failure : e;
        }
    }

    /** Returns whether a failure is unrelated to the job, and so must not use up a retry. */
    private static boolean isTransient(RuntimeException failure) {
        return failure instanceof NoQuorum || failure instanceof NotCurrent || failure instanceof UnknownOutcome;
    }

    /**
     * Fails the job. Engine errors are reduced to their code, because the reason is persisted and database messages
     * quote values.
     */
    private void failJob(Job job, RuntimeException failure) {
        LOG.warn("The twin failed to execute {} of case {}", job.element(), job.caseNumber(), failure);
        try {
            cityCases.fail(
                    job,
                    failure instanceof EngineException engineError
                            ? engineError.code()
                            : String.valueOf(failure.getMessage()));
        } catch (EngineException e) {
            LOG.debug("The next leader will retry the job", e);
        }
    }

    @Override
    public void close() throws Exception {
        closed = true;
        subscription.close();
        wakeSignal.release();
        engineExecutor.shutdown();
        handlerExecutor.shutdown();
        if (!handlerExecutor.awaitTermination(SHUTDOWN_GRACE.toMillis(), TimeUnit.MILLISECONDS)) {
            handlerExecutor.shutdownNow();
        }
        engineExecutor.awaitTermination(10, TimeUnit.SECONDS);
    }
}
