package org.chancery.perf.cluster;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.chancery.ledger.raft.storage.DataFiles;
import org.chancery.perf.MachineInfo;
import org.chancery.perf.ParallelTasks;
import org.chancery.perf.SampleSummary;
import org.chancery.perf.Timing;
import org.chancery.perf.faults.ChildJvms;

/**
 * {@code ./chancery bench age}: compares a node that has closed many cases with one that has closed none (I10). Both have
 * the same number of open cases. Each closed case has personal data.
 */
public record AgeBench(Path directory, int closed, int open) {

    private static final PrintStream OUT = System.out;
    private static final int CLIENTS = 8;
    private static final int BLOCK_SECONDS = 20;
    private static final int FILL_SECONDS = 60;
    private static final int WARM_UP_SECONDS = 300;
    private static final int ROUNDS = 3;
    private static final int IDLE_SECONDS = 90;

    private static final double MIN_THROUGHPUT = 0.9;
    private static final double MAX_GROWTH = 1.25;
    private static final double MAX_IDLE_PERCENT = 10;
    private static final double MAX_ALARM_SECONDS = 60;

    private record Footprint(double startSeconds, double heapMegabytes, double idlePercent, double databaseMegabytes) {}

    /** @return the missed targets */
    public List<String> run() throws Exception {
        OUT.println(MachineInfo.describe(Files.createDirectories(directory)));
        List<String> missed = new ArrayList<>();
        BenchResources.runWith(resources -> {
            BenchSystemLauncher launcher = new BenchSystemLauncher(directory, resources, ChildJvms.NODE_OPTIONS);
            fill(launcher, "old", closed);
            DataFiles.deleteRecursively(directory.resolve("new"));
            fill(launcher, "new", 0);
            List<Footprint> footprints = measure(launcher, List.of("new", "old"));
            Footprint young = footprints.getFirst();
            Footprint old = footprints.getLast();
            OUT.printf("%n%-24s %10s %10s %7s%n", "with " + open + " open cases", "new", "old", "ratio");
            compare("start time, s", young.startSeconds(), old.startSeconds(), missed);
            compare("heap, MB", young.heapMegabytes(), old.heapMegabytes(), missed);
            compare("idle CPU, % of a core", young.idlePercent(), old.idlePercent(), missed);
            compare("database, MB", young.databaseMegabytes(), old.databaseMegabytes(), missed);
            if (Math.max(young.idlePercent(), old.idlePercent()) > MAX_IDLE_PERCENT) {
                missed.add("idle CPU");
            }
            ComparedSystem newNode = launcher.startSingleNode("new");
            if (compareThroughput(newNode, launcher.startSingleNode("old")) < MIN_THROUGHPUT) {
                missed.add("throughput");
            }
            if (secondsToAlarm(newNode.target()) > MAX_ALARM_SECONDS) {
                missed.add("time to detect tampering");
            }
        });
        return missed;
    }

    /** Keeps the data of an earlier run. */
    private void fill(BenchSystemLauncher launcher, String name, int cases) throws Exception {
        if (Files.exists(directory.resolve(name))) {
            return;
        }
        ComparedSystem node = launcher.startSingleNode(name);
        long before = node.bytes();
        long done = 0;
        while (done < cases) {
            ComparedSystem.Block block = node.run(BenchModel.PERSONAL, 2 * CLIENTS, FILL_SECONDS, 0);
            done += block.cases();
            OUT.printf(
                    "  %d closed cases, %.1f a second, %d bytes each%n",
                    done, block.perSecond(), (node.bytes() - before) / done);
        }
        node.target().send(0, "start " + BenchModel.PERMIT + " " + CLIENTS + " " + open);
        if (!node.target().send(0, "open").equals(Integer.toString(open))) {
            throw new IOException(name + " does not have " + open + " open cases");
        }
        node.settle();
        stop(node);
    }

    /** Starts the nodes in turn, and lets them idle together, so that a change in the machine's speed affects both. */
    private static List<Footprint> measure(BenchSystemLauncher launcher, List<String> names) throws Exception {
        double[][] starts = new double[names.size()][ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            for (int i = 0; i < names.size(); i++) {
                long start = System.nanoTime();
                ComparedSystem node = launcher.startSingleNode(names.get(i));
                starts[i][round] = Timing.secondsSince(start);
                stop(node);
            }
        }
        return ParallelTasks.run(
                names.size(),
                names.size(),
                i -> measureIdle(
                        launcher.startSingleNode(names.get(i)),
                        SampleSummary.of(starts[i]).median()));
    }

    private static Footprint measureIdle(ComparedSystem node, double startSeconds) throws Exception {
        TimeUnit.SECONDS.sleep(2 * IDLE_SECONDS); // until the first scans are done and compiled
        double cpu = node.target().cpuSeconds();
        TimeUnit.SECONDS.sleep(IDLE_SECONDS);
        double idle = 100 * (node.target().cpuSeconds() - cpu) / IDLE_SECONDS;
        double heap = Long.parseLong(node.target().send(0, "heap")) / 1e6;
        stop(node);
        return new Footprint(
                startSeconds, heap, idle, ComparedSystem.size(node.data().resolve("engine/h2")) / 1e6);
    }

    private static void compare(String measure, double young, double old, List<String> missed) {
        OUT.printf("%-24s %10.1f %10.1f %7.2f%n", measure, young, old, old / young);
        if (old / young > MAX_GROWTH) {
            missed.add("growth of " + measure);
        }
    }

    /** Both nodes get the same warm-up, so the new one has closed a few thousand cases too. */
    private static double compareThroughput(ComparedSystem young, ComparedSystem old)
            throws IOException, InterruptedException {
        ParallelTasks.run(2, 2, i -> List.of(young, old).get(i).run(BenchModel.PERSONAL, CLIENTS, WARM_UP_SECONDS, 0));
        List<Double> youngRates = new ArrayList<>();
        List<Double> oldRates = new ArrayList<>();
        for (int round = 0; round < 2 * ROUNDS; round++) {
            for (ComparedSystem node : round % 2 == 0 ? List.of(young, old) : List.of(old, young)) {
                (node == old ? oldRates : youngRates).add(perSecond(node));
            }
        }
        SampleSummary ratio = SampleSummary.ofRatios(oldRates, youngRates);
        OUT.printf(
                "cases per second: new %s, old %s; old ÷ new %s%n",
                SampleSummary.of(youngRates), SampleSummary.of(oldRates), ratio);
        return ratio.median();
    }

    private static double perSecond(ComparedSystem node) throws IOException, InterruptedException {
        return node.run(BenchModel.PERSONAL, CLIENTS, BLOCK_SECONDS, 0).perSecond();
    }

    private static double secondsToAlarm(BenchTarget node) throws IOException, InterruptedException {
        long start = System.nanoTime();
        node.send(0, "tamper");
        Timing.await(
                "the alarm",
                BenchTarget.TIMEOUT,
                200,
                () -> !node.send(0, "differing").equals("0"));
        OUT.printf("an edited row was named after %.0f s%n", Timing.secondsSince(start));
        return Timing.secondsSince(start);
    }

    private static void stop(ComparedSystem node) {
        ProcessHandle.of(node.target().pids().getFirst()).ifPresent(process -> {
            process.destroy();
            process.onExit().join();
        });
    }
}
