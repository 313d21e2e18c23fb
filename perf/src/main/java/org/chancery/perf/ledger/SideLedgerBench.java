package org.chancery.perf.ledger;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.SideLedgerService;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.perf.LatencyHistogram;
import org.chancery.perf.SampleSummary;
import org.chancery.perf.Timing;

/** Measures a side ledger's throughput for readings, and its effect on the main ledger's append latency. */
final class SideLedgerBench {

    private static final String NAME = "readings";
    private static final int READING_BYTES = 200;
    private static final int BATCH_SIZE = 1_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final LedgerBenchOptions options;
    private final Path directory;

    SideLedgerBench(LedgerBenchOptions options, Path directory) {
        this.options = options;
        this.directory = directory;
    }

    void run() throws Exception {
        try (LedgerNode ledgerNode =
                LedgerNode.start(LedgerNodeConfig.singleMachine("bench.example/main", directory))) {
            Ledger main = ledgerNode.ledger();
            await(() -> main.writableTerm().isPresent());
            main.append(addSideLedgerEntry(main), main.writableTerm().orElseThrow());
            await(() -> main.sideLedgers()
                    .ledger(NAME)
                    .filter(side -> side.writableTerm().isPresent())
                    .isPresent());
            Ledger side = main.sideLedgers().ledger(NAME).orElseThrow();
            double[] rates = new double[options.rounds];
            double[] idleMillis = new double[options.rounds];
            double[] loadedMillis = new double[options.rounds];
            for (int round = -1; round < options.rounds; round++) { // the first round is a warm-up
                double quiet = measureLatency(main).percentile(0.5);
                LatencyHistogram[] latencies = new LatencyHistogram[1];
                Thread writer = Thread.ofPlatform().start(() -> latencies[0] = measureLatency(main));
                double rate = measureThroughput(side);
                writer.join();
                if (round >= 0) {
                    rates[round] = rate;
                    idleMillis[round] = quiet;
                    loadedMillis[round] = latencies[0].percentile(0.5);
                }
            }
            System.out.printf(
                    "SIDE ledger, readings of %d bytes, %,d at a time: %s a second; an append to the main ledger takes %s ms"
                            + " meanwhile, %s ms without (medians)%n",
                    READING_BYTES,
                    BATCH_SIZE,
                    SampleSummary.of(rates),
                    SampleSummary.of(loadedMillis),
                    SampleSummary.of(idleMillis));
        }
    }

    private double measureThroughput(Ledger side) {
        long term = side.writableTerm().orElseThrow();
        long start = System.nanoTime();
        long deadline = start + TimeUnit.SECONDS.toNanos(options.seconds);
        long appended = 0;
        while (System.nanoTime() < deadline) {
            List<LedgerEntry> readings = Stream.generate(() -> LedgerTarget.randomEntry(READING_BYTES))
                    .limit(BATCH_SIZE)
                    .toList();
            appended += side.append(readings, term).size();
        }
        return appended * 1e9 / (System.nanoTime() - start);
    }

    /** Times sequential appends, as from a single user. */
    private LatencyHistogram measureLatency(Ledger main) {
        long term = main.writableTerm().orElseThrow();
        LatencyHistogram latencies = new LatencyHistogram();
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(options.seconds);
        for (long now = System.nanoTime(); now < deadline; now = System.nanoTime()) {
            main.append(LedgerTarget.randomEntry(options.bytes), term);
            latencies.record(System.nanoTime() - now);
        }
        return latencies;
    }

    private static LedgerEntry addSideLedgerEntry(Ledger main) {
        List<?> voters = (List<?>) main.sideLedgers().addLedgerFields(NAME).get("voters");
        String names = String.join("\",\"", voters.stream().map(String::valueOf).toList());
        String record = "{\"transitions\":[{\"name\":\"" + NAME + "\",\"type\":\"" + SideLedgerService.ADDED
                + "\",\"voters\":[\"" + names + "\"]}],\"v\":3}";
        return new LedgerEntry(UUID.randomUUID(), record.getBytes(StandardCharsets.UTF_8), new byte[0]);
    }

    private static void await(Timing.Condition condition) throws IOException, InterruptedException {
        Timing.await("the voters", TIMEOUT, 10, condition);
    }
}
