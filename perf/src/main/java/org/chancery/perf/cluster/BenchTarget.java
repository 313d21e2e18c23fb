package org.chancery.perf.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.chancery.perf.Timing;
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
        if (!response.isSuccess()) {
            throw new IOException(name + " rejected '" + request + "': " + response.text());
        }
        return response.text();
    }

    double cpuSeconds() {
        return ProcessCpuTime.seconds(pids);
    }

    /** Waits until no node has any replay lag. */
    void awaitCaughtUp() throws IOException, InterruptedException {
        for (int node = 0; node < sockets.size(); node++) {
            int client = node;
            Timing.await(name + " to catch up", TIMEOUT, 20, () -> "0".equals(send(client, "lag")));
        }
    }
}
