package org.chancery.perf.cluster;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.ledger.raft.storage.DataFiles;
import org.chancery.perf.MachineInfo;
import org.chancery.perf.SampleSummary;
import org.chancery.perf.Timing;
import org.chancery.perf.faults.BenchRoster;
import org.chancery.perf.faults.ChildJvms;
import org.chancery.perf.faults.MultiProcessCluster;

/**
 * {@code ./chancery bench consortium [members|single [clients [seconds [rounds]]]]}: what signatures and validation cost.
 * It compares two equal systems, of which one has a roster, in alternating blocks.
 */
public record ConsortiumBench(int clients, int seconds, int rounds, Duration maxWarmUp, PrintStream out) {
    private static final int MEMBERS = 4;
    private static final BenchModel MODEL = BenchModel.PARALLEL;

    /** A system and the node at which its clients work. */
    private record Side(ComparedSystem system, int entryNode) {}

    public static void run(boolean single, int clients, int seconds, int rounds) throws Exception {
        ConsortiumBench bench =
                new ConsortiumBench(clients, seconds, rounds, JitWarmUp.DEFAULT_MAX_DURATION, System.out);
        BenchResources.runWith(resources -> {
            Path directory = Files.createTempDirectory("members");
            resources.open(() -> () -> DataFiles.deleteRecursively(directory));
            bench.out.println(MachineInfo.describe(directory));
            if (single) {
                bench.compareSingleNodes(directory, resources);
            } else {
                bench.compareClusters(directory, resources);
            }
        });
    }

    private void compareSingleNodes(Path directory, BenchResources resources) throws Exception {
        BenchSystemLauncher launcher = new BenchSystemLauncher(directory, resources, ChildJvms.NODE_OPTIONS);
        ComparedSystem plain = launcher.startSingleNode("plain");
        ComparedSystem signed = launcher.startSingleNode("signed");
        enrol(signed.target(), List.of(signed.data()), 1, 0, 0, directory);
        List<Side> sides = List.of(new Side(plain, 0), new Side(signed, 0));
        warmUp(sides);
        compare("One node, one organisation", sides);
    }

    /** The clients work at a standby in both clusters, as three of four organisations do. */
    private void compareClusters(Path directory, BenchResources resources) throws Exception {
        Side plain = startCluster(directory.resolve("plain"), resources);
        Side shared = startCluster(directory.resolve("shared"), resources);
        List<Path> data = IntStream.range(0, MEMBERS)
                .mapToObj(node -> directory.resolve("shared").resolve(MultiProcessCluster.name(node)))
                .toList();
        List<Side> sides = List.of(plain, shared);

        enrol(shared.system().target(), data, 1, shared.entryNode(), shared.entryNode(), directory);
        warmUp(sides);
        compare("Four organisations; the users' own owns the service", sides);

        enrol(shared.system().target(), data, 2, shared.entryNode(), (shared.entryNode() + 1) % MEMBERS, directory);
        warmUp(List.of(shared));
        compare("Four organisations; another owns the service", sides);
    }

    private static Side startCluster(Path directory, BenchResources resources) throws Exception {
        BenchSystemLauncher launcher = new BenchSystemLauncher(
                Files.createDirectory(directory),
                resources,
                Stream.concat(ChildJvms.NODE_OPTIONS.stream(), Stream.of("-Xmx1g"))
                        .toList()); // eight nodes share one machine
        MultiProcessCluster cluster =
                resources.open(() -> MultiProcessCluster.launch(directory, MEMBERS, launcher::comparedCommand));
        BenchTarget target = new BenchTarget(directory.getFileName().toString(), cluster.sockets(), cluster.pids());
        return new Side(
                new ComparedSystem(target, cluster.dataDirectory(0), Optional.empty()),
                (cluster.awaitLeader(ShardRegistry.MAIN) + 1) % MEMBERS);
    }

    /**
     * Makes each node an organisation.
     *
     * @param users the node whose organisation has all the users
     * @param owner the node whose organisation owns the service
     */
    private static void enrol(BenchTarget system, List<Path> data, int number, int users, int owner, Path keys)
            throws IOException, InterruptedException {
        BenchRoster roster = new BenchRoster(number, data, keys);
        for (int node = 0; node < data.size(); node++) {
            String name = "member" + node;
            roster.addMember(
                    name,
                    List.of(node),
                    node == users ? List.of(name, Actor.PUBLIC, BenchModel.GROUP) : List.of(name),
                    node == owner ? List.of(MODEL.key()) : List.of());
        }
        roster.distribute();
        for (int node = 0; node < data.size(); node++) {
            int client = node;
            Timing.await(
                    "the roster",
                    BenchTarget.TIMEOUT,
                    100,
                    () -> system.send(client, "roster").equals(Integer.toString(number)));
        }
        new ComparedSystem(system, data.getFirst(), Optional.empty()).settle(); // each organisation records its time
    }

    private ComparedSystem.Block run(Side side) throws IOException, InterruptedException {
        return side.system().run(MODEL, List.of(side.entryNode()), clients, seconds, 0);
    }

    private void warmUp(List<Side> sides) throws IOException, InterruptedException {
        for (Side side : sides) {
            new JitWarmUp(maxWarmUp, out)
                    .run(side.system().target(), () -> run(side).perSecond());
        }
    }

    private void compare(String title, List<Side> sides) throws IOException, InterruptedException {
        Map<Side, List<ComparedSystem.Block>> blocks = new HashMap<>();
        for (int round = 0; round < rounds; round++) {
            for (Side side : round % 2 == 0 ? sides : sides.reversed()) {
                blocks.computeIfAbsent(side, _ -> new ArrayList<>()).add(run(side));
            }
        }
        List<List<Double>> rates = sides.stream()
                .map(side -> blocks.get(side).stream()
                        .map(ComparedSystem.Block::perSecond)
                        .toList())
                .toList();
        List<List<Double>> cpuMillis = sides.stream()
                .map(side -> blocks.get(side).stream()
                        .map(block -> 1e3 * block.cpuSeconds() / block.cases())
                        .toList())
                .toList();
        out.printf("%n%s: %d clients, %d pairs of %d s%n", title, clients, rounds, seconds);
        out.printf("%-18s %24s %24s%n", "", "cases/s", "CPU ms per case");
        for (int side = 0; side < sides.size(); side++) {
            out.printf(
                    "%-18s %24s %24s%n",
                    sides.get(side).system().name(),
                    SampleSummary.of(rates.get(side)),
                    SampleSummary.of(cpuMillis.get(side)));
        }
        out.printf(
                "%-18s %24s %24s%n",
                "ratio",
                SampleSummary.ofRatios(rates.getLast(), rates.getFirst()),
                SampleSummary.ofRatios(cpuMillis.getLast(), cpuMillis.getFirst()));
    }
}
