package org.chancery.perf.cluster;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.chancery.perf.ParallelTasks;
import org.chancery.perf.gate.RegistrationWorkload;

/** A fixed set of clients, the same for every system. Each repeatedly submits a case and completes it. */
final class ClientWorkload {

    /** Keeps company names unique across all clients. */
    private static final AtomicLong SERIAL = new AtomicLong();

    private final List<Assignment> assignments;
    private final String findRequest;

    /** The node and division of one client. */
    record Assignment(int node, String division) {}

    /** Creates clients that are spread over the nodes and find their tasks in the inbox. */
    ClientWorkload(int clients) {
        this.assignments = IntStream.range(0, clients)
                .mapToObj(i -> new Assignment(i, RegistrationWorkload.DIVISION))
                .toList();
        this.findRequest = ClientAction.FIND.wireName();
    }

    /** Creates clients that find their tasks by case, so that each stays within its shard. */
    ClientWorkload(List<Assignment> assignments) {
        this.assignments = assignments;
        this.findRequest = "find-in-case";
    }

    static long nextSerial() {
        return SERIAL.incrementAndGet();
    }

    /** Runs the clients against a system for the given time, then lets them finish their current cases. */
    ThroughputStats.Block run(BenchTarget system, int seconds, ThroughputStats stats)
            throws IOException, InterruptedException {
        double before = system.cpuSeconds();
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        int count = assignments.size();
        List<Client> all = ParallelTasks.run(count, count, i -> new Client(i, system, deadline, stats).run());
        system.awaitCaughtUp();
        return new ThroughputStats.Block(
                all.stream().mapToLong(client -> client.inTime).sum(),
                seconds,
                all.stream().mapToLong(client -> client.done).sum(),
                system.cpuSeconds() - before);
    }

    /** One client, on its own thread. */
    private final class Client {

        private final int number;
        private final BenchTarget system;
        private final long deadline;
        private final ThroughputStats stats;
        private long done;
        private long inTime;

        Client(int number, BenchTarget system, long deadline, ThroughputStats stats) {
            this.number = number;
            this.system = system;
            this.deadline = deadline;
            this.stats = stats;
        }

        /** @return this client, with its final counts */
        Client run() throws IOException {
            do { // at least one case, even if the machine stalled for the whole of a short block
                long serial = nextSerial();
                String caseNumber = send(
                        ClientAction.SUBMIT,
                        serial + " " + assignments.get(number).division());
                for (int step = 0; step < RegistrationWorkload.TASKS; step++) {
                    String task = send(ClientAction.FIND, step + " " + caseNumber);
                    send(ClientAction.CLAIM, step + " " + task);
                    send(ClientAction.COMPLETE, step + " " + task + " " + serial);
                }
            } while (System.nanoTime() < deadline);
            return this;
        }

        private String send(ClientAction action, String arguments) throws IOException {
            long sentAt = System.nanoTime();
            String name = action == ClientAction.FIND ? findRequest : action.wireName();
            String response = system.send(assignments.get(number).node(), name + " " + number + " " + arguments);
            long receivedAt = System.nanoTime();
            done += action.isTransition() ? 1 : 0;
            if (receivedAt <= deadline) {
                inTime += action.isTransition() ? 1 : 0;
                stats.latencies(action).record(receivedAt - sentAt);
            }
            return response;
        }
    }
}
