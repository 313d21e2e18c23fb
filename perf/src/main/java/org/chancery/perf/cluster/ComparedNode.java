package org.chancery.perf.cluster;

import static java.lang.Integer.parseInt;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.perf.ParallelTasks;
import org.chancery.perf.faults.NodeResponse;
import org.chancery.perf.faults.UnixSocketRpc;
import org.operaton.bpm.engine.ProcessEngine;

/**
 * One process of a comparison: Operaton, a single Chancery node or a node of a cluster. Its clients run inside it, so
 * no side pays for a network API. It serves space-separated requests over a {@link UnixSocketRpc}.
 */
public final class ComparedNode {

    /** The requests that differ between the engines. */
    interface Subject {

        BenchModel.Client newClient(int number);

        String handle(String[] request) throws Exception;
    }

    private final Subject subject;
    private final AtomicLong serial = new AtomicLong(System.nanoTime());

    private ComparedNode(Subject subject) {
        this.subject = subject;
    }

    /** @param args the data directory and the socket; then {@code single}, Operaton's JDBC URL, or nothing in a cluster */
    public static void main(String[] args) throws IOException {
        Path socket = Path.of(args[1]);
        ComparedNode node = new ComparedNode(
                args.length > 2 && args[2].startsWith("jdbc:")
                        ? operaton(OperatonClient.startEngine(args[2]))
                        : new ChancerySubject(Path.of(args[0]), socket, args.length > 2));
        UnixSocketRpc.serve(socket, request -> node.handle(request.split(" ")).toString());
        System.out.println("ready");
    }

    private static Subject operaton(ProcessEngine engine) {
        return new Subject() {
            @Override
            public BenchModel.Client newClient(int number) {
                return new OperatonClient(engine, "p-clerk-" + number);
            }

            @Override
            public String handle(String[] request) {
                return "0"; // it has no background work and no lag
            }
        };
    }

    private NodeResponse handle(String[] request) {
        try {
            return NodeResponse.success(
                    switch (request[0]) {
                        case "run" ->
                            run(
                                    BenchModel.valueOf(request[1]),
                                    parseInt(request[2]),
                                    parseInt(request[3]),
                                    Double.parseDouble(request[4]));
                        case "start" ->
                            open(BenchModel.valueOf(request[1]), parseInt(request[2]), parseInt(request[3]));
                        case "compiled" ->
                            Long.toString(
                                    ManagementFactory.getCompilationMXBean().getTotalCompilationTime());
                        default -> subject.handle(request);
                    });
        } catch (Exception e) {
            e.printStackTrace();
            return new NodeResponse(NodeResponse.Kind.REJECTED, e.toString());
        }
    }

    /**
     * Completes cases for the given time, and at least one per client.
     *
     * @param rate cases per second; 0 for as many as possible
     * @return the number of cases, then the microseconds that each completion of a task took
     */
    private String run(BenchModel model, int clients, int seconds, double rate) throws InterruptedException {
        Queue<Long> nanos = new ConcurrentLinkedQueue<>();
        AtomicLong cases = new AtomicLong();
        long start = System.nanoTime();
        long end = start + TimeUnit.SECONDS.toNanos(seconds);
        ParallelTasks.run(clients, clients, number -> {
            BenchModel.Client client = subject.newClient(number);
            do {
                long index = cases.getAndIncrement();
                if (rate > 0) {
                    TimeUnit.NANOSECONDS.sleep(start + (long) (index * 1e9 / rate) - System.nanoTime());
                }
                model.runCase(client, serial.incrementAndGet(), nanos::add);
            } while (System.nanoTime() < end);
            return null;
        });
        return Stream.concat(Stream.of(cases.get()), nanos.stream().map(TimeUnit.NANOSECONDS::toMicros))
                .map(String::valueOf)
                .collect(Collectors.joining(" "));
    }

    /** Starts cases and leaves them open. */
    private String open(BenchModel model, int clients, int cases) throws InterruptedException {
        ParallelTasks.run(clients, cases, number -> model.start(subject.newClient(0), serial.incrementAndGet()));
        return "ok";
    }
}
