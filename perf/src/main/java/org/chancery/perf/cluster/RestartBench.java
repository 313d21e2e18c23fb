package org.chancery.perf.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.chancery.engine.Shards;
import org.chancery.engine.trial.PostgresServer;
import org.chancery.perf.Machine;
import org.chancery.perf.Sizes;
import org.chancery.perf.Spread;
import org.chancery.perf.faults.ClusterVictim;
import org.chancery.perf.faults.FailoverBench;
import org.chancery.perf.faults.VictimCluster;
import org.chancery.perf.faults.Victims;
import org.chancery.perf.gate.Variant;

/**
 * {@code ./chancery bench restart [p01|small [cases [rounds [directory [postgresql]]]]]}: measures restarts of three
 * nodes with 10,000 open cases, either business registrations or a model with one task and two jobs. Each round
 * restarts a standby, then kills and restarts the leader under load. A node counts as serving once it shows all cases
 * and has completed a task. Nodes run ledger, engine and job executor on H2 or PostgreSQL, without the console.
 *
 * <p>Next, a row is changed directly on a standby. Finally, on H2, the whole application replaces a standby and is
 * stopped and killed in the same way. Submitting cases takes longest, so a run reuses those already in its directory.
 */
public final class RestartBench {

    private static final String USAGE = "restart [p01|small [CASES [ROUNDS [DIR [postgresql]]]]]";
    private static final Map<String, Class<?>> PROGRAMS = Map.of("p01", LoadedNode.class, "small", ClusterVictim.class);
    private static final int CLIENTS = 8;
    private static final int AT_WORK_SECONDS = 15;
    private static final long ROUND_SECONDS = 30;
    private static final int BATCH = 1_000;

    private final VictimCluster cluster;
    private final int cases;

    /** Starts above the serial numbers of earlier runs. */
    private final AtomicLong serial = new AtomicLong(System.currentTimeMillis() * 10);

    private RestartBench(VictimCluster cluster, int cases) {
        this.cluster = cluster;
        this.cases = cases;
    }

    /** Runs the benchmark. Exits with status 2 if the arguments are invalid. */
    public static void run(String[] arguments) throws Exception {
        String model = arguments.length > 0 ? arguments[0] : "p01";
        boolean postgres = arguments.length == 5 && arguments[4].equals("postgresql");
        if (!PROGRAMS.containsKey(model) || arguments.length > 4 && !postgres) {
            System.err.println("Nothing was started. Call it so: bench " + USAGE);
            System.exit(2);
        }
        List<Integer> size =
                Sizes.of(USAGE, Stream.of(arguments).skip(1).limit(2).toArray(String[]::new), 10_000, 3);
        Path kept = arguments.length > 3 ? Path.of(arguments[3]) : Files.createTempDirectory("restart");
        Path folder = Files.createDirectories(kept.toAbsolutePath().resolve(model));
        System.out.println(Machine.told(folder));
        List<String> settings = new ArrayList<>(Victims.keepingClasses(folder.resolve("nodes.jsa")));
        settings.addAll(List.of("-Xmx1g", "-D" + Variant.JOBS + "=true", "-D" + Variant.BEGUN + "=" + begun(folder)));
        Belongings.during(belongings -> {
            VictimCluster.Program onH2 = own -> Victims.command(folder, PROGRAMS.get(model), settings, own);
            VictimCluster.Program program = postgres ? on(belongings.open(PostgresServer::new), onH2) : onH2;
            VictimCluster cluster = belongings.open(() -> VictimCluster.ready(folder, program));
            RestartBench bench = new RestartBench(cluster, size.get(0));
            bench.fill();
            bench.measure(size.get(1));
            if (model.equals("p01")) {
                bench.tamper(size.get(1));
            }
            Optional<WholeNode> whole = WholeNode.of(cluster).filter(any -> !postgres && model.equals("p01"));
            if (whole.isPresent()) {
                bench.measure(whole.get(), size.get(1));
            }
            for (int node = 0; node < VictimCluster.NODES; node++) {
                cluster.stop(node); // so that the next run need not rebuild its database
            }
        });
    }

    /** Gives each node an empty database on the server, which it fills from its data directory. */
    private static VictimCluster.Program on(PostgresServer server, VictimCluster.Program program)
            throws IOException, InterruptedException {
        VictimCluster.Program all = program;
        for (int node = 0; node < VictimCluster.NODES; node++) {
            server.createDatabase("node" + node);
            all = all.withPostgres(node, server.url("node" + node));
        }
        return all;
    }

    /** Returns the start time of the first run in this directory, so that the nodes' clock never goes back. */
    private static String begun(Path folder) throws IOException {
        Path file = folder.resolve("begun");
        if (!Files.exists(file)) {
            Files.writeString(file, Instant.now().toString());
        }
        return Files.readString(file);
    }

    private void fill() throws IOException, InterruptedException, ExecutionException {
        long begun = System.nanoTime();
        try (ExecutorService clients = Executors.newFixedThreadPool(CLIENTS)) {
            for (int open = open(cluster.awaitLeader(Shards.MAIN)); open < cases; ) {
                int leader = cluster.awaitLeader(Shards.MAIN);
                Callable<String> filing = () -> file(leader);
                for (Future<String> filed :
                        clients.invokeAll(Collections.nCopies(Math.min(BATCH, cases - open), filing))) {
                    filed.get();
                    open++;
                }
                System.out.printf(Locale.ROOT, "%d open cases after %.0f s%n", open, since(begun));
            }
        }
    }

    private void measure(int rounds) throws IOException, InterruptedException {
        double[] stopped = new double[rounds];
        double[] promoted = new double[rounds];
        double[] killed = new double[rounds];
        for (int round = 0; round < rounds; round++) {
            awaitAgreement();
            int leader = cluster.awaitLeader(Shards.MAIN);
            cluster.stop(next(leader));
            stopped[round] = start(next(leader));
            leader = cluster.awaitLeader(Shards.MAIN);
            fileMore(leader);
            promoted[round] = FailoverBench.seconds(cluster, leader, next(leader), serial.incrementAndGet());
            killed[round] = start(leader);
            System.out.printf(
                    Locale.ROOT,
                    "round %d: start after a stop %.1f s, promotion %.1f s, start after a kill %.1f s%n",
                    round + 1,
                    stopped[round],
                    promoted[round],
                    killed[round]);
        }
        awaitAgreement();
        System.out.printf(
                "%d open cases, nodes without console; seconds, medians with their range%n"
                        + "from a process's start to serving, after a stop: %s, after kill -9: %s; the aim is 30%n"
                        + "from a leader's kill to the next acknowledged completion: %s; the aims are 2, and 5 at worst%n",
                open(0), Spread.of(stopped), Spread.of(killed), Spread.of(promoted));
    }

    /** Tampers at increasing offsets in the scan cycle. Detection is slowest just after the row's table was scanned. */
    private void tamper(int rounds) throws IOException, InterruptedException {
        int node = next(cluster.awaitLeader(Shards.MAIN));
        double[] named = new double[rounds];
        for (int round = 0; round < rounds; round++) {
            TimeUnit.SECONDS.sleep(ROUND_SECONDS * round / rounds);
            named[round] = untilDiffering(node, 1, "1");
            untilDiffering(node, -1, "0");
        }
        System.out.printf("from changing a row by hand to the alarm: %s; the aim is 60%n", Spread.of(named));
    }

    private double untilDiffering(int node, int change, String rows) throws IOException, InterruptedException {
        cluster.insist(node, "tamper " + change);
        long begun = System.nanoTime();
        while (!cluster.insist(node, "differing").equals(rows)) {
            if (System.nanoTime() - begun > Side.PATIENCE.toNanos()) {
                throw new IOException(VictimCluster.name(node) + " does not say that " + rows + " rows differ");
            }
            TimeUnit.MILLISECONDS.sleep(250);
        }
        return since(begun);
    }

    private void measure(WholeNode whole, int rounds) throws IOException, InterruptedException {
        int node = next(cluster.awaitLeader(Shards.MAIN));
        double[] stopped = new double[rounds];
        double[] killed = new double[rounds];
        cluster.stop(node);
        System.out.printf(
                Locale.ROOT,
                "the whole application, with classes that the JVM has not kept yet: %.1f s%n",
                whole.first(node));
        for (int round = 0; round < rounds; round++) {
            cluster.stop(node);
            stopped[round] = whole.start(node);
            cluster.kill(node);
            killed[round] = whole.start(node);
        }
        System.out.printf(
                "the whole application from its start to being ready, after a stop: %s, after kill -9: %s; the aim is 30%n",
                Spread.of(stopped), Spread.of(killed));
    }

    /** Generates load, because a node killed under load has more to recover than an idle one. */
    private void fileMore(int leader) throws IOException, InterruptedException {
        for (long begun = System.nanoTime(); since(begun) < AT_WORK_SECONDS; ) {
            file(leader);
        }
    }

    /** @return the seconds until the node is serving */
    private double start(int node) throws IOException, InterruptedException {
        String number = file(next(node)); // a change that the node must catch up on
        long begun = System.nanoTime();
        cluster.start(node);
        cluster.awaitReady(node);
        cluster.order(node, "finish " + cluster.insist(node, "task " + number));
        if (open(node) < cases) {
            throw new IOException(VictimCluster.name(node) + " shows " + open(node) + " open cases of " + cases);
        }
        return since(begun);
    }

    private void awaitAgreement() throws IOException, InterruptedException {
        Optional<String> disagreement = cluster.disagreement();
        if (disagreement.isPresent()) {
            throw new IOException(disagreement.get());
        }
    }

    private String file(int node) throws IOException, InterruptedException {
        return cluster.insist(node, "apply " + serial.incrementAndGet());
    }

    private int open(int node) throws IOException, InterruptedException {
        return Integer.parseInt(cluster.insist(node, "open"));
    }

    private static int next(int node) {
        return (node + 1) % VictimCluster.NODES;
    }

    private static double since(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }
}
