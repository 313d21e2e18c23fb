package org.chancery.engine.h2;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Tracks the borrowed connections that may write, and can pause them. A connection counts as a writer from its first
 * statement other than a plain prepared query until it is returned to the pool. Readers are never blocked. Thread-safe.
 */
final class Writers {

    private static final int ALL = Integer.MAX_VALUE;

    /** Fair, so that new writers queue behind a pending pause. */
    private final Semaphore places = new Semaphore(ALL, true);

    /** Wraps a newly borrowed connection. */
    Connection watch(Connection borrowed) {
        return (Connection) Proxy.newProxyInstance(
                Writers.class.getClassLoader(), new Class<?>[] {Connection.class}, new Watched(borrowed));
    }

    /**
     * Blocks new writers until {@link #resume}.
     *
     * @param patience the maximum wait for active writers, which may themselves be waiting for a blocked one
     * @return whether writers are paused
     */
    boolean pause(Duration patience) throws InterruptedException {
        return places.tryAcquire(ALL, patience.toNanos(), TimeUnit.NANOSECONDS);
    }

    void resume() {
        places.release(ALL);
    }

    private static boolean onlyReads(String sql) {
        String text = sql.stripLeading().toLowerCase(Locale.ROOT);
        return text.startsWith("select") && !text.contains("for update");
    }

    private final class Watched implements InvocationHandler {

        private final Connection real;
        private final AtomicBoolean writer = new AtomicBoolean();

        Watched(Connection real) {
            this.real = real;
        }

        @Override
        public Object invoke(Object proxy, Method method, Object[] args) throws Throwable {
            String name = method.getName();
            boolean mayWrite = switch (name) {
                case "prepareStatement" -> !onlyReads((String) args[0]);
                case "createStatement", "prepareCall" -> true;
                default -> false;
            };
            if (mayWrite && !real.isClosed() && writer.compareAndSet(false, true)) {
                places.acquireUninterruptibly();
            }
            try {
                return name.equals("equals") ? proxy == args[0] : method.invoke(real, args);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            } finally {
                if (name.equals("close") && writer.compareAndSet(true, false)) {
                    places.release();
                }
            }
        }
    }
}
