package org.chancery.perf.gate;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.fixtures.PostgresServer;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.ledger.raft.storage.DataFiles;
import org.chancery.perf.SampleSummary;

/**
 * Runs the same business registration load on three variants in interleaved blocks: gated by three voters on H2,
 * ungated on H2, and ungated on PostgreSQL with fsync. Prints per-block ratios, bytes per record and a breakdown of
 * commit time.
 */
public final class CommitGateBench {

    private final int clients;
    private final int seconds;
    private final int rounds;
    private final LoadBlockRunner blocks;

    /** @param seconds the length of a block */
    public CommitGateBench(int clients, int seconds, int rounds) {
        this.clients = clients;
        this.seconds = seconds;
        this.rounds = rounds;
        this.blocks = new LoadBlockRunner(clients, seconds);
    }

    public void run() throws Exception {
        Path directory = Files.createTempDirectory("chancery-bench-gate");
        CommitStepTimer times = new CommitStepTimer();
        try (PostgresServer postgres = new PostgresServer();
                LedgerNode ledgerNode = LedgerNode.start(
                        LedgerNodeConfig.singleMachine("bench.chancery/gate", directory.resolve("ledger")));
                EngineVariant gated = EngineVariant.gated(
                        directory.resolve("gated"), ledgerNode.ledger(), ledgerNode.subjectKeys(), times);
                EngineVariant h2 = EngineVariant.ungated(
                        "ungated, H2",
                        new EngineConfig.Database.H2(directory.resolve("ungated")),
                        ledgerNode.ledger(),
                        ledgerNode.subjectKeys());
                EngineVariant pg = EngineVariant.ungated(
                        "ungated, PostgreSQL with fsync",
                        new EngineConfig.Database.Postgres(postgres.url("postgres"), PostgresServer.USER, ""),
                        ledgerNode.ledger(),
                        ledgerNode.subjectKeys())) {
            measure(List.of(gated, h2, pg), times);
            RecordSizeReport.of(
                            ledgerNode.ledger(),
                            Math.max(0, ledgerNode.ledger().head().size() - 5_000))
                    .print();
        } finally {
            DataFiles.deleteRecursively(directory);
        }
    }

    private void measure(List<EngineVariant> variants, CommitStepTimer times) throws InterruptedException {
        System.out.printf(
                "%d clients, blocks of %d s, %d rounds after a warm-up round; a case is %d transactions%n",
                clients, seconds, rounds, RegistrationWorkload.TRANSACTIONS);
        Map<EngineVariant, List<Double>> rates = new HashMap<>();
        for (int round = 0; round <= rounds; round++) {
            if (round == 1) {
                times.reset();
            }
            for (EngineVariant variant : variants) {
                double rate = blocks.run(variant);
                if (round > 0) {
                    rates.computeIfAbsent(variant, v -> new ArrayList<>()).add(rate);
                }
                System.out.printf(
                        "  %s %-28s %7.1f transactions/s%n",
                        round == 0 ? "warm-up" : "round " + round, variant.name(), rate);
            }
        }
        List<Double> gated = rates.get(variants.get(0));
        for (EngineVariant other : variants.subList(1, variants.size())) {
            SampleSummary ratios = SampleSummary.ofRatios(gated, rates.get(other));
            System.out.printf("gated ÷ %s: median ratio %s%n", other.name(), ratios);
        }
        double meanRate =
                gated.stream().mapToDouble(Double::doubleValue).average().orElse(0);
        System.out.printf(
                "a gated transaction takes %.2f ms for its client; of these %s%n",
                1000.0 * clients / meanRate, times.report());
    }
}
