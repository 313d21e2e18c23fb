package org.chancery.perf.faults;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.chancery.perf.ChildProcesses;
import org.chancery.perf.Timing;

/** Checks the invariants after all faults have been healed and the clients have stopped. */
final class PostRunVerifier {

    private static final Duration CHECK_TIMEOUT = Duration.ofMinutes(20);

    /** Much shorter than the five minutes after which a job lock expires. */
    private static final Duration DUE_JOBS_TIMEOUT = Duration.ofMinutes(1);

    private final MultiProcessCluster cluster;
    private final FaultTestWorkload clients;
    private final Path callLog;
    private final List<String> violations = new ArrayList<>();

    PostRunVerifier(MultiProcessCluster cluster, FaultTestWorkload clients, Path callLog) {
        this.cluster = cluster;
        this.clients = clients;
        this.callLog = callLog;
    }

    /** Returns all violations; empty if there are none. */
    List<String> verify() throws IOException, InterruptedException {
        if (!clients.failure().isEmpty()) {
            violations.add(clients.failure());
        }
        clients.cases().forEach(sharedCase -> sharedCase.checkLinearizable().ifPresent(violations::add));
        cluster.awaitAllReady();
        awaitDueJobs();
        cluster.setClocksAhead(NodeFault.MAX_CLOCK_SKEW); // makes timers due that were set by a clock this far ahead
        for (int node = 0; node < MultiProcessCluster.NODES; node++) {
            checkConsistency(node);
            String rejected = cluster.sendWithRetry(node, "rejected");
            if (!"[]".equals(rejected)) {
                violations.add(MultiProcessCluster.name(node) + " has rejected honest records: " + rejected);
            }
        }
        cluster.findDivergence().ifPresent(violations::add);
        return violations;
    }

    /** Waits for due jobs before the clocks advance, which would expire a leaked lock and hide it. */
    private void awaitDueJobs() throws IOException, InterruptedException {
        if (!Timing.poll(DUE_JOBS_TIMEOUT, 100, () -> "0".equals(cluster.sendWithRetry(0, "due")))) {
            violations.add("due jobs were not run for " + DUE_JOBS_TIMEOUT.toSeconds() + " s");
        }
    }

    /** Checks a node's databases against its ledgers, and both against the responses that clients received. */
    private void checkConsistency(int node) throws IOException {
        NodeResponse response;
        try {
            response = cluster.send(node, (node == 0 ? "verify " : "verify-without-retries ") + callLog, CHECK_TIMEOUT);
        } catch (IOException e) { // throwing would hide the earlier violations
            response = new NodeResponse(
                    NodeResponse.Kind.UNKNOWN,
                    e.getMessage() + "; its output ends with:\n" + ChildProcesses.tail(cluster.output(node)));
        }
        if (!response.isSuccess() || !response.text().isBlank()) {
            violations.add(MultiProcessCluster.name(node) + ": " + response.text());
        }
    }
}
