package org.chancery.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.chancery.cli.ChanceryCommand;
import org.chancery.testkit.TestJvm;

/** Runs {@code ./chancery cluster N} as a user would: separate processes on consecutive ports. */
final class LocalClusterFixture implements AutoCloseable {

    private static final int PORTS = 6;

    /** The load balancer's port; node N listens on this port plus N. */
    final int port = freePorts();

    private final Path directory;
    private final Process cluster;
    private final Map<String, Process> processes = new LinkedHashMap<>();

    LocalClusterFixture(Path directory, int nodes) throws IOException {
        this.directory = directory;
        cluster = start(
                "cluster",
                Map.of(),
                "cluster",
                String.valueOf(nodes),
                "--data=" + directory.resolve("cluster"),
                "--port=" + port,
                "--profile=demo");
        try {
            awaitLine("cluster", "nodes are ready");
        } catch (IOException | AssertionError notReady) {
            // No test can close this fixture now, and the cluster would restart its nodes for ever.
            List<ProcessHandle> started = cluster.descendants().toList();
            cluster.destroyForcibly();
            started.forEach(ProcessHandle::destroyForcibly);
            throw notReady;
        }
    }

    Path node(int number) {
        return directory.resolve("cluster").resolve("node-" + number);
    }

    URI address(int node, String path) {
        return URI.create("http://127.0.0.1:" + (port + node) + path);
    }

    /** Starts a node that {@code cluster} does not manage. */
    void startNode(int number, Path data) throws IOException {
        start("node-" + number, Map.of(), "run", "--port=" + (port + number), "--data=" + data, "--profile=demo");
        awaitLine("node-" + number, "Chancery is ready");
    }

    /** @param name the name under which the output is saved */
    Process start(String name, Map<String, String> environment, String... arguments) throws IOException {
        List<String> command = TestJvm.command(
                ChanceryCommand.class,
                "-D" + QuietLedgerFixture.DEFER_LOGIN_RECORDS,
                "-Dchancery.direct-deployment=true");
        command.addAll(Arrays.asList(arguments));
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output(name).toFile());
        builder.environment().putAll(environment);
        Process process = builder.start();
        processes.put(name, process);
        return process;
    }

    String readOutput(String name) throws IOException {
        return Files.readString(output(name));
    }

    private Path output(String name) {
        return directory.resolve(name + ".output");
    }

    /** Waits for a line that contains this, and returns it. */
    String awaitLine(String name, String part) throws IOException {
        long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(5);
        while (true) {
            boolean over = !processes.get(name).isAlive() || System.nanoTime() > end;
            Optional<String> line =
                    readOutput(name).lines().filter(one -> one.contains(part)).findFirst();
            if (line.isPresent()) {
                return line.get();
            }
            assertThat(over).as(readOutput(name)).isFalse();
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
        }
    }

    /** Kills the node, simulating a machine failure. */
    void kill(int node) throws IOException {
        assertThat(process(node).destroyForcibly()).isTrue();
    }

    void signal(int node, String name) throws IOException, InterruptedException {
        String command = "kill -" + name + " " + process(node).pid();
        assertThat(new ProcessBuilder("sh", "-c", command).start().waitFor()).isZero();
    }

    private ProcessHandle process(int node) throws IOException {
        for (ProcessHandle child : cluster.children().toList()) {
            // ProcessHandle does not report command lines this long
            String command = Files.readString(Path.of("/proc", String.valueOf(child.pid()), "cmdline"));
            if (command.contains("--port=" + (port + node))) {
                return child;
            }
        }
        throw new AssertionError("node " + node + " does not run");
    }

    /** Waits until a killed node has restarted. */
    void awaitNode(int node) {
        long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
        while (true) {
            try (Socket held = new Socket(InetAddress.getLoopbackAddress(), port + node)) {
                assertThat(held.isConnected()).isTrue();
                return;
            } catch (IOException notYet) {
                assertThat(System.nanoTime()).as("time spent on waiting").isLessThan(end);
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
            }
        }
    }

    /** Picks ports below the command's range for voters and above the range used by other test JVMs. */
    private static int freePorts() {
        while (true) {
            int first = ThreadLocalRandom.current().nextInt(18_000, 19_900);
            boolean free = true;
            for (int i = 0; i < PORTS; i++) {
                try (ServerSocket held = new ServerSocket(first + i, 1, InetAddress.getLoopbackAddress())) {
                    free &= held.isBound();
                } catch (IOException taken) {
                    free = false;
                }
            }
            if (free) {
                return first;
            }
        }
    }

    @Override
    public void close() throws Exception {
        List<ProcessHandle> nodes = cluster.descendants().toList();
        processes.values().forEach(Process::destroy);
        if (!cluster.waitFor(60, TimeUnit.SECONDS)) {
            nodes.forEach(ProcessHandle::destroyForcibly);
        }
        for (Process process : processes.values()) {
            if (!process.waitFor(30, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        }
    }
}
