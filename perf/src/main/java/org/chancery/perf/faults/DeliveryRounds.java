package org.chancery.perf.faults;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.chancery.engine.gate.GateSteps.Step;

/**
 * Sends a cross-shard message for each crash point, on three processes with two shards. The two surviving nodes must
 * finish the delivery before the third is restarted.
 */
final class DeliveryRounds {

    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final List<Integer> ALL_NODES =
            IntStream.range(0, VictimCluster.NODES).boxed().toList();

    /**
     * The attempts per crash point. A leader deposed while proposing never learns that its record was committed, so no
     * node reaches that step. That message is still verified, and another is sent.
     */
    private static final int MESSAGES = 5;

    private final Path folder;
    private final VictimCluster cluster;
    private final PrintStream out;

    /** The sender's and recipient's case numbers of each delivery, separated by a space. */
    private final List<String> deliveries = new ArrayList<>();

    private final List<String> faults = new ArrayList<>();

    private DeliveryRounds(Path folder, VictimCluster cluster, PrintStream out) {
        this.folder = folder;
        this.cluster = cluster;
        this.out = out;
    }

    /**
     * Runs all crash points and returns the violations.
     *
     * @throws IOException if a message never arrives, or the number of crashed nodes is not exactly one
     */
    static List<String> run(Path folder, List<DeliveryDeath> deaths, PrintStream out)
            throws IOException, InterruptedException {
        try (VictimCluster cluster =
                VictimCluster.ready(folder, arguments -> Victims.command(folder, DeliveryVictim.class, arguments))) {
            cluster.addShard(Reckoning.EAST, Reckoning.EAST);
            DeliveryRounds rounds = new DeliveryRounds(folder, cluster, out);
            for (DeliveryDeath death : deaths) {
                rounds.round(death);
            }
            return rounds.reckon();
        }
    }

    private void round(DeliveryDeath death) throws IOException, InterruptedException {
        death.order(folder);
        for (int sent = 0; sent < MESSAGES && dead().isEmpty(); sent++) {
            deliver();
        }
        List<Integer> dead = dead();
        if (dead.size() != 1 || cluster.exitStatus(dead.getFirst()).orElseThrow() != FaultVictim.KILLED) {
            throw new IOException("one node was to halt at " + death + ", but they ended with "
                    + ALL_NODES.stream().map(cluster::exitStatus).toList() + "; see their output in " + folder);
        }
        int victim = dead.getFirst();
        inquest(death, victim);
        cluster.start(victim);
        cluster.awaitReady(victim);
        told(List.of(victim), "over " + deliveries.getLast());
    }

    /**
     * Sends a message and waits until every node has applied it or crashed, so none can still reach the crash point.
     */
    private void deliver() throws IOException, InterruptedException {
        String recipient = told(ALL_NODES, "apply listen message-" + deliveries.size());
        String sender = told(ALL_NODES, "apply tell " + recipient);
        deliveries.add(sender + " " + recipient);
        told(ALL_NODES, "complete " + told(ALL_NODES, "task " + sender));
        for (int node : ALL_NODES) {
            toldUnlessDead(List.of(node), "over " + deliveries.getLast());
        }
    }

    /** Verifies the crash point: the ledger has the crashed node's record if and only if a quorum had committed it. */
    private void inquest(DeliveryDeath death, int victim) throws IOException, InterruptedException {
        String recorded = told(ALL_NODES, "record " + deliveries.getLast() + " " + death.transition());
        boolean stands = recorded.equals(death.lastRecord(folder));
        String finding = death + ": " + VictimCluster.name(victim) + " died; the ledger has "
                + (stands ? "the record that it held" : "another record in place of the one that it held");
        out.println(finding);
        if (stands != (death.step() == Step.AFTER_QUORUM)) {
            faults.add(finding);
        }
    }

    /** Verifies all deliveries at the end, to also catch a message that a later leader delivered again. */
    private List<String> reckon() throws IOException, InterruptedException {
        for (int node : ALL_NODES) {
            expectOk(node, "audit");
            for (String delivery : deliveries) {
                expectOk(node, "reckon " + delivery);
            }
        }
        cluster.disagreement().ifPresent(faults::add);
        faults.forEach(out::println);
        if (faults.isEmpty()) {
            out.println("messages: " + deliveries.size() + "; on every node each took effect once and its records are"
                    + " linked; audits are clean, state hashes agree");
        }
        return faults;
    }

    private void expectOk(int node, String question) throws IOException, InterruptedException {
        String answer = told(List.of(node), question);
        if (!answer.equals(DeliveryVictim.OK)) {
            faults.add(VictimCluster.name(node) + ", " + question + ": " + answer);
        }
    }

    private List<Integer> dead() {
        return ALL_NODES.stream()
                .filter(node -> cluster.exitStatus(node).isPresent())
                .toList();
    }

    private String told(List<Integer> nodes, String question) throws IOException, InterruptedException {
        return toldUnlessDead(nodes, question)
                .orElseThrow(() -> new IOException("nobody lives to answer " + question + "; see " + folder));
    }

    /** Queries the nodes in turn until one returns a result; empty if all are dead. */
    private Optional<String> toldUnlessDead(List<Integer> nodes, String question)
            throws IOException, InterruptedException {
        long end = System.nanoTime() + PATIENCE.toNanos();
        for (int turn = 0; !dead().containsAll(nodes); turn++) {
            Answer answer = ask(nodes.get(turn % nodes.size()), question);
            if (answer.kind() == Answer.Kind.TOLD && !answer.text().isEmpty()) {
                return Optional.of(answer.text());
            }
            if (System.nanoTime() > end) {
                throw new IOException(question + " is still answered with '" + answer + "'; see " + folder);
            }
            TimeUnit.MILLISECONDS.sleep(100);
        }
        return Optional.empty();
    }

    private Answer ask(int node, String question) {
        try {
            return cluster.ask(node, question, PATIENCE);
        } catch (IOException silent) {
            return new Answer(Answer.Kind.UNKNOWN, silent.toString());
        }
    }
}
