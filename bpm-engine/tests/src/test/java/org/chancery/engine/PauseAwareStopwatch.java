package org.chancery.engine;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Measures elapsed time, excluding pauses in which the machine was suspended or overloaded. A sleeping thread detects a
 * pause by waking late. CPU time that this process used during a pause still counts.
 */
public final class PauseAwareStopwatch implements AutoCloseable {

    private static final long TICK = Duration.ofMillis(10).toNanos();

    /** A longer gap between ticks counts as a pause. */
    private static final long PAUSE_THRESHOLD = Duration.ofMillis(100).toNanos();

    private static final OperatingSystemMXBean PROCESS =
            ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);

    private final long start = System.nanoTime();
    private volatile long pausedNanos;
    private volatile long lastTick = start;
    private volatile boolean closed;
    private final Thread ticker;

    public PauseAwareStopwatch() {
        ticker = Thread.ofPlatform().daemon().name("machine-time").start(this::tick);
    }

    private void tick() {
        while (!closed) {
            long cpuTime = PROCESS.getProcessCpuTime();
            LockSupport.parkNanos(TICK);
            long now = System.nanoTime();
            if (now - lastTick > PAUSE_THRESHOLD) {
                pausedNanos += Math.max(0, now - lastTick - (PROCESS.getProcessCpuTime() - cpuTime));
            }
            lastTick = now;
        }
    }

    /** Returns the time since construction, excluding pauses. */
    public Duration elapsed() throws InterruptedException {
        long seen = lastTick;
        while (lastTick == seen && ticker.isAlive()) {
            Thread.sleep(1); // wait for a tick, so that a pause that just ended is accounted for
        }
        return Duration.ofNanos(System.nanoTime() - start - pausedNanos);
    }

    @Override
    public void close() {
        closed = true;
    }
}
