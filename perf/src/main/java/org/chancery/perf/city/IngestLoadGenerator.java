package org.chancery.perf.city;

import java.lang.management.ManagementFactory;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.DeviceUplink;
import org.chancery.features.city.twin.IngestService;
import org.chancery.perf.LatencyHistogram;
import org.chancery.perf.ParallelTasks;

/**
 * Sends lamp and meter readings through four gateways, each publishing ten times a second, with one value per
 * authenticated message.
 */
final class IngestLoadGenerator implements AutoCloseable {

    private static final int GATEWAYS = 4;
    private static final long INTERVAL_NANOS = Duration.ofMillis(100).toNanos();

    /**
     * @param ackLatencies the latency of each publish, from its scheduled time to its commit
     * @param cpuTime the CPU time spent creating and signing messages
     */
    record Result(long readings, Duration elapsed, LatencyHistogram ackLatencies, Duration cpuTime) {

        double perSecond() {
            return readings * 1e9 / elapsed.toNanos();
        }
    }

    private final List<Gateway> gateways = new ArrayList<>();
    private final Map<String, AtomicLong> counts = new ConcurrentHashMap<>();

    IngestLoadGenerator(IngestService ingest, Actor administrator, List<CityEntity> devices) {
        for (int i = 0; i < GATEWAYS; i++) {
            List<CityEntity> assigned =
                    devices.subList(i * devices.size() / GATEWAYS, (i + 1) * devices.size() / GATEWAYS);
            List<String> ids = assigned.stream().map(CityEntity::id).toList();
            gateways.add(
                    new Gateway(ingest.connectGateway(administrator, "load-" + i, ids, Clock.systemUTC()), assigned));
        }
    }

    /** Sends at this rate, catching up after backpressure as far as the time allows. */
    Result send(int perSecond, Duration duration) throws InterruptedException {
        LatencyHistogram ackLatencies = new LatencyHistogram();
        AtomicLong cpuNanos = new AtomicLong();
        long start = System.nanoTime();
        List<Long> sent = ParallelTasks.run(GATEWAYS, GATEWAYS, i -> {
            long end = start + duration.toNanos();
            long count = gateways.get(i).send(perSecond / GATEWAYS / 10, start, end, ackLatencies);
            cpuNanos.addAndGet(ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime());
            return count;
        });
        long readings = sent.stream().mapToLong(Long::longValue).sum();
        return new Result(
                readings, Duration.ofNanos(System.nanoTime() - start), ackLatencies, Duration.ofNanos(cpuNanos.get()));
    }

    long sentBy(CityEntity device) {
        return counts.get(device.id()).get();
    }

    static String attribute(CityEntity device) {
        return device.type().equals(CityVocabulary.METER) ? CityVocabulary.ENERGY : CityVocabulary.POWER;
    }

    private final class Gateway {
        private final DeviceUplink uplink;
        private final List<CityEntity> devices;
        private int next;

        Gateway(DeviceUplink uplink, List<CityEntity> devices) {
            this.uplink = uplink;
            this.devices = devices;
        }

        long send(int perInterval, long start, long end, LatencyHistogram ackLatencies) throws InterruptedException {
            long intervals = 0;
            while (System.nanoTime() < end) {
                long due = start + intervals * INTERVAL_NANOS;
                Thread.sleep(Duration.ofNanos(due - System.nanoTime()));
                long dueIntervals = Math.clamp(
                        (System.nanoTime() - due) / INTERVAL_NANOS + 1, 1, Math.max(1, devices.size() / perInterval));
                uplink.report(Stream.generate(this::nextReport)
                        .limit(dueIntervals * perInterval)
                        .toList());
                ackLatencies.record(System.nanoTime() - due);
                intervals += dueIntervals;
            }
            return intervals * perInterval;
        }

        /** Creates a rising total for a meter, or a lamp power that breaches no rule by day or night. */
        private DeviceUplink.Report nextReport() {
            CityEntity device = devices.get(next++ % devices.size());
            long count =
                    counts.computeIfAbsent(device.id(), id -> new AtomicLong()).incrementAndGet();
            double noise = ThreadLocalRandom.current().nextInt(1_000) / 1e6;
            double value = device.type().equals(CityVocabulary.METER) ? 4_000 + count / 500.0 + noise : 0.01 + noise;
            return new DeviceUplink.Report(
                    device.id(), Instant.now(), Map.of(attribute(device), Math.round(value * 1e6) / 1e6));
        }
    }

    @Override
    public void close() {
        gateways.forEach(gateway -> gateway.uplink.close());
    }
}
