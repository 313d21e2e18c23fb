package org.chancery.perf.gate;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.chancery.perf.ParallelTasks;
import org.chancery.perf.Timing;

/** Runs {@link RegistrationWorkload} in blocks with a fixed number of clients and a fixed duration. */
final class LoadBlockRunner {

    private final int clients;
    private final int seconds;
    private final AtomicLong serial = new AtomicLong();

    LoadBlockRunner(int clients, int seconds) {
        this.clients = clients;
        this.seconds = seconds;
    }

    /** @return engine transactions per second */
    double run(EngineVariant variant) throws InterruptedException {
        RegistrationWorkload load = new RegistrationWorkload(variant.cases(), variant.tasks());
        long start = System.nanoTime();
        long deadline = start + TimeUnit.SECONDS.toNanos(seconds);
        long before = serial.get();
        ParallelTasks.run(clients, clients, client -> {
            while (System.nanoTime() < deadline) {
                load.runCase(client, serial.incrementAndGet());
            }
            return null;
        });
        return (serial.get() - before) * RegistrationWorkload.TRANSACTIONS / Timing.secondsSince(start);
    }
}
