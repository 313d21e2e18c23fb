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
 * Long polling for external tasks. Operaton's handler locks tasks on a background thread without an actor. This one
 * blocks the request thread, so the record identifies the worker. Public because it is loaded by
 * {@link java.util.ServiceLoader}.
 */
public final class RestWaiting implements FetchAndLockHandler {

    /** 30 minutes, as in Operaton. */
    private static final long MOST_ASKED_MILLIS = 1_800_000;

    /** Below a standby's forwarding timeout and common proxy timeouts. Clients poll again. */
    private static final Duration LONGEST = Duration.ofSeconds(30);

    /** Needed because no event signals an expired lock or retry timeout. */
    private static final long LOOK_AGAIN_MILLIS = 1_000;

    /** A new task on any topic wakes all waiters, which would otherwise poll constantly under load. */
    private static final Duration BREATH = Duration.ofMillis(50);

    /** Each waiting request holds one of the container's 200 threads. Further requests return immediately. */
    private final Semaphore places = new Semaphore(64);

    /** A counter, because Operaton shares one handler among all servers started in a JVM. */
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
        // no background thread to start
    }

    @Override
    public void contextInitialized(ServletContextEvent event) {
        // nothing to configure
    }
}
