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
public final class LongPollingHandler implements FetchAndLockHandler {

    /** 30 minutes, as in Operaton. */
    private static final long MAX_REQUESTED_TIMEOUT_MILLIS = 1_800_000;

    /** Below a standby's forwarding timeout and common proxy timeouts. Clients poll again. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(30);

    /** Needed because no event signals an expired lock or retry timeout. */
    private static final long POLL_MILLIS = 1_000;

    /** A new task on any topic wakes all waiters, which would otherwise poll constantly under load. */
    private static final Duration MIN_POLL_INTERVAL = Duration.ofMillis(50);

    /** Each waiting request holds one of the container's 200 threads. Further requests return immediately. */
    private final Semaphore permits = new Semaphore(64);

    /** A counter, because Operaton shares one handler among all servers started in a JVM. */
    private final AtomicInteger shutdowns = new AtomicInteger();

    @Override
    public void addPendingRequest(FetchExternalTasksExtendedDto request, AsyncResponse response, ProcessEngine engine) {
        long millis = Objects.requireNonNullElse(request.getAsyncResponseTimeout(), 0L);
        if (millis > MAX_REQUESTED_TIMEOUT_MILLIS) {
            throw new InvalidRequestException(
                    Response.Status.BAD_REQUEST,
                    "The asynchronous response timeout cannot be set to a value greater than "
                            + MAX_REQUESTED_TIMEOUT_MILLIS + " milliseconds");
        }
        boolean waits = millis > 0 && permits.tryAcquire();
        try {
            response.resume(LockedExternalTaskDto.fromLockedExternalTasks(
                    waits ? poll(request, engine, Math.min(millis, MAX_WAIT.toMillis())) : fetch(request, engine)));
        } finally {
            if (waits) {
                permits.release();
            }
        }
    }

    private List<LockedExternalTask> poll(FetchExternalTasksExtendedDto request, ProcessEngine engine, long millis) {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        int generation = shutdowns.get();
        SingleConsumerCondition taskAvailable = new SingleConsumerCondition(Thread.currentThread());
        ProcessEngineImpl.EXT_TASK_CONDITIONS.addConsumer(taskAvailable);
        try {
            while (shutdowns.get() == generation && !Thread.currentThread().isInterrupted()) {
                List<LockedExternalTask> tasks = fetch(request, engine);
                long remaining = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
                if (!tasks.isEmpty() || remaining <= 0) {
                    return tasks;
                }
                taskAvailable.await(Math.min(remaining, POLL_MILLIS));
                throttle();
            }
            return List.of();
        } finally {
            ProcessEngineImpl.EXT_TASK_CONDITIONS.removeConsumer(taskAvailable);
        }
    }

    private static void throttle() {
        try {
            Thread.sleep(MIN_POLL_INTERVAL);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static List<LockedExternalTask> fetch(FetchExternalTasksExtendedDto request, ProcessEngine engine) {
        return request.buildQuery(engine).execute();
    }

    @Override
    public void shutdown() {
        shutdowns.incrementAndGet();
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
