package org.chancery.perf.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.chancery.perf.faults.Answer;
import org.chancery.perf.faults.LocalLine;

/**
 * One of the systems being compared.
 *
 * @param lines the sockets of its nodes, over which clients are spread
 * @param processes the processes whose CPU time counts, including their descendants
 */
record Side(String name, List<Path> lines, List<Long> processes) {

    static final Duration PATIENCE = Duration.ofMinutes(10);

    /** @throws IOException if the node rejects the request or does not respond */
    String ask(int client, String question) throws IOException {
        Answer answer = Answer.of(LocalLine.ask(lines.get(client % lines.size()), question, PATIENCE));
        if (answer.kind() != Answer.Kind.TOLD) {
            throw new IOException(name + " refused '" + question + "': " + answer.text());
        }
        return answer.text();
    }

    double processorSeconds() {
        return ProcessorTime.seconds(processes);
    }

    /** Waits until no node has any replay lag. */
    void settle() throws IOException, InterruptedException {
        long end = System.nanoTime() + PATIENCE.toNanos();
        for (int node = 0; node < lines.size(); node++) {
            while (!ask(node, "lag").equals("0")) {
                if (System.nanoTime() > end) {
                    throw new IOException(name + ": a standby does not catch up");
                }
                TimeUnit.MILLISECONDS.sleep(20);
            }
        }
    }
}
