package org.chancery.perf.ledger;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.chancery.ledger.Entry;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.Quorum;
import org.chancery.ledger.QuorumConfig;
import org.chancery.ledger.SideLedgers;
import org.chancery.perf.Latencies;
import org.chancery.perf.Spread;

/** Measures a side ledger's throughput for readings, and its effect on the main ledger's append latency. */
final class SideRate {

    private static final String NAME = "readings";
    private static final int READING = 200;
    private static final int TOGETHER = 1_000;
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final LedgerOptions options;
    private final Path folder;

    SideRate(LedgerOptions options, Path folder) {
        this.options = options;
        this.folder = folder;
    }

    void run() throws Exception {
        try (Quorum quorum = Quorum.start(QuorumConfig.singleMachine("bench.example/main", folder))) {
            Ledger main = quorum.ledger();
            await(() -> main.writableTerm().isPresent());
            main.append(added(main), main.writableTerm().orElseThrow());
            await(() -> main.sides()
                    .ledger(NAME)
                    .filter(side -> side.writableTerm().isPresent())
                    .isPresent());
            Ledger side = main.sides().ledger(NAME).orElseThrow();
            double[] rates = new double[options.rounds()];
            double[] alone = new double[options.rounds()];
            double[] beside = new double[options.rounds()];
            for (int round = -1; round < options.rounds(); round++) { // the first round is a warm-up
                double quiet = waits(main).percentile(0.5);
                Latencies[] waits = new Latencies[1];
                Thread writer = Thread.ofPlatform().start(() -> waits[0] = waits(main));
                double rate = rate(side);
                writer.join();
                if (round >= 0) {
                    rates[round] = rate;
                    alone[round] = quiet;
                    beside[round] = waits[0].percentile(0.5);
                }
            }
            System.out.printf(
                    Locale.ROOT,
                    "SIDE ledger, readings of %d bytes, %,d at a time: %s a second; an append to the main ledger takes %s ms"
                            + " meanwhile, %s ms without (medians)%n",
                    READING,
                    TOGETHER,
                    Spread.of(rates),
                    Spread.of(beside),
                    Spread.of(alone));
        }
    }

    private double rate(Ledger side) {
        long term = side.writableTerm().orElseThrow();
        long begin = System.nanoTime();
        long end = begin + TimeUnit.SECONDS.toNanos(options.seconds());
        long appended = 0;
        while (System.nanoTime() < end) {
            List<Entry> readings = Stream.generate(() -> GroupTarget.entry(READING))
                    .limit(TOGETHER)
                    .toList();
            appended += side.append(readings, term).size();
        }
        return appended * 1e9 / (System.nanoTime() - begin);
    }

    /** Times sequential appends, as from a single user. */
    private Latencies waits(Ledger main) {
        long term = main.writableTerm().orElseThrow();
        Latencies latencies = new Latencies();
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(options.seconds());
        for (long now = System.nanoTime(); now < end; now = System.nanoTime()) {
            main.append(GroupTarget.entry(options.bytes()), term);
            latencies.add(System.nanoTime() - now);
        }
        return latencies;
    }

    private static Entry added(Ledger main) {
        List<?> voters = (List<?>) main.sides().told(NAME).get("voters");
        String names = String.join("\",\"", voters.stream().map(String::valueOf).toList());
        String record = "{\"transitions\":[{\"name\":\"" + NAME + "\",\"type\":\"" + SideLedgers.ADDED
                + "\",\"voters\":[\"" + names + "\"]}],\"v\":3}";
        return new Entry(UUID.randomUUID(), record.getBytes(StandardCharsets.UTF_8), new byte[0]);
    }

    private static void await(BooleanSupplier condition) throws InterruptedException {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > end) {
                throw new IllegalStateException("the voters did not get ready");
            }
            TimeUnit.MILLISECONDS.sleep(10);
        }
    }
}
