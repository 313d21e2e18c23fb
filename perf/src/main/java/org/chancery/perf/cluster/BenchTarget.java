package org.chancery.perf.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.chancery.perf.faults.NodeResponse;
import org.chancery.perf.faults.UnixSocketRpc;

/**
 * One of the systems being compared.
 *
 * @param sockets the sockets of its nodes, over which clients are spread
 * @param pids the processes whose CPU time counts, including their descendants
 */
record BenchTarget(String name, List<Path> sockets, List<Long> pids) {

    static final Duration TIMEOUT = Duration.ofMinutes(10);

    /** @throws IOException if the node rejects the request or does not respond */
    String send(int client, String request) throws IOException {
        NodeResponse response =
                NodeResponse.parse(UnixSocketRpc.call(sockets.get(client % sockets.size()), request, TIMEOUT));
        if (response.kind() != NodeResponse.Kind.TOLD) {
            throw new IOException(name + " refused '" + request + "': " + response.text());
        }
        return response.text();
    }

    double cpuSeconds() {
        return ProcessCpuTime.seconds(pids);
    }

    /** Waits until no node has any replay lag. */
    void awaitCaughtUp() throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        for (int node = 0; node < sockets.size(); node++) {
            while (!send(node, "lag").equals("0")) {
                if (System.nanoTime() > deadline) {
                    throw new IOException(name + ": a standby does not catch up");
                }
                TimeUnit.MILLISECONDS.sleep(20);
            }
        }
    }
}
