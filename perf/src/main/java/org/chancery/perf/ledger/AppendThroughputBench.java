package org.chancery.perf.ledger;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.ledger.raft.storage.DataFiles;
import org.chancery.perf.SampleSummary;

/**
 * Compares appends to three voters with puts to three etcd members: same disk, same size, fsync on, alternating blocks.
 * The output lists all differences in setup, whichever side they favour.
 */
final class AppendThroughputBench {

    /** The connection counts tried for the etcd client; the best result is used. */
    private static final List<Integer> CONNECTIONS = List.of(1, 8);

    private static final String CHANCERY = "chancery, three voters";

    private final LedgerBenchOptions options;
    private final Path directory;

    AppendThroughputBench(LedgerBenchOptions options, Path directory) {
        this.options = options;
        this.directory = directory;
    }

    void run() throws IOException, InterruptedException {
        System.out.printf(
                "APPENDS of %d bytes with fsync, alternating %d s blocks, %d rounds after a warm-up round%n",
                options.bytes, options.seconds, options.rounds);
        try (LedgerNode ledgerNode = LedgerNode.start(new LedgerNodeConfig(
                "bench.chancery/ledger",
                Files.createDirectories(directory.resolve("ours")),
                List.of(0, 0, 0),
                Duration.ofSeconds(60),
                0))) {
            Map<String, AppendTarget> targets = new LinkedHashMap<>();
            targets.put(CHANCERY, new LedgerTarget(ledgerNode.ledger(), options.bytes));
            System.out.println(
                    "  ours: voters in this process, TLS between them, appended by callers that wait, each on a virtual"
                            + " thread in the process of the leader; every voter also keeps the tree and signs checkpoints");
            Optional<Path> program = EtcdCluster.findExecutable(options.etcd);
            if (program.isEmpty()) {
                System.out.println("  etcd was not found: install Debian's etcd-server, or use --etcd=FILE");
                compare(targets);
                return;
            }
            try (EtcdCluster cluster = EtcdCluster.start(program.get(), directory.resolve("etcd"))) {
                System.out.println("  " + cluster.version()
                        + ": a process for each member, no TLS, default settings, leader called by an asynchronous"
                        + " gRPC client in this process (grpc-java, as Ratis ships it) over "
                        + CONNECTIONS + " connections");
                List<EtcdTarget> clients = new ArrayList<>();
                try {
                    for (int connections : CONNECTIONS) {
                        EtcdTarget client =
                                new EtcdTarget(cluster.leaderPort().orElseThrow(), connections, options.bytes);
                        clients.add(client);
                        targets.put(
                                "etcd, " + connections + (connections == 1 ? " connection" : " connections"), client);
                    }
                    compare(targets);
                } finally {
                    clients.forEach(EtcdTarget::close);
                }
            }
        } finally {
            DataFiles.deleteRecursively(directory);
        }
    }

    private void compare(Map<String, AppendTarget> targets) throws InterruptedException {
        Map<Integer, Map<String, List<Double>>> rates = new LinkedHashMap<>();
        for (int outstanding : options.outstanding) {
            Map<String, List<Double>> rate = rates.computeIfAbsent(outstanding, n -> new LinkedHashMap<>());
            for (int round = 0; round <= options.rounds; round++) {
                for (Map.Entry<String, AppendTarget> target : targets.entrySet()) {
                    AppendTarget.Block block =
                            target.getValue().run(outstanding, TimeUnit.SECONDS.toNanos(options.seconds));
                    if (round > 0) {
                        rate.computeIfAbsent(target.getKey(), name -> new ArrayList<>())
                                .add(block.perSecond());
                    }
                    System.out.printf(
                            "  %3d outstanding, %-8s %-24s %s%n",
                            outstanding, round == 0 ? "warm-up" : "round " + round, target.getKey(), block);
                }
            }
        }
        rates.forEach(this::report);
        if (targets.size() > 1) {
            reportBest(rates);
        }
    }

    private void report(int outstanding, Map<String, List<Double>> rates) {
        rates.forEach((name, rate) ->
                System.out.printf("%3d outstanding: %-24s %s /s%n", outstanding, name, SampleSummary.of(rate)));
        if (rates.size() > 1) {
            System.out.printf(
                    "%3d outstanding: ours ÷ etcd (its best connections, pair by pair): %s%n",
                    outstanding, SampleSummary.ofRatios(rates.get(CHANCERY), bestOfEtcd(rates)));
        }
    }

    /** Reports our rate at the highest concurrency divided by etcd's best rate at any concurrency, paired by round. */
    private void reportBest(Map<Integer, Map<String, List<Double>>> rates) {
        int maxOutstanding = options.outstanding.getLast();
        List<Double> best = rates.values().stream()
                .map(AppendThroughputBench::bestOfEtcd)
                .max((a, b) -> Double.compare(median(a), median(b)))
                .orElseThrow();
        System.out.printf(
                "ours at %d outstanding ÷ etcd's best (%.0f /s): %s; the target is 3%n",
                maxOutstanding,
                median(best),
                SampleSummary.ofRatios(rates.get(maxOutstanding).get(CHANCERY), best));
    }

    private static List<Double> bestOfEtcd(Map<String, List<Double>> rates) {
        return rates.entrySet().stream()
                .filter(target -> !target.getKey().equals(CHANCERY))
                .map(Map.Entry::getValue)
                .max((a, b) -> Double.compare(median(a), median(b)))
                .orElseThrow();
    }

    private static double median(List<Double> values) {
        return SampleSummary.of(values).median();
    }
}
