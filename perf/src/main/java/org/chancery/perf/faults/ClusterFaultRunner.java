package org.chancery.perf.faults;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.fixtures.PostgresServer;
import org.chancery.perf.Timing;
import org.chancery.perf.hosts.VirtualHosts;
import org.chancery.testkit.Tool;

/**
 * Runs seeded rounds that inject a fault into one of three nodes, while clients use all nodes and two shards. The other
 * two nodes must keep working. At the end, every acknowledged change exists once, every job has run once, every history
 * is linearizable, no node has rejected a record, and all nodes agree.
 */
public final class ClusterFaultRunner {

    private static final int CLIENTS = 6;
    private static final int THINK_MILLIS = 400;
    private static final int MAX_FAULT_MILLIS = 8_000;
    private static final int SHORT_FAULT_MILLIS = 3_000;

    /** Longer than any election. */
    private static final int MIN_FAULT_MILLIS = 2_000;

    private static final Duration STALL_TIMEOUT = Duration.ofMinutes(1);

    /** The node that uses PostgreSQL, if available; the others use H2. */
    private static final int POSTGRES_NODE = 0;

    private final Path directory;
    private final long seed;
    private final Random random;
    private final PrintStream out;
    private final List<String> violations = new ArrayList<>();

    /** @param directory the directory for the nodes' data and output; its path must be short */
    public ClusterFaultRunner(Path directory, long seed, PrintStream out) {
        this.directory = directory;
        this.seed = seed;
        this.random = new Random(seed);
        this.out = out;
        log("cluster fault injection, seed %d", seed);
    }

    /** Logs with a timestamp, for correlation with the nodes' output. */
    private void log(String message, Object... details) {
        out.printf("%tT ", ZonedDateTime.now());
        out.printf(message + "%n", details);
    }

    /**
     * @param minDuration how long to keep cycling through all faults; zero for one short fault per category, including
     *     both kill and stop
     * @return the violations; empty if there are none
     */
    public List<String> run(Duration minDuration) throws IOException, InterruptedException {
        Optional<String> missing = VirtualHosts.findMissingPrerequisite();
        List<NodeFault> unsupported = NodeFault.unsupported(missing.isEmpty());
        if (!unsupported.isEmpty()) {
            log(
                    "skipped: %s, since %s",
                    unsupported, missing.orElse("this machine has no blkio controller of control groups, version 1"));
        }
        if (missing.isPresent()) {
            log("skipped: a node on PostgreSQL, for the same reason");
            return run(minDuration, Optional.empty(), MultiProcessCluster.faultTestNodes());
        }
        try (VirtualHosts hosts = new VirtualHosts(MultiProcessCluster.NODES, directory)) {
            return runOn(hosts, minDuration);
        }
    }

    /** Runs PostgreSQL on its node's host, so that the node can reach it even when partitioned. */
    private List<String> runOn(VirtualHosts hosts, Duration minDuration) throws IOException, InterruptedException {
        MultiProcessCluster.Program nodeProgram = MultiProcessCluster.faultTestNodes();
        if (!Tool.POSTGRESQL.isAvailable()) {
            log("skipped: a node on PostgreSQL, since its server is not installed");
            return run(minDuration, Optional.of(hosts), nodeProgram);
        }
        try (PostgresServer server = PostgresServer.inNamespace(hosts.network().commandPrefix(POSTGRES_NODE))) {
            log("%s uses PostgreSQL", MultiProcessCluster.name(POSTGRES_NODE));
            return run(
                    minDuration, Optional.of(hosts), nodeProgram.withPostgres(POSTGRES_NODE, server.url("postgres")));
        }
    }

    private List<String> run(Duration minDuration, Optional<VirtualHosts> hosts, MultiProcessCluster.Program program)
            throws IOException, InterruptedException {
        return runUnderLoad(hosts, program, new RequestTracker(1), (cluster, clients) -> {
            long deadline = System.nanoTime() + minDuration.toNanos();
            int rounds = 0;
            do {
                List<NodeFault> faults = NodeFault.supported(hosts.isPresent(), random);
                for (NodeFault fault : minDuration.isZero() ? NodeFault.onePerCategory(faults) : faults) {
                    if (violations.isEmpty()) {
                        runRound(
                                rounds++,
                                fault,
                                minDuration.isZero() ? SHORT_FAULT_MILLIS : MAX_FAULT_MILLIS,
                                cluster,
                                clients);
                    }
                }
            } while (violations.isEmpty() && clients.failure().isEmpty() && System.nanoTime() < deadline);
        });
    }

    /**
     * Restarts the nodes one at a time, as for an upgrade. A failed request is retried once on the next node, and must
     * then succeed.
     *
     * @param times how often each node is restarted
     * @return the violations; empty if there are none
     */
    public List<String> rollingRestart(int times) throws IOException, InterruptedException {
        RequestTracker requests = new RequestTracker(2);
        return runUnderLoad(Optional.empty(), MultiProcessCluster.faultTestNodes(), requests, (cluster, clients) -> {
            for (int round = 0; round < times * MultiProcessCluster.NODES && violations.isEmpty(); round++) {
                restart(round % MultiProcessCluster.NODES, cluster, clients);
            }
            clients.close();
            log("%s", requests);
            if (requests.failed() > 0) {
                violations.add(requests.failed() + " requests failed despite a retry");
            }
        });
    }

    private void restart(int node, MultiProcessCluster cluster, FaultTestWorkload clients)
            throws IOException, InterruptedException {
        String message = MultiProcessCluster.name(node) + ", which led " + cluster.shardsLedBy(node) + ",";
        long start = System.nanoTime();
        cluster.stop(node);
        long stopped = System.nanoTime();
        cluster.start(node);
        cluster.awaitReady(node);
        log("%s stopped in %.1f s, back after %.1f s", message, (stopped - start) / 1e9, Timing.secondsSince(stopped));
        awaitProgressInEachShard(cluster, clients, clients.completionsByShard(), "after " + message + " was restarted");
    }

    /** The sequence of faults to apply to the nodes. */
    @FunctionalInterface
    private interface FaultScript {
        void run(MultiProcessCluster cluster, FaultTestWorkload clients) throws IOException, InterruptedException;
    }

    private List<String> runUnderLoad(
            Optional<VirtualHosts> hosts,
            MultiProcessCluster.Program program,
            RequestTracker requests,
            FaultScript script)
            throws IOException, InterruptedException {
        ClientCallLog callLog = new ClientCallLog(directory.resolve("call-log"));
        try (MultiProcessCluster cluster = MultiProcessCluster.launch(directory, hosts, program);
                FaultTestWorkload clients =
                        new FaultTestWorkload(cluster, CLIENTS, THINK_MILLIS, seed, requests, callLog)) {
            log("clients started");
            enrol(cluster);
            cluster.addShard(ConsistencyChecker.EAST, ConsistencyChecker.EAST);
            awaitProgressInEachShard(cluster, clients, Map.of(), "at the start");
            log("second shard added; clients use both");
            script.run(cluster, clients);
            clients.close();
            log("clients stopped; verifying the nodes");
            violations.addAll(new PostRunVerifier(cluster, clients, directory.resolve("call-log")).verify());
            log(
                    "%d cases, completions acknowledged: %s, failed attempts: %s; %d violations",
                    clients.cases().size(), clients.completionsByShard(), clients.errorCounts(), violations.size());
        }
        violations.forEach(out::println);
        return violations;
    }

    /** One organisation has all nodes, because shards and a failover between engines need that. */
    private void enrol(MultiProcessCluster cluster) throws IOException, InterruptedException {
        List<Integer> nodes =
                IntStream.range(0, MultiProcessCluster.NODES).boxed().toList();
        new BenchRoster(1, nodes.stream().map(cluster::dataDirectory).toList(), directory)
                .addMember("office", nodes, List.of(Actor.PUBLIC, "amr", "operations"), List.of())
                .distribute();
        Timing.await(
                "the roster",
                STALL_TIMEOUT,
                100,
                () -> cluster.sendWithRetry(0, "roster").equals("1"));
        log("roster recorded; the nodes sign and validate records");
    }

    private void runRound(
            int round, NodeFault fault, int maxMillis, MultiProcessCluster cluster, FaultTestWorkload clients)
            throws IOException, InterruptedException {
        boolean atLeader = random.nextBoolean();
        int other = 1 + random.nextInt(MultiProcessCluster.NODES - 1);
        int millis = MIN_FAULT_MILLIS + random.nextInt(maxMillis - MIN_FAULT_MILLIS);
        Random severity = new Random(random.nextLong());
        int leader = cluster.awaitLeader(
                cluster.shards().get(round % cluster.shards().size()));
        int node = atLeader ? leader : (leader + other) % MultiProcessCluster.NODES;
        String message = "round " + round + ": " + MultiProcessCluster.name(node) + ", which led "
                + cluster.shardsLedBy(node) + ", " + fault;
        int before = clients.completions();
        Map<String, Integer> beforeByShard = clients.completionsByShard();
        long injectedAt = System.nanoTime();
        fault.inject(cluster, node, severity);
        Thread.sleep(millis);
        awaitProgressInEachShard(cluster, clients, beforeByShard, message);
        fault.heal(cluster, node);
        long healedAt = System.nanoTime();
        int meanwhile = clients.completions();
        await(clients, () -> clients.completions() > meanwhile, "after " + message);
        cluster.awaitReady(node);
        log(
                "%s for %.1f s, back after %.1f s, %d completions",
                message, (healedAt - injectedAt) / 1e9, Timing.secondsSince(healedAt), clients.completions() - before);
    }

    /** Waits for a completion in every shard, which must happen however long one of the three nodes is down. */
    private void awaitProgressInEachShard(
            MultiProcessCluster cluster, FaultTestWorkload clients, Map<String, Integer> before, String meanwhile)
            throws IOException, InterruptedException {
        for (String shard : cluster.shards()) {
            await(
                    clients,
                    () -> clients.completionsByShard().getOrDefault(shard, 0) > before.getOrDefault(shard, 0),
                    "in " + shard + ", " + meanwhile);
        }
    }

    private void await(FaultTestWorkload clients, BooleanSupplier done, String meanwhile)
            throws IOException, InterruptedException {
        Timing.Condition over = () -> done.getAsBoolean() || !clients.failure().isEmpty();
        if (!Timing.poll(STALL_TIMEOUT, 10, over)) {
            violations.add("no task was completed for " + STALL_TIMEOUT.toSeconds() + " s, " + meanwhile);
        }
    }
}
