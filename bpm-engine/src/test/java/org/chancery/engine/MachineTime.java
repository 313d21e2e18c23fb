package org.chancery.engine;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Measures elapsed time, excluding pauses in which the machine was suspended or overloaded. A sleeping thread detects a
 * pause by waking late. CPU time that this process used during a pause still counts.
 */
public final class MachineTime implements AutoCloseable {

    private static final long TICK = Duration.ofMillis(10).toNanos();

    /** A longer gap between ticks counts as a pause. */
    private static final long LATE = Duration.ofMillis(100).toNanos();

    private static final OperatingSystemMXBean PROCESS =
            ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);

    private final long begun = System.nanoTime();
    private volatile long stoodStill;
    private volatile long ticked = begun;
    private volatile boolean closed;
    private final Thread ticks;

    public MachineTime() {
        ticks = Thread.ofPlatform().daemon().name("machine-time").start(this::tick);
    }

    private void tick() {
        while (!closed) {
            long worked = PROCESS.getProcessCpuTime();
            LockSupport.parkNanos(TICK);
            long now = System.nanoTime();
            if (now - ticked > LATE) {
                stoodStill += Math.max(0, now - ticked - (PROCESS.getProcessCpuTime() - worked));
            }
            ticked = now;
        }
    }

    /** Returns the time since construction, excluding pauses. */
    public Duration elapsed() throws InterruptedException {
        long seen = ticked;
        while (ticked == seen && ticks.isAlive()) {
            Thread.sleep(1); // wait for a tick, so that a pause that just ended is accounted for
        }
        return Duration.ofNanos(System.nanoTime() - begun - stoodStill);
    }

    @Override
    public void close() {
        closed = true;
    }
}
