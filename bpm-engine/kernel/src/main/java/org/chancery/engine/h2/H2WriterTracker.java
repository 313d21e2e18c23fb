package org.chancery.engine.h2;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Tracks the borrowed connections that may write, and can pause them. A connection counts as a writer from its first
 * statement other than a plain prepared query until it is returned to the pool. Readers are never blocked. Thread-safe.
 */
final class H2WriterTracker {

    private static final int ALL = Integer.MAX_VALUE;

    /** Fair, so that new writers queue behind a pending pause. */
    private final Semaphore permits = new Semaphore(ALL, true);

    /** Wraps a newly borrowed connection. */
    Connection track(Connection borrowed) {
        return (Connection) Proxy.newProxyInstance(
                H2WriterTracker.class.getClassLoader(),
                new Class<?>[] {Connection.class},
                new TrackedConnection(borrowed));
    }

    /**
     * Blocks new writers until {@link #resume}.
     *
     * @param timeout the maximum wait for active writers, which may themselves be waiting for a blocked one
     * @return whether writers are paused
     */
    boolean pause(Duration timeout) throws InterruptedException {
        return permits.tryAcquire(ALL, timeout.toNanos(), TimeUnit.NANOSECONDS);
    }

    void resume() {
        permits.release(ALL);
    }

    private static boolean isReadOnly(String sql) {
        return sql.stripLeading().regionMatches(true, 0, "select", 0, 6)
                && !sql.contains("for update")
                && !sql.contains("FOR UPDATE");
    }

    private final class TrackedConnection implements InvocationHandler {

        private final Connection delegate;
        private final AtomicBoolean writer = new AtomicBoolean();

        TrackedConnection(Connection delegate) {
            this.delegate = delegate;
        }

        @Override
        public Object invoke(Object proxy, Method method, Object[] args) throws Throwable {
            String name = method.getName();
            boolean mayWrite = !writer.get()
                    && switch (name) {
                        case "prepareStatement" -> !isReadOnly((String) args[0]);
                        case "createStatement", "prepareCall" -> true;
                        default -> false;
                    };
            if (mayWrite && !delegate.isClosed() && writer.compareAndSet(false, true)) {
                permits.acquireUninterruptibly();
            }
            try {
                return name.equals("equals") ? proxy == args[0] : JdbcProxies.call(delegate, method, args);
            } finally {
                if (name.equals("close") && writer.compareAndSet(true, false)) {
                    permits.release();
                }
            }
        }
    }
}
