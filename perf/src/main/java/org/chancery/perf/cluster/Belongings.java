package org.chancery.perf.cluster;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Callable;

/**
 * The resources of a run. They are closed in reverse order, even on failure or abort, since PostgreSQL servers would
 * otherwise outlive the run.
 */
final class Belongings implements AutoCloseable {

    private final Deque<AutoCloseable> things = new ArrayDeque<>();
    private final Thread atExit = new Thread(this::breakOff, "belongings-end");
    private volatile boolean brokenOff;

    Belongings() {
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    /** Opens a resource and registers it for closing. */
    synchronized <T extends AutoCloseable> T open(Callable<T> opening) throws Exception {
        if (brokenOff) {
            throw new IllegalStateException("the run was broken off");
        }
        T thing = opening.call();
        things.push(thing);
        return thing;
    }

    /** Code that uses these resources. */
    @FunctionalInterface
    interface Run {
        void with(Belongings belongings) throws Exception;
    }

    /** Runs the body and closes its resources. Failures during JVM shutdown are caused by it and are suppressed. */
    static void during(Run run) throws Exception {
        try (Belongings belongings = new Belongings()) {
            try {
                run.with(belongings);
            } catch (Exception e) {
                if (!belongings.brokenOff) {
                    throw e;
                }
            }
        }
    }

    private void breakOff() {
        brokenOff = true;
        // A thread that waits for a child process to start holds the lock; killing the children releases it.
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
        end();
    }

    private synchronized void end() {
        while (!things.isEmpty()) {
            AutoCloseable thing = things.pop();
            try {
                thing.close();
            } catch (Exception e) {
                System.err.println("Something that this run began could not be taken away: " + e);
            }
        }
    }

    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (IllegalStateException exiting) {
            return; // the shutdown hook closes them
        }
        end();
    }
}
