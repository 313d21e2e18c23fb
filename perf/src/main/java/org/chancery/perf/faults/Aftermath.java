package org.chancery.perf.faults;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Checks the invariants after all faults have been healed and the clients have stopped. */
final class Aftermath {

    private static final Duration RECKONING = Duration.ofMinutes(20);

    /** Much shorter than the five minutes after which a job lock expires. */
    private static final Duration DUE_JOBS = Duration.ofMinutes(1);

    private final VictimCluster cluster;
    private final ClusterPeople people;
    private final Path notebook;
    private final List<String> faults = new ArrayList<>();

    Aftermath(VictimCluster cluster, ClusterPeople people, Path notebook) {
        this.cluster = cluster;
        this.people = people;
        this.notebook = notebook;
    }

    /** Returns all violations; empty if there are none. */
    List<String> faults() throws IOException, InterruptedException {
        if (!people.failure().isEmpty()) {
            faults.add(people.failure());
        }
        people.cases().forEach(filed -> filed.fault().ifPresent(faults::add));
        cluster.awaitAllReady();
        awaitDueJobs();
        cluster.setClocksAhead(Fault.MOST_WRONG); // makes timers due that were set by a clock this far ahead
        for (int node = 0; node < VictimCluster.NODES; node++) {
            reckon(node);
        }
        cluster.disagreement().ifPresent(faults::add);
        return faults;
    }

    /** Waits for due jobs before the clocks advance, which would expire a leaked lock and hide it. */
    private void awaitDueJobs() throws IOException, InterruptedException {
        long end = System.nanoTime() + DUE_JOBS.toNanos();
        while (!cluster.insist(0, "due").equals("0")) {
            if (System.nanoTime() > end) {
                faults.add("jobs that are due were not run for " + DUE_JOBS.toSeconds() + " s");
                return;
            }
            TimeUnit.MILLISECONDS.sleep(100);
        }
    }

    /** Checks a node's databases against its ledgers, and both against the responses that clients received. */
    private void reckon(int node) throws IOException {
        Answer answer = cluster.ask(node, (node == 0 ? "reckon " : "reckon-again ") + notebook, RECKONING);
        if (answer.kind() != Answer.Kind.TOLD || !answer.text().isBlank()) {
            faults.add(VictimCluster.name(node) + ": " + answer.text());
        }
    }
}
