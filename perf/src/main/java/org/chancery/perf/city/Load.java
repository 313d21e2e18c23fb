package org.chancery.perf.city;

import java.lang.management.ManagementFactory;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.chancery.engine.Actor;
import org.chancery.perf.Latencies;
import org.chancery.twin.Entity;
import org.chancery.twin.Intake;
import org.chancery.twin.Terms;
import org.chancery.twin.Uplink;

/**
 * Sends lamp and meter readings through four gateways, each publishing ten times a second, with one value per
 * authenticated message.
 */
final class Load implements AutoCloseable {

    private static final int GATEWAYS = 4;
    private static final long TURN_NANOS = Duration.ofMillis(100).toNanos();

    /**
     * @param acknowledged the latency of each publish, from its scheduled time to its commit
     * @param processor the CPU time spent creating and signing messages
     */
    record Sent(long readings, Duration took, Latencies acknowledged, Duration processor) {

        double perSecond() {
            return readings * 1e9 / took.toNanos();
        }
    }

    private final List<Gateway> gateways = new ArrayList<>();
    private final Map<String, AtomicLong> counts = new ConcurrentHashMap<>();

    Load(Intake intake, Actor administrator, List<Entity> devices) {
        for (int i = 0; i < GATEWAYS; i++) {
            List<Entity> own = devices.subList(i * devices.size() / GATEWAYS, (i + 1) * devices.size() / GATEWAYS);
            List<String> ids = own.stream().map(Entity::id).toList();
            gateways.add(new Gateway(intake.gateway(administrator, "load-" + i, ids, Clock.systemUTC()), own));
        }
    }

    /** Sends at this rate, catching up after backpressure as far as the time allows. */
    Sent send(int perSecond, Duration span) throws InterruptedException, ExecutionException {
        Latencies acknowledged = new Latencies();
        AtomicLong processor = new AtomicLong();
        long began = System.nanoTime();
        long readings = 0;
        try (ExecutorService threads = Executors.newFixedThreadPool(GATEWAYS)) {
            List<Callable<Long>> all = gateways.stream()
                    .<Callable<Long>>map(gateway -> () -> {
                        long sent =
                                gateway.send(perSecond / GATEWAYS / 10, began, began + span.toNanos(), acknowledged);
                        processor.addAndGet(ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime());
                        return sent;
                    })
                    .toList();
            for (Future<Long> one : threads.invokeAll(all)) {
                readings += one.get();
            }
        }
        return new Sent(
                readings, Duration.ofNanos(System.nanoTime() - began), acknowledged, Duration.ofNanos(processor.get()));
    }

    long sentBy(Entity device) {
        return counts.get(device.id()).get();
    }

    static String attribute(Entity device) {
        return device.type().equals(Terms.METER) ? Terms.ENERGY : Terms.POWER;
    }

    private final class Gateway {
        private final Uplink uplink;
        private final List<Entity> devices;
        private int next;

        Gateway(Uplink uplink, List<Entity> devices) {
            this.uplink = uplink;
            this.devices = devices;
        }

        long send(int eachTurn, long began, long end, Latencies acknowledged) throws InterruptedException {
            long turns = 0;
            while (System.nanoTime() < end) {
                long due = began + turns * TURN_NANOS;
                Thread.sleep(Duration.ofNanos(due - System.nanoTime()));
                long owed = Math.clamp(
                        (System.nanoTime() - due) / TURN_NANOS + 1, 1, Math.max(1, devices.size() / eachTurn));
                uplink.report(
                        Stream.generate(this::report).limit(owed * eachTurn).toList());
                acknowledged.add(System.nanoTime() - due);
                turns += owed;
            }
            return turns * eachTurn;
        }

        /** Creates a rising total for a meter, or a lamp power that breaches no rule by day or night. */
        private Uplink.Report report() {
            Entity device = devices.get(next++ % devices.size());
            long count =
                    counts.computeIfAbsent(device.id(), id -> new AtomicLong()).incrementAndGet();
            double noise = ThreadLocalRandom.current().nextInt(1_000) / 1e6;
            double value = device.type().equals(Terms.METER) ? 4_000 + count / 500.0 + noise : 0.01 + noise;
            return new Uplink.Report(
                    device.id(), Instant.now(), Map.of(attribute(device), Math.round(value * 1e6) / 1e6));
        }
    }

    @Override
    public void close() {
        gateways.forEach(gateway -> gateway.uplink.close());
    }
}
