package org.chancery.perf.city;

import java.io.File;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.demo.town.SyntheticCity;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.IngestService;
import org.chancery.features.city.twin.TwinEvent;
import org.chancery.features.city.twin.node.TwinNode;
import org.chancery.ledger.raft.storage.DataFiles;
import org.chancery.perf.EmbeddedApplication;
import org.chancery.perf.LatencyHistogram;
import org.chancery.perf.MachineInfo;

/**
 * {@code bench ingest [RATE [SECONDS]]}: the whole application, with three voters, ingests readings from 10,000 devices
 * while corridors jam and Chromium shows the operator's map. The rate is then raised until saturation. Devices, node
 * and browser share this machine. Exits with status 1 if a target is missed.
 */
public final class IngestBench {

    private static final Actor ADMINISTRATOR =
            new Actor("p-admin", "office", Set.of(Actor.Role.ADMINISTRATOR), Set.of());

    /** The number of alert pins that the map shows at once. */
    private static final int BREACHES = 50;

    private static final Duration STAGE = Duration.ofSeconds(15);
    private static final double MIN_THROUGHPUT_RATIO = 0.98;

    private final Path directory;
    private final TwinNode twin;
    private final List<CityEntity> devices;
    private final List<String> missedTargets = new ArrayList<>();
    private long sent;

    private IngestBench(Path directory, TwinNode twin) throws InterruptedException {
        this.directory = directory;
        this.twin = twin;
        while (!twin.ingest().status().accepting()) {
            Thread.sleep(100);
        }
        List<CityEntity> city = SyntheticCity.entities(1, 10_240); // traffic and air devices stay silent
        twin.journal().append(city.stream().map(TwinEvent.EntityUpserted::new).toList());
        devices = city.stream()
                .filter(it ->
                        it.type().equals(CityVocabulary.METER) || it.type().equals(CityVocabulary.LAMP))
                .limit(10_000)
                .toList();
    }

    /** @return the missed targets */
    public static List<String> run(int requestedRate, Duration duration) throws Exception {
        int rate = Math.max(requestedRate, 40);
        Path directory = Files.createTempDirectory("chancery-bench-ingest");
        System.out.println(MachineInfo.describe(directory));
        try (EmbeddedApplication application =
                EmbeddedApplication.start(directory.resolve("data"), "--chancery.city.enabled=true")) {
            IngestBench bench = new IngestBench(directory, application.bean(TwinNode.class));
            try (IngestLoadGenerator load =
                    new IngestLoadGenerator(bench.twin.ingest(), ADMINISTRATOR, bench.devices)) {
                bench.measureSteadyLoad(application, load, rate, duration);
                bench.findSaturation(load, rate);
                bench.verifyCounts(load);
            }
            return bench.missedTargets;
        } finally {
            DataFiles.deleteRecursively(directory);
        }
    }

    private void measureSteadyLoad(
            EmbeddedApplication application, IngestLoadGenerator load, int rate, Duration duration) throws Exception {
        try (AlertLatencyProbe breaches =
                        new AlertLatencyProbe(twin, application.bean(Engine.class), ADMINISTRATOR, BREACHES);
                MapBrowserProbe operator = new MapBrowserProbe(application.baseUrl(), directory.resolve("chromium"))) {
            System.out.printf(
                    "%d devices; %d s to warm up, then %d s%n",
                    devices.size(), AlertLatencyProbe.DEBOUNCE.toSeconds(), duration.toSeconds());
            breaches.start(duration.minusSeconds(2));
            sent += 2L * BREACHES + load.send(rate, AlertLatencyProbe.DEBOUNCE).readings();
            Duration node = cpuTime();
            Duration browser = operator.cpuTime();
            long disk = diskUsage();
            IngestLoadGenerator.Result steady = runStage(load, rate, duration);
            System.out.printf(
                    "  cores: node %.2f, devices' signing %.2f, Chromium %.2f%n",
                    cores(cpuTime().minus(node).minus(steady.cpuTime()), steady),
                    cores(steady.cpuTime(), steady),
                    cores(operator.cpuTime().minus(browser), steady));
            sent += load.send(rate, Duration.ofSeconds(10)).readings(); // for the last breach
            checkTarget(steady.perSecond() >= MIN_THROUGHPUT_RATIO * rate, "the rate");
            reportLatency("to the committed alert", breaches.alertLatencies(), 5);
            reportLatency("to its pin on the map", breaches.mapLatencies(operator.pinTimes()), 5);
            reportLatency("to the started case", breaches.caseLatencies(), 10);
            System.gc();
            System.out.printf(
                    "  heap after a full collection %d MB; the disk grew by %d bytes a reading, for three voters and the history%n",
                    ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() >> 20,
                    (diskUsage() - disk) / steady.readings());
        }
    }

    private void findSaturation(IngestLoadGenerator load, int rate) throws Exception {
        System.out.println("Faster, without the browser:");
        int offered = rate;
        do {
            offered += offered / 2;
        } while (runStage(load, offered, STAGE).perSecond() >= MIN_THROUGHPUT_RATIO * offered);
    }

    private IngestLoadGenerator.Result runStage(IngestLoadGenerator load, int rate, Duration duration)
            throws Exception {
        IngestLoadGenerator.Result stage = load.send(rate, duration);
        sent += stage.readings();
        System.out.printf(
                "%,7d readings/s offered, %,7.0f committed; a publish acknowledged after %.0f ms, p99 %.0f ms%n",
                rate,
                stage.perSecond(),
                stage.ackLatencies().percentile(0.5),
                stage.ackLatencies().percentile(0.99));
        return stage;
    }

    private void reportLatency(String label, LatencyHistogram times, int targetSeconds) {
        System.out.printf(
                "  breach %-23s %d of %d; median %.0f ms, p99 %.0f ms (the target is %d s)%n",
                label + ":", times.count(), BREACHES, times.percentile(0.5), times.percentile(0.99), targetSeconds);
        checkTarget(times.count() == BREACHES && times.percentile(0.99) < targetSeconds * 1_000, "breach " + label);
    }

    /** Checks the ingest count, and the stored history of a sample of devices. */
    private void verifyCounts(IngestLoadGenerator load) {
        IngestService.Status status = twin.ingest().status();
        List<CityEntity> nonPersonal =
                devices.stream().filter(device -> !device.isPersonal()).toList();
        long complete = IntStream.range(0, 100)
                .mapToObj(i -> nonPersonal.get(i * nonPersonal.size() / 100))
                .filter(device -> load.sentBy(device)
                        == twin.readModel(ADMINISTRATOR)
                                .readings(
                                        device.id(),
                                        IngestLoadGenerator.attribute(device),
                                        Instant.EPOCH,
                                        Instant.now(),
                                        (int) load.sentBy(device) + 1)
                                .size())
                .count();
        System.out.printf(
                "%,d sent, %,d committed, %d reported as faults; the history of %d of 100 devices is complete%n",
                sent, status.readings(), status.faults(), complete);
        checkTarget(sent == status.readings() && complete == 100, "nothing lost");
    }

    private static Duration cpuTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
    }

    private static double cores(Duration cpuTime, IngestLoadGenerator.Result during) {
        return (double) cpuTime.toNanos() / during.elapsed().toNanos();
    }

    private long diskUsage() {
        return size(directory.resolve("data").toFile());
    }

    /** Sums file sizes with {@code java.io}, which tolerates concurrent creation and deletion. */
    private static long size(File file) {
        File[] children = file.listFiles();
        return children == null
                ? file.length()
                : Stream.of(children).mapToLong(IngestBench::size).sum();
    }

    private void checkTarget(boolean met, String label) {
        if (!met) {
            missedTargets.add(label);
        }
    }
}
