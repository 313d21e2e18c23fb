package org.chancery.engine.api.concurrent;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Creates named background threads and executors. The threads are daemons, so they never keep the JVM alive. They are
 * platform threads, because database drivers would pin the few carriers of virtual threads.
 */
public final class DaemonThreads {

    private DaemonThreads() {}

    public static Thread.Builder.OfPlatform named(String name) {
        return Thread.ofPlatform().daemon().name(name);
    }

    /** Returns the factory for a pool, whose threads are called {@code name-1}, {@code name-2} and so on. */
    public static ThreadFactory numbered(String name) {
        ThreadFactory threads = named(name).name(name + "-", 1).factory();
        return task -> {
            Thread thread = threads.newThread(task);
            // A pool can outlive the web server, whose class loader its threads would otherwise inherit.
            thread.setContextClassLoader(DaemonThreads.class.getClassLoader());
            return thread;
        };
    }

    /** Creates a scheduler with one thread, which starts with the first task. */
    public static ScheduledExecutorService scheduler(String name) {
        return Executors.newSingleThreadScheduledExecutor(named(name).factory());
    }

    /** Creates a pool that rejects tasks when its queue is full. Idle threads end after a minute. */
    public static ExecutorService boundedPool(String name, int threads, int queueSize) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                threads, threads, 1, TimeUnit.MINUTES, new LinkedBlockingQueue<>(queueSize), numbered(name));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }
}
