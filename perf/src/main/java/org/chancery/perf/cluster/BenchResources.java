package org.chancery.perf.cluster;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Callable;

/**
 * The resources of a run. They are closed in reverse order, even on failure or abort, since PostgreSQL servers would
 * otherwise outlive the run.
 */
final class BenchResources implements AutoCloseable {

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final Thread shutdownHook = new Thread(this::abort, "bench-cleanup");
    private volatile boolean aborted;

    BenchResources() {
        Runtime.getRuntime().addShutdownHook(shutdownHook);
    }

    /** Opens a resource and registers it for closing. */
    synchronized <T extends AutoCloseable> T open(Callable<T> factory) throws Exception {
        if (aborted) {
            throw new IllegalStateException("the run was aborted");
        }
        T resource = factory.call();
        opened.push(resource);
        return resource;
    }

    /** Code that uses these resources. */
    @FunctionalInterface
    interface Body {
        void run(BenchResources resources) throws Exception;
    }

    /** Runs the body and closes its resources. Failures during JVM shutdown are caused by it and are suppressed. */
    static void runWith(Body body) throws Exception {
        try (BenchResources resources = new BenchResources()) {
            try {
                body.run(resources);
            } catch (Exception e) {
                if (!resources.aborted) {
                    throw e;
                }
            }
        }
    }

    private void abort() {
        aborted = true;
        // A thread that waits for a child process to start holds the lock; killing the children releases it.
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
        closeAll();
    }

    private synchronized void closeAll() {
        while (!opened.isEmpty()) {
            AutoCloseable resource = opened.pop();
            try {
                resource.close();
            } catch (Exception e) {
                System.err.println("Could not close a resource of this run: " + e);
            }
        }
    }

    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(shutdownHook);
        } catch (IllegalStateException exiting) {
            return; // the shutdown hook closes them
        }
        closeAll();
    }
}
