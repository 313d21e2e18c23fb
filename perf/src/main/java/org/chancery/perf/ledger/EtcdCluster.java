package org.chancery.perf.ledger;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.perf.ChildProcesses;
import org.chancery.perf.faults.MultiProcessCluster;

/** Three local etcd members with default settings and fsync, on the same disk as our Raft group. */
final class EtcdCluster implements AutoCloseable {

    private static final int MEMBERS = 3;
    private static final long READY_SECONDS = 60;
    private static final long STOP_SECONDS = 20;

    /** One port for clients and one for peers. */
    private record Ports(int client, int peer) {}

    private final List<Process> processes = new ArrayList<>();
    private final List<Ports> ports;
    private final String version;

    private EtcdCluster(String version, List<Ports> ports) {
        this.version = version;
        this.ports = ports;
    }

    /** Returns the configured executable, or the one on the search path. */
    static Optional<Path> findExecutable(Optional<Path> configured) {
        return configured
                .or(() -> Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                        .map(directory -> Path.of(directory, "etcd"))
                        .filter(Files::isExecutable)
                        .findFirst())
                .filter(Files::isExecutable);
    }

    /** @throws IOException if etcd does not start; the message includes its output */
    static EtcdCluster start(Path program, Path directory) throws IOException, InterruptedException {
        List<Integer> free = MultiProcessCluster.freePorts(2 * MEMBERS);
        List<Ports> ports = new ArrayList<>();
        for (int i = 0; i < MEMBERS; i++) {
            ports.add(new Ports(free.get(i), free.get(MEMBERS + i)));
        }
        String version = ChildProcesses.run(program.toString(), "--version");
        EtcdCluster cluster = new EtcdCluster(version.lines().findFirst().orElse("etcd"), ports);
        try {
            for (int i = 0; i < MEMBERS; i++) {
                cluster.processes.add(cluster.startMember(program, directory, i));
            }
            cluster.awaitLeader(directory);
            return cluster;
        } catch (IOException | InterruptedException | RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    private Process startMember(Path program, Path directory, int i) throws IOException {
        Files.createDirectories(directory);
        String client = "http://127.0.0.1:" + ports.get(i).client();
        String peer = "http://127.0.0.1:" + ports.get(i).peer();
        String initialCluster = IntStream.range(0, MEMBERS)
                .mapToObj(n -> "etcd-" + n + "=http://127.0.0.1:" + ports.get(n).peer())
                .collect(Collectors.joining(","));
        ProcessBuilder builder = new ProcessBuilder(
                program.toString(),
                "--name=etcd-" + i,
                "--data-dir=" + directory.resolve("etcd-" + i),
                "--listen-client-urls=" + client,
                "--advertise-client-urls=" + client,
                "--listen-peer-urls=" + peer,
                "--initial-advertise-peer-urls=" + peer,
                "--initial-cluster=" + initialCluster,
                "--initial-cluster-state=new",
                "--log-level=error");
        builder.environment().keySet().removeIf(name -> name.startsWith("ETCD_"));
        return ChildProcesses.start(builder, outputFile(directory, i));
    }

    private static Path outputFile(Path directory, int i) {
        return directory.resolve("etcd-" + i + ".out");
    }

    private void awaitLeader(Path directory) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(READY_SECONDS);
        while (leaderPort().isEmpty()) {
            for (int i = 0; i < MEMBERS; i++) {
                if (!processes.get(i).isAlive() || System.nanoTime() > deadline) {
                    throw new IOException("etcd does not start: " + Files.readString(outputFile(directory, i)));
                }
            }
            Thread.sleep(100);
        }
    }

    /** Returns the leader's client port. */
    OptionalInt leaderPort() {
        return ports.stream()
                .mapToInt(Ports::client)
                .filter(port -> {
                    try {
                        return EtcdTarget.isLeader(port);
                    } catch (RuntimeException notYet) {
                        return false;
                    }
                })
                .findFirst();
    }

    String version() {
        return version;
    }

    @Override
    public void close() {
        processes.forEach(Process::destroy);
        for (Process process : processes) {
            try {
                if (!process.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
                    process.destroyForcibly();
                }
            } catch (InterruptedException e) {
                process.destroyForcibly();
                Thread.currentThread().interrupt();
            }
        }
    }
}
