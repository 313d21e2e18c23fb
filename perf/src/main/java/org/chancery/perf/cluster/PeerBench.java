package org.chancery.perf.cluster;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.chancery.ledger.raft.storage.DataFiles;
import org.chancery.perf.MachineInfo;
import org.chancery.perf.SampleSummary;
import org.chancery.perf.cluster.ComparedSystem.Block;
import org.chancery.perf.faults.ChildJvms;

/**
 * {@code ./chancery bench peer} and {@code bench cluster}: compare Chancery with unmodified Operaton on PostgreSQL, on
 * each {@link BenchModel}. The sides take turns. A block of Chancery ends only when its cases are also archived,
 * projected, and checked by the witnesses.
 *
 * @param seconds the length of a block
 * @param maxWarmUp the limit per side and model
 * @param jvmOptions the JVM options for every engine
 */
public record PeerBench(
        int clients, int seconds, int rounds, Duration maxWarmUp, List<String> jvmOptions, PrintStream out) {

    private static final int REPLICAS = 2;

    /** The measurements of one side on one model. */
    private static final class Side {
        final ComparedSystem system;
        final List<Block> saturated = new ArrayList<>();
        final List<Block> paced = new ArrayList<>();
        final long bytesBefore;
        long cases;

        Side(ComparedSystem system) throws IOException {
            this.system = system;
            this.bytesBefore = system.bytes();
        }

        List<Double> rates() {
            return saturated.stream().map(Block::perSecond).toList();
        }

        /** Returns a percentile of completing a task at half the peer's top load, in milliseconds. */
        double latency(double quantile) {
            long[] micros = paced.stream()
                    .flatMapToLong(block -> Arrays.stream(block.completionMicros()))
                    .sorted()
                    .toArray();
            return micros[(int) Math.ceil(quantile * micros.length) - 1] / 1e3;
        }

        double bytesPerCase() throws IOException {
            return (double) (system.bytes() - bytesBefore) / cases;
        }
    }

    /** @param cluster whether to compare three nodes with a server that has two synchronous replicas */
    public static void run(boolean cluster, int clients, int seconds, int rounds) throws Exception {
        PeerBench bench = new PeerBench(
                clients, seconds, rounds, JitWarmUp.DEFAULT_MAX_DURATION, ChildJvms.NODE_OPTIONS, System.out);
        BenchResources.runWith(resources -> bench.compare(resources, cluster));
    }

    /** @return the systems, Chancery first */
    List<ComparedSystem> compare(BenchResources resources, boolean cluster) throws Exception {
        Path directory = Files.createTempDirectory("chancery-bench");
        resources.open(() -> () -> DataFiles.deleteRecursively(directory));
        out.println(MachineInfo.describe(directory));
        BenchSystemLauncher launcher = new BenchSystemLauncher(directory, resources, jvmOptions);
        ComparedSystem ours = cluster ? launcher.startCluster() : launcher.startSingleNode("Chancery");
        ComparedSystem peer = launcher.startOperaton(cluster ? REPLICAS : 0);
        out.printf("%d clients, %d rounds of alternating %d s blocks%n", clients, rounds, seconds);
        double lowest = Double.MAX_VALUE;
        for (BenchModel model : List.of(BenchModel.PARALLEL, BenchModel.PERMIT)) {
            lowest = Math.min(lowest, compare(model, new Side(ours), new Side(peer)));
        }
        if (cluster) {
            out.printf("%nA standby replays the whole ledger in %s s%n", measureReplay(ours.target()));
        }
        out.printf("ratio %.2f%n", lowest);
        return List.of(ours, peer);
    }

    /** @return the median ratio of the throughputs */
    private double compare(BenchModel model, Side ours, Side peer) throws IOException, InterruptedException {
        out.printf("%nModel '%s'%n", model.key());
        List<Side> sides = List.of(ours, peer);
        for (Side side : sides) {
            new JitWarmUp(maxWarmUp, out)
                    .run(side.system.target(), () -> run(side, model, 0).perSecond());
        }
        for (int round = 0; round < rounds; round++) {
            for (Side side : round % 2 == 0 ? sides : sides.reversed()) {
                side.saturated.add(run(side, model, 0));
            }
        }
        double halfLoad = SampleSummary.of(peer.rates()).median() / 2;
        for (int round = 0; round < Math.ceilDiv(rounds, 2); round++) {
            for (Side side : sides) {
                side.paced.add(run(side, model, halfLoad));
            }
        }
        double diskRatio = ours.bytesPerCase() / peer.bytesPerCase();
        out.printf(
                "%-26s %22s %8s %8s %8s %11s %8s%n",
                "", "cases/s", "p50 ms", "p99 ms", "CPU ms", "statements", "bytes");
        for (Side side : sides) {
            double bytes = side.bytesPerCase();
            out.printf(
                    "%-26s %22s %8.1f %8.1f %8.1f %11.0f %8.0f%n",
                    side.system.name(),
                    SampleSummary.of(side.rates()),
                    side.latency(0.5),
                    side.latency(0.99),
                    1e3
                            * side.saturated.stream()
                                    .mapToDouble(Block::cpuSeconds)
                                    .sum()
                            / side.saturated.stream().mapToLong(Block::cases).sum(),
                    side.system.statementsPerCase(model, clients, Math.min(seconds, 5)),
                    bytes);
        }
        SampleSummary ratio = SampleSummary.ofRatios(ours.rates(), peer.rates());
        out.printf(
                "Per case; p50 and p99 are of completing a task at %.1f cases/s, half the peer's top load.%n",
                halfLoad);
        out.printf(
                "Chancery ÷ Operaton: throughput %s, p99 %.2f, disk %.2f%n",
                ratio, ours.latency(0.99) / peer.latency(0.99), diskRatio);
        return ratio.median();
    }

    private Block run(Side side, BenchModel model, double rate) throws IOException, InterruptedException {
        Block block = side.system.run(model, clients, seconds, rate);
        side.cases += block.cases();
        return block;
    }

    /** Times a replay on the first node that is a standby, since leadership may move between replays. */
    private static String measureReplay(BenchTarget cluster) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + BenchTarget.TIMEOUT.toNanos();
        for (int node = 0; System.nanoTime() < deadline; node++) {
            String response = cluster.send(node, "replay");
            if (!response.equals(ReplayTimer.NO_STANDBY)) {
                return "%.1f".formatted(Double.parseDouble(response));
            }
            Thread.sleep(20);
        }
        throw new IOException(cluster.name() + ": no node is a standby");
    }
}
