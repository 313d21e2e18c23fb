package org.chancery.perf.cluster;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.engine.fixtures.PostgresServer;
import org.chancery.perf.ParallelTasks;
import org.chancery.perf.Timing;

/**
 * One side of a comparison, made of {@link ComparedNode}s.
 *
 * @param data the first node's data directory
 * @param postgres Operaton's server; empty for Chancery
 */
record ComparedSystem(BenchTarget target, Path data, Optional<PostgresServer> postgres) {

    private static final int BLOCK_BYTES = 4_096;

    /**
     * The cases of one block.
     *
     * @param seconds until the system had also finished all background work for them
     * @param completionMicros the duration of each completion of a task
     */
    record Block(long cases, double seconds, double cpuSeconds, long[] completionMicros) {

        double perSecond() {
            return cases / seconds;
        }
    }

    String name() {
        return target.name();
    }

    /** @param rate cases per second; 0 for as many as possible */
    Block run(BenchModel model, int clients, int seconds, double rate) throws IOException, InterruptedException {
        return run(
                model,
                IntStream.range(0, Math.min(clients, target.sockets().size()))
                        .boxed()
                        .toList(),
                clients,
                seconds,
                rate);
    }

    /** @param entryNodes the nodes that have the clients */
    Block run(BenchModel model, List<Integer> entryNodes, int clients, int seconds, double rate)
            throws IOException, InterruptedException {
        int nodes = entryNodes.size();
        double cpu = target.cpuSeconds();
        long start = System.nanoTime();
        List<long[]> results = ParallelTasks.run(nodes, nodes, node -> {
            int own = (clients + node) / nodes;
            String request = "run " + model + " " + own + " " + seconds + " " + rate * own / clients;
            return Stream.of(target.send(entryNodes.get(node), request).split(" "))
                    .mapToLong(Long::parseLong)
                    .toArray();
        });
        settle();
        return new Block(
                results.stream().mapToLong(result -> result[0]).sum(),
                Timing.secondsSince(start),
                target.cpuSeconds() - cpu,
                results.stream()
                        .flatMapToLong(result -> Arrays.stream(result).skip(1))
                        .toArray());
    }

    void settle() throws InterruptedException {
        int nodes = target.sockets().size();
        for (String request : List.of("archive", "settle")) {
            ParallelTasks.run(nodes, nodes, node -> target.send(node, request));
        }
    }

    /** Counts the SQL statements per case in the first node's database, in a block that is not timed. */
    double statementsPerCase(BenchModel model, int clients, int seconds) throws IOException, InterruptedException {
        if (postgres.isPresent()) {
            postgres.get().query("create extension if not exists pg_stat_statements");
            postgres.get().query("select pg_stat_statements_reset()");
            postgres.get().query("alter system set pg_stat_statements.track = 'top'");
            postgres.get().query("select pg_reload_conf()");
            double cases = run(model, clients, seconds, 0).cases();
            String calls = postgres.get()
                    .query("select sum(calls) from pg_stat_statements where query not in ('BEGIN', 'COMMIT')");
            postgres.get().query("alter system set pg_stat_statements.track = 'none'");
            postgres.get().query("select pg_reload_conf()");
            return Double.parseDouble(calls) / cases;
        }
        target.send(0, "count-statements");
        double cases = run(model, clients, seconds, 0).cases();
        return Double.parseDouble(target.send(0, "statements")) / cases;
    }

    /**
     * Returns the bytes on one node's disk. For Operaton that is the database without its write-ahead log. For Chancery
     * it is every file of the engine, one voter and one witness, as a node of a cluster has them.
     */
    long bytes() throws IOException {
        if (postgres.isPresent()) {
            return Long.parseLong(postgres.get().query("select pg_database_size(current_database())"));
        }
        return Stream.of("engine", "voter-1", "witness-1", "other-certificates")
                .map(data::resolve)
                .mapToLong(ComparedSystem::size)
                .sum();
    }

    /** Returns the total size of the files in a directory, in whole blocks; files may disappear meanwhile. */
    static long size(Path path) {
        File[] children = path.toFile().listFiles();
        return children == null
                ? Math.ceilDiv(path.toFile().length(), BLOCK_BYTES) * BLOCK_BYTES
                : Stream.of(children).mapToLong(child -> size(child.toPath())).sum();
    }
}
