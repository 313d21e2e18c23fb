package org.chancery.perf.gate;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.chancery.audit.conformance.ConformanceService;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.perf.SampleSummary;
import org.chancery.perf.Timing;

/**
 * Measures witness overhead. The same load alternates between an engine whose log is cosigned and checked by two
 * in-process witnesses and one without witnesses. After each block, it records the checkers' lag and waits for them.
 */
public final class WitnessOverheadBench {

    private static final int CLIENTS = 8;
    private static final Duration APPEND_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration CHECK_TIMEOUT = Duration.ofMinutes(10);

    private final int rounds;
    private final LoadBlockRunner blocks;

    private WitnessOverheadBench(int seconds, int rounds) {
        this.rounds = rounds;
        this.blocks = new LoadBlockRunner(CLIENTS, seconds);
    }

    /** @param directory a directory for temporary data, which the caller deletes */
    public static void run(Path directory, int seconds, int rounds) throws IOException, InterruptedException {
        System.out.printf(
                "WITNESSES: %d clients, cases of %d transactions, alternating %d s blocks, %d rounds after a"
                        + " warm-up round%n",
                CLIENTS, RegistrationWorkload.TRANSACTIONS, seconds, rounds);
        try (LedgerNode witnessed = startLedger(directory.resolve("witnessed"), 2);
                LedgerNode unwitnessed = startLedger(directory.resolve("unwitnessed"), 0);
                EngineVariant on = variant("cosigned and checked", directory.resolve("on"), witnessed);
                EngineVariant off = variant("no witness", directory.resolve("off"), unwitnessed)) {
            new WitnessOverheadBench(seconds, rounds).measure(on, off, witnessed.ledger());
        }
    }

    private static LedgerNode startLedger(Path directory, int witnesses) {
        return LedgerNode.start(new LedgerNodeConfig(
                "bench.chancery/witnesses", directory, List.of(0, 0, 0), APPEND_TIMEOUT, witnesses));
    }

    private static EngineVariant variant(String name, Path directory, LedgerNode ledgerNode) {
        return EngineVariant.gated(name, directory, ledgerNode.ledger(), ledgerNode.subjectKeys());
    }

    private void measure(EngineVariant on, EngineVariant off, Ledger witnessed)
            throws IOException, InterruptedException {
        double[] ratios = new double[rounds];
        double[] caughtUp = new double[rounds];
        double[] behind = new double[rounds];
        for (int round = 0; round <= rounds; round++) {
            double with = 0;
            double seconds = 0;
            long records = 0;
            double without = 0;
            // alternate the order, so that neither variant always runs second
            for (boolean withWitnesses : round % 2 == 0 ? new boolean[] {true, false} : new boolean[] {false, true}) {
                if (!withWitnesses) {
                    without = blocks.run(off);
                    continue;
                }
                with = blocks.run(on);
                records = checkedSize(witnessed);
                long size = witnessed.head().size();
                seconds = awaitChecked(witnessed, size);
                records = size - records;
            }
            System.out.printf(
                    "  %s %s %.1f, %s %.1f transactions/s; checkers %d records behind, caught up in %.1f s%n",
                    round == 0 ? "warm-up" : "round " + round, on.name(), with, off.name(), without, records, seconds);
            if (round > 0) {
                ratios[round - 1] = with / without;
                behind[round - 1] = records;
                caughtUp[round - 1] = seconds;
            }
        }
        System.out.printf(
                "cosigned and checked ÷ no witness: median ratio %s; the target is 0.85%n", SampleSummary.of(ratios));
        System.out.printf(
                "checker lag at the end of a block: %s records, caught up in %s s%n",
                SampleSummary.of(behind), SampleSummary.of(caughtUp));
    }

    /** Returns the number of records covered by every witness's conformance statement. */
    private static long checkedSize(Ledger ledger) {
        List<Long> sizes = ConformanceService.of(ledger.witnesses()).conformanceStatements().stream()
                .map(statement -> statement.head().size())
                .toList();
        return sizes.size() < ledger.witnesses().status().size()
                ? 0
                : sizes.stream().min(Long::compare).orElse(0L);
    }

    private static double awaitChecked(Ledger ledger, long size) throws IOException, InterruptedException {
        long start = System.nanoTime();
        if (!Timing.poll(CHECK_TIMEOUT, 20, () -> checkedSize(ledger) >= size)) {
            throw new IOException(
                    "the checkers did not catch up: " + ledger.witnesses().status());
        }
        return Timing.secondsSince(start);
    }
}
