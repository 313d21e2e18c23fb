package org.chancery.engine.rest;

import jakarta.servlet.ServletContextEvent;
import jakarta.ws.rs.container.AsyncResponse;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.externaltask.LockedExternalTask;
import org.operaton.bpm.engine.impl.ProcessEngineImpl;
import org.operaton.bpm.engine.impl.util.SingleConsumerCondition;
import org.operaton.bpm.engine.rest.dto.externaltask.FetchExternalTasksExtendedDto;
import org.operaton.bpm.engine.rest.dto.externaltask.LockedExternalTaskDto;
import org.operaton.bpm.engine.rest.exception.InvalidRequestException;
import org.operaton.bpm.engine.rest.spi.FetchAndLockHandler;

/**
 * Long polling: a worker that finds no work waits for some. Operaton's own handler would lock it later, on a thread that
 * acts for nobody; here the request's own thread waits, so the record names the worker. Found by {@link
 * java.util.ServiceLoader}, hence public.
 */
public final class RestWaiting implements FetchAndLockHandler {

    /** As Operaton: 30 minutes. */
    private static final long MOST_ASKED_MILLIS = 1_800_000;

    /** Less than a standby waits for the leader's answer, and than proxies wait by default. Clients ask again. */
    private static final Duration LONGEST = Duration.ofSeconds(30);

    /** Nothing announces that a lock has run out, or the pause after a failure. */
    private static final long LOOK_AGAIN_MILLIS = 1_000;

    /** New work of any topic wakes all who wait: on a busy day they would do nothing but look. */
    private static final Duration BREATH = Duration.ofMillis(50);

    /** Each holds one of the container's 200 threads. Further ones are answered at once. */
    private final Semaphore places = new Semaphore(64);

    /** Operaton keeps one handler for all servers that a process ever starts. */
    private final AtomicInteger stops = new AtomicInteger();

    @Override
    public void addPendingRequest(FetchExternalTasksExtendedDto asked, AsyncResponse answer, ProcessEngine engine) {
        long millis = Objects.requireNonNullElse(asked.getAsyncResponseTimeout(), 0L);
        if (millis > MOST_ASKED_MILLIS) {
            throw new InvalidRequestException(
                    Response.Status.BAD_REQUEST,
                    "The asynchronous response timeout cannot be set to a value greater than " + MOST_ASKED_MILLIS
                            + " milliseconds");
        }
        boolean waits = millis > 0 && places.tryAcquire();
        try {
            answer.resume(LockedExternalTaskDto.fromLockedExternalTasks(
                    waits ? awaited(asked, engine, Math.min(millis, LONGEST.toMillis())) : fetched(asked, engine)));
        } finally {
            if (waits) {
                places.release();
            }
        }
    }

    private List<LockedExternalTask> awaited(FetchExternalTasksExtendedDto asked, ProcessEngine engine, long millis) {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        int begun = stops.get();
        SingleConsumerCondition news = new SingleConsumerCondition(Thread.currentThread());
        ProcessEngineImpl.EXT_TASK_CONDITIONS.addConsumer(news);
        try {
            while (stops.get() == begun && !Thread.currentThread().isInterrupted()) {
                List<LockedExternalTask> work = fetched(asked, engine);
                long left = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
                if (!work.isEmpty() || left <= 0) {
                    return work;
                }
                news.await(Math.min(left, LOOK_AGAIN_MILLIS));
                breathe();
            }
            return List.of();
        } finally {
            ProcessEngineImpl.EXT_TASK_CONDITIONS.removeConsumer(news);
        }
    }

    private static void breathe() {
        try {
            Thread.sleep(BREATH);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static List<LockedExternalTask> fetched(FetchExternalTasksExtendedDto asked, ProcessEngine engine) {
        return asked.buildQuery(engine).execute();
    }

    @Override
    public void shutdown() {
        stops.incrementAndGet();
    }

    @Override
    public void start() {
        // it has no thread of its own
    }

    @Override
    public void contextInitialized(ServletContextEvent event) {
        // and nothing to set
    }
}
