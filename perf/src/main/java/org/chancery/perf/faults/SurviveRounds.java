package org.chancery.perf.faults;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.chancery.engine.trial.PostgresServer;
import org.chancery.perf.hosts.TestHosts;
import org.chancery.testkit.Tool;

/**
 * Runs seeded rounds that inject a fault into one of three nodes, while clients use all nodes and two shards. The other
 * two nodes must keep working. At the end, every acknowledged change exists once, every job has run once, every history
 * is linearizable, and all nodes agree.
 */
public final class SurviveRounds {

    private static final int PEOPLE = 6;
    private static final int THINKING_MILLIS = 400;
    private static final int MOST_MILLIS = 8_000;
    private static final int SHORT_MILLIS = 3_000;

    /** Longer than any election. */
    private static final int LEAST_MILLIS = 2_000;

    private static final Duration STANDSTILL = Duration.ofMinutes(1);

    /** The node that uses PostgreSQL, if available; the others use H2. */
    private static final int ON_POSTGRES = 0;

    private final Path folder;
    private final long seed;
    private final Random random;
    private final PrintStream out;
    private final List<String> wrong = new ArrayList<>();

    /** @param folder the directory for the nodes' data and output; its path must be short */
    public SurviveRounds(Path folder, long seed, PrintStream out) {
        this.folder = folder;
        this.seed = seed;
        this.random = new Random(seed);
        this.out = out;
        tell("survival of a cluster, seed %d", seed);
    }

    /** Logs with a timestamp, for correlation with the nodes' output. */
    private void tell(String what, Object... details) {
        out.printf(Locale.ROOT, "%tT ", ZonedDateTime.now());
        out.printf(Locale.ROOT, what + "%n", details);
    }

    /**
     * @param atLeast how long to keep cycling through all faults; zero for one short fault per category, including both
     *     kill and stop
     * @return the violations; empty if there are none
     */
    public List<String> run(Duration atLeast) throws IOException, InterruptedException {
        Optional<String> lack = TestHosts.lack();
        List<Fault> leftOut = Fault.leftOut(lack.isEmpty());
        if (!leftOut.isEmpty()) {
            tell(
                    "left out: %s, since %s",
                    leftOut, lack.orElse("this machine has no blkio controller of control groups, version 1"));
        }
        if (lack.isPresent()) {
            tell("left out: a node on PostgreSQL, for the same reason");
            return run(atLeast, Optional.empty(), VictimCluster.victims(folder));
        }
        try (TestHosts hosts = new TestHosts(VictimCluster.NODES, folder)) {
            return runOn(hosts, atLeast);
        }
    }

    /** Runs PostgreSQL on its node's host, so that the node can reach it even when partitioned. */
    private List<String> runOn(TestHosts hosts, Duration atLeast) throws IOException, InterruptedException {
        VictimCluster.Program victims = VictimCluster.victims(folder);
        if (!Tool.POSTGRESQL.isAvailable()) {
            tell("left out: a node on PostgreSQL, since its server is not installed");
            return run(atLeast, Optional.of(hosts), victims);
        }
        try (PostgresServer server = PostgresServer.within(hosts.network().on(ON_POSTGRES))) {
            tell("%s keeps its rows in PostgreSQL", VictimCluster.name(ON_POSTGRES));
            return run(atLeast, Optional.of(hosts), victims.withPostgres(ON_POSTGRES, server.url("postgres")));
        }
    }

    private List<String> run(Duration atLeast, Optional<TestHosts> hosts, VictimCluster.Program program)
            throws IOException, InterruptedException {
        return whilePeopleWork(hosts, program, new Requests(1), (cluster, people) -> {
            long end = System.nanoTime() + atLeast.toNanos();
            int rounds = 0;
            do {
                List<Fault> faults = Fault.possible(hosts.isPresent(), random);
                for (Fault fault : atLeast.isZero() ? Fault.oneOfEach(faults) : faults) {
                    if (wrong.isEmpty()) {
                        play(rounds++, fault, atLeast.isZero() ? SHORT_MILLIS : MOST_MILLIS, cluster, people);
                    }
                }
            } while (wrong.isEmpty() && people.failure().isEmpty() && System.nanoTime() < end);
        });
    }

    /**
     * Restarts the nodes one at a time, as for an upgrade. A failed request is retried once on the next node, and must
     * then succeed.
     *
     * @param times how often each node is restarted
     * @return the violations; empty if there are none
     */
    public List<String> roll(int times) throws IOException, InterruptedException {
        Requests requests = new Requests(2);
        return whilePeopleWork(Optional.empty(), VictimCluster.victims(folder), requests, (cluster, people) -> {
            for (int round = 0; round < times * VictimCluster.NODES && wrong.isEmpty(); round++) {
                restart(round % VictimCluster.NODES, cluster, people);
            }
            people.close();
            tell("%s", requests);
            if (requests.failed() > 0) {
                wrong.add(requests.failed() + " requests failed although they were repeated");
            }
        });
    }

    private void restart(int node, VictimCluster cluster, ClusterPeople people)
            throws IOException, InterruptedException {
        String what = VictimCluster.name(node) + ", which led " + cluster.ledBy(node) + ",";
        long begun = System.nanoTime();
        cluster.stop(node);
        long stopped = System.nanoTime();
        cluster.start(node);
        cluster.awaitReady(node);
        tell(
                "%s stopped in %.1f s, back after %.1f s",
                what, (stopped - begun) / 1e9, (System.nanoTime() - stopped) / 1e9);
        awaitEachShard(cluster, people, people.doneByShard(), "after " + what + " was restarted");
    }

    /** The sequence of faults to apply to the nodes. */
    @FunctionalInterface
    private interface Course {
        void take(VictimCluster cluster, ClusterPeople people) throws IOException, InterruptedException;
    }

    private List<String> whilePeopleWork(
            Optional<TestHosts> hosts, VictimCluster.Program program, Requests requests, Course course)
            throws IOException, InterruptedException {
        Notebook notebook = new Notebook(folder.resolve("notebook"));
        try (VictimCluster cluster = VictimCluster.ready(folder, hosts, program);
                ClusterPeople people = new ClusterPeople(cluster, PEOPLE, THINKING_MILLIS, seed, requests, notebook)) {
            tell("people work");
            cluster.addShard(Reckoning.EAST, Reckoning.EAST);
            awaitEachShard(cluster, people, Map.of(), "the beginning");
            tell("a second shard was added, and they work in both");
            course.take(cluster, people);
            people.close();
            tell("nobody works any more; the nodes are asked what they hold");
            wrong.addAll(new Aftermath(cluster, people, folder.resolve("notebook")).faults());
            tell(
                    "%d cases, completions acknowledged: %s, not answered: %s; %d faults",
                    people.cases().size(), people.doneByShard(), people.refusals(), wrong.size());
        }
        wrong.forEach(out::println);
        return wrong;
    }

    private void play(int round, Fault fault, int most, VictimCluster cluster, ClusterPeople people)
            throws IOException, InterruptedException {
        boolean atLeader = random.nextBoolean();
        int other = 1 + random.nextInt(VictimCluster.NODES - 1);
        int millis = LEAST_MILLIS + random.nextInt(most - LEAST_MILLIS);
        Random measure = new Random(random.nextLong());
        int leader = cluster.awaitLeader(
                cluster.shards().get(round % cluster.shards().size()));
        int node = atLeader ? leader : (leader + other) % VictimCluster.NODES;
        String what = "round " + round + ": " + VictimCluster.name(node) + ", which led " + cluster.ledBy(node) + ", "
                + fault;
        int before = people.done();
        Map<String, Integer> beforeByShard = people.doneByShard();
        long struck = System.nanoTime();
        fault.strike(cluster, node, measure);
        TimeUnit.MILLISECONDS.sleep(millis);
        awaitEachShard(cluster, people, beforeByShard, what);
        fault.end(cluster, node);
        long ended = System.nanoTime();
        int meanwhile = people.done();
        await(people, () -> people.done() > meanwhile, "after " + what);
        cluster.awaitReady(node);
        tell(
                "%s for %.1f s, back after %.1f s, %d completions",
                what, (ended - struck) / 1e9, (System.nanoTime() - ended) / 1e9, people.done() - before);
    }

    /** Waits for a completion in every shard, which must happen however long one of the three nodes is down. */
    private void awaitEachShard(
            VictimCluster cluster, ClusterPeople people, Map<String, Integer> before, String meanwhile)
            throws InterruptedException {
        for (String shard : cluster.shards()) {
            await(
                    people,
                    () -> people.doneByShard().getOrDefault(shard, 0) > before.getOrDefault(shard, 0),
                    "in " + shard + ", " + meanwhile);
        }
    }

    private void await(ClusterPeople people, BooleanSupplier done, String meanwhile) throws InterruptedException {
        long end = System.nanoTime() + STANDSTILL.toNanos();
        while (!done.getAsBoolean() && people.failure().isEmpty()) {
            if (System.nanoTime() > end) {
                wrong.add("nobody could complete anything for " + STANDSTILL.toSeconds() + " s, " + meanwhile);
                return;
            }
            TimeUnit.MILLISECONDS.sleep(10);
        }
    }
}
