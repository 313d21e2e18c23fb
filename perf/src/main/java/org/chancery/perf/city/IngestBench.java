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
import org.chancery.engine.Actor;
import org.chancery.engine.Engine;
import org.chancery.perf.Latencies;
import org.chancery.perf.Machine;
import org.chancery.perf.Sizes;
import org.chancery.perf.WholeApplication;
import org.chancery.perf.faults.Victims;
import org.chancery.twin.Entity;
import org.chancery.twin.Event;
import org.chancery.twin.Intake;
import org.chancery.twin.SyntheticCity;
import org.chancery.twin.Terms;
import org.chancery.twin.TwinNode;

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
    private static final double KEEPS_UP = 0.98;

    private final Path folder;
    private final TwinNode twin;
    private final List<Entity> devices;
    private final List<String> missed = new ArrayList<>();
    private long sent;

    private IngestBench(Path folder, TwinNode twin) throws InterruptedException {
        this.folder = folder;
        this.twin = twin;
        while (!twin.intake().standing().taking()) {
            Thread.sleep(100);
        }
        List<Entity> town = SyntheticCity.entities(1, 10_240); // traffic and air devices stay silent
        twin.journal().append(town.stream().map(Event.Described::new).toList());
        devices = town.stream()
                .filter(it -> it.type().equals(Terms.METER) || it.type().equals(Terms.LAMP))
                .limit(10_000)
                .toList();
    }

    public static void run(String[] arguments) throws Exception {
        List<Integer> sizes = Sizes.of("ingest [RATE [SECONDS]]", arguments, 10_000, 300);
        int rate = Math.max(sizes.get(0), 40);
        Path folder = Files.createTempDirectory("chancery-bench-ingest");
        System.out.println(Machine.told(folder));
        List<String> missed;
        try (WholeApplication application =
                WholeApplication.start(folder.resolve("data"), "--chancery.city.enabled=true")) {
            IngestBench bench = new IngestBench(folder, application.part(TwinNode.class));
            try (Load load = new Load(bench.twin.intake(), ADMINISTRATOR, bench.devices)) {
                bench.steady(application, load, rate, Duration.ofSeconds(sizes.get(1)));
                bench.knee(load, rate);
                bench.count(load);
            }
            missed = bench.missed;
        } finally {
            Victims.delete(folder);
        }
        System.out.println(missed.isEmpty() ? "Every aim is met." : "Missed: " + String.join("; ", missed));
        System.exit(missed.isEmpty() ? 0 : 1);
    }

    private void steady(WholeApplication application, Load load, int rate, Duration span) throws Exception {
        try (Breaches breaches = new Breaches(twin, application.part(Engine.class), ADMINISTRATOR, BREACHES);
                Onlooker operator = new Onlooker(application.address(), folder.resolve("chromium"))) {
            System.out.printf(
                    "%d devices; %d s to warm up, then %d s%n",
                    devices.size(), Breaches.DEBOUNCE.toSeconds(), span.toSeconds());
            breaches.begin(span.minusSeconds(2));
            sent += 2L * BREACHES + load.send(rate, Breaches.DEBOUNCE).readings();
            Duration node = processor();
            Duration browser = operator.processor();
            long disk = onDisk();
            Load.Sent steady = stage(load, rate, span);
            System.out.printf(
                    "  cores: node %.2f, devices' signing %.2f, Chromium %.2f%n",
                    cores(processor().minus(node).minus(steady.processor()), steady),
                    cores(steady.processor(), steady),
                    cores(operator.processor().minus(browser), steady));
            sent += load.send(rate, Duration.ofSeconds(10)).readings(); // for the last breach
            aim(steady.perSecond() >= KEEPS_UP * rate, "the rate");
            tell("to the committed alert", breaches.toAlert(), 5);
            tell("to its pin on the map", breaches.toMap(operator.pinned()), 5);
            tell("to the started case", breaches.toCase(), 10);
            System.gc();
            System.out.printf(
                    "  heap after a full collection %d MB; the disk grew by %d bytes a reading, for three voters and the history%n",
                    ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() >> 20,
                    (onDisk() - disk) / steady.readings());
        }
    }

    private void knee(Load load, int rate) throws Exception {
        System.out.println("Faster, without the browser:");
        int offered = rate;
        do {
            offered += offered / 2;
        } while (stage(load, offered, STAGE).perSecond() >= KEEPS_UP * offered);
    }

    private Load.Sent stage(Load load, int rate, Duration span) throws Exception {
        Load.Sent stage = load.send(rate, span);
        sent += stage.readings();
        System.out.printf(
                "%,7d readings/s offered, %,7.0f committed; a publish acknowledged after %.0f ms, 99 %% within %.0f ms%n",
                rate,
                stage.perSecond(),
                stage.acknowledged().percentile(0.5),
                stage.acknowledged().percentile(0.99));
        return stage;
    }

    private void tell(String what, Latencies times, int aimSeconds) {
        System.out.printf(
                "  breach %-23s %d of %d; median %.0f ms, p99 %.0f ms (the aim is %d s)%n",
                what + ":", times.count(), BREACHES, times.percentile(0.5), times.percentile(0.99), aimSeconds);
        aim(times.count() == BREACHES && times.percentile(0.99) < aimSeconds * 1_000, "breach " + what);
    }

    /** Checks the ingest count, and the stored history of a sample of devices. */
    private void count(Load load) {
        Intake.Standing intake = twin.intake().standing();
        List<Entity> open =
                devices.stream().filter(device -> !device.isPersonal()).toList();
        long whole = IntStream.range(0, 100)
                .mapToObj(i -> open.get(i * open.size() / 100))
                .filter(device -> load.sentBy(device)
                        == twin.mirror(ADMINISTRATOR)
                                .readings(
                                        device.id(),
                                        Load.attribute(device),
                                        Instant.EPOCH,
                                        Instant.now(),
                                        (int) load.sentBy(device) + 1)
                                .size())
                .count();
        System.out.printf(
                "%,d sent, %,d committed, %d told as faults; the history of %d of 100 devices is whole%n",
                sent, intake.readings(), intake.faults(), whole);
        aim(sent == intake.readings() && whole == 100, "nothing lost");
    }

    private static Duration processor() {
        return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
    }

    private static double cores(Duration processor, Load.Sent during) {
        return (double) processor.toNanos() / during.took().toNanos();
    }

    private long onDisk() {
        return size(folder.resolve("data").toFile());
    }

    /** Sums file sizes with {@code java.io}, which tolerates concurrent creation and deletion. */
    private static long size(File file) {
        File[] within = file.listFiles();
        return within == null
                ? file.length()
                : Stream.of(within).mapToLong(IngestBench::size).sum();
    }

    private void aim(boolean met, String what) {
        if (!met) {
            missed.add(what);
        }
    }
}
