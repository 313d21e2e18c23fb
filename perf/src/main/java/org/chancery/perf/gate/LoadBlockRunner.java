package org.chancery.perf.gate;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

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
    double run(EngineVariant variant) throws InterruptedException, ExecutionException {
        RegistrationWorkload load = new RegistrationWorkload(variant.cases(), variant.tasks());
        long start = System.nanoTime();
        long deadline = start + TimeUnit.SECONDS.toNanos(seconds);
        try (ExecutorService pool = Executors.newFixedThreadPool(clients)) {
            List<Future<Long>> running = new ArrayList<>();
            for (int client = 0; client < clients; client++) {
                int number = client;
                running.add(pool.submit(() -> {
                    long done = 0;
                    while (System.nanoTime() < deadline) {
                        load.runCase(number, serial.incrementAndGet());
                        done++;
                    }
                    return done;
                }));
            }
            long cases = 0;
            for (Future<Long> client : running) {
                cases += client.get();
            }
            return cases * RegistrationWorkload.TRANSACTIONS / ((System.nanoTime() - start) / 1e9);
        }
    }
}
