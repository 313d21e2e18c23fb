package org.chancery.perf.faults;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.chancery.engine.gate.CommitFailpoints.Step;

/**
 * Sends a cross-shard message for each crash point, on three processes with two shards. The two surviving nodes must
 * finish the delivery before the third is restarted.
 */
public final class DeliveryCrashRunner {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final List<Integer> ALL_NODES =
            IntStream.range(0, MultiProcessCluster.NODES).boxed().toList();

    /**
     * The attempts per crash point. A leader deposed while proposing never learns that its record was committed, so no
     * node reaches that step. That message is still verified, and another is sent.
     */
    private static final int MAX_MESSAGES = 5;

    private final Path directory;
    private final MultiProcessCluster cluster;
    private final PrintStream out;

    /** The sender's and recipient's case numbers of each delivery, separated by a space. */
    private final List<String> deliveries = new ArrayList<>();

    private final List<String> violations = new ArrayList<>();

    private DeliveryCrashRunner(Path directory, MultiProcessCluster cluster, PrintStream out) {
        this.directory = directory;
        this.cluster = cluster;
        this.out = out;
    }

    /**
     * Runs all crash points and returns the violations.
     *
     * @throws IOException if a message never arrives, or the number of crashed nodes is not exactly one
     */
    public static List<String> run(Path directory, List<DeliveryCrashPoint> crashPoints, PrintStream out)
            throws IOException, InterruptedException {
        try (MultiProcessCluster cluster = MultiProcessCluster.launch(
                directory, arguments -> ChildJvms.command(DeliveryTestNode.class, arguments))) {
            cluster.addShard(ConsistencyChecker.EAST, ConsistencyChecker.EAST);
            DeliveryCrashRunner runner = new DeliveryCrashRunner(directory, cluster, out);
            for (DeliveryCrashPoint crashPoint : crashPoints) {
                runner.runRound(crashPoint);
            }
            return runner.verifyAll();
        }
    }

    private void runRound(DeliveryCrashPoint crashPoint) throws IOException, InterruptedException {
        crashPoint.arm(directory);
        for (int sent = 0; sent < MAX_MESSAGES && deadNodes().isEmpty(); sent++) {
            deliver();
        }
        List<Integer> dead = deadNodes();
        if (dead.size() != 1 || cluster.exitStatus(dead.getFirst()).orElseThrow() != CrashTestNode.EXIT_KILLED) {
            throw new IOException("expected one node to halt at " + crashPoint + ", but they ended with "
                    + ALL_NODES.stream().map(cluster::exitStatus).toList() + "; see their output in " + directory);
        }
        int crashed = dead.getFirst();
        verifyCrashPoint(crashPoint, crashed);
        cluster.start(crashed);
        cluster.awaitReady(crashed);
        query(List.of(crashed), "is-complete " + deliveries.getLast());
    }

    /**
     * Sends a message and waits until every node has applied it or crashed, so none can still reach the crash point.
     */
    private void deliver() throws IOException, InterruptedException {
        String recipient = query(ALL_NODES, "apply listen message-" + deliveries.size());
        String sender = query(ALL_NODES, "apply send " + recipient);
        deliveries.add(sender + " " + recipient);
        query(ALL_NODES, "complete " + query(ALL_NODES, "task " + sender));
        for (int node : ALL_NODES) {
            queryLiveNodes(List.of(node), "is-complete " + deliveries.getLast());
        }
    }

    /** Verifies the crash point: the ledger has the crashed node's record if and only if a quorum had committed it. */
    private void verifyCrashPoint(DeliveryCrashPoint crashPoint, int crashed) throws IOException, InterruptedException {
        String recorded = query(ALL_NODES, "record " + deliveries.getLast() + " " + crashPoint.transition());
        boolean committed = recorded.equals(crashPoint.lastRecord(directory));
        String finding = crashPoint + ": " + MultiProcessCluster.name(crashed) + " died; the ledger has "
                + (committed ? "the record it was committing" : "a different record");
        out.println(finding);
        if (committed != (crashPoint.step() == Step.AFTER_QUORUM)) {
            violations.add(finding);
        }
    }

    /** Verifies all deliveries at the end, to also catch a message that a later leader delivered again. */
    private List<String> verifyAll() throws IOException, InterruptedException {
        for (int node : ALL_NODES) {
            expectOk(node, "audit");
            for (String delivery : deliveries) {
                expectOk(node, "verify " + delivery);
            }
        }
        cluster.findDivergence().ifPresent(violations::add);
        violations.forEach(out::println);
        if (violations.isEmpty()) {
            out.println("messages: " + deliveries.size() + "; on every node each took effect once and its records are"
                    + " linked; audits are clean, state hashes agree");
        }
        return violations;
    }

    private void expectOk(int node, String request) throws IOException, InterruptedException {
        String response = query(List.of(node), request);
        if (!response.equals(DeliveryTestNode.OK)) {
            violations.add(MultiProcessCluster.name(node) + ", " + request + ": " + response);
        }
    }

    private List<Integer> deadNodes() {
        return ALL_NODES.stream()
                .filter(node -> cluster.exitStatus(node).isPresent())
                .toList();
    }

    private String query(List<Integer> nodes, String request) throws IOException, InterruptedException {
        return queryLiveNodes(nodes, request)
                .orElseThrow(() -> new IOException("no node is alive to answer " + request + "; see " + directory));
    }

    /** Queries the nodes in turn until one returns a result; empty if all are dead. */
    private Optional<String> queryLiveNodes(List<Integer> nodes, String request)
            throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        for (int attempt = 0; !deadNodes().containsAll(nodes); attempt++) {
            NodeResponse response = send(nodes.get(attempt % nodes.size()), request);
            if (response.isSuccess() && !response.text().isEmpty()) {
                return Optional.of(response.text());
            }
            if (System.nanoTime() > deadline) {
                throw new IOException(request + " still returns '" + response + "'; see " + directory);
            }
            Thread.sleep(100);
        }
        return Optional.empty();
    }

    private NodeResponse send(int node, String request) {
        try {
            return cluster.send(node, request, TIMEOUT);
        } catch (IOException e) {
            return new NodeResponse(NodeResponse.Kind.UNKNOWN, e.toString());
        }
    }
}
