package org.chancery.perf.cluster;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.perf.ChildProcesses;
import org.chancery.perf.Timing;
import org.chancery.perf.faults.MultiProcessCluster;

/**
 * Runs the full application, including the console, in place of one node of a benchmark cluster.
 *
 * @param jar the application jar, in the {@code lib} directory of an installation
 */
public record ApplicationNodeLauncher(Path jar, MultiProcessCluster cluster) {

    /** System property that names the jar; {@code ./chancery bench} sets it. */
    public static final String JAR_PROPERTY = "chancery.bench.application";

    /** Returns a launcher; empty if no application jar is configured. */
    static Optional<ApplicationNodeLauncher> of(MultiProcessCluster cluster) {
        return Optional.ofNullable(System.getProperty(JAR_PROPERTY))
                .map(jar -> new ApplicationNodeLauncher(Path.of(jar), cluster));
    }

    /** Calls {@link #start} without a class data archive, as after a build, then waits until the start script has written one. */
    double coldStart(int node) throws IOException, InterruptedException {
        for (Path archive : classArchives()) {
            Files.delete(archive);
        }
        double seconds = start(node);
        Timing.await(
                "a class data archive",
                BenchTarget.TIMEOUT,
                500,
                () -> !classArchives().isEmpty());
        return seconds;
    }

    private List<Path> classArchives() throws IOException {
        try (Stream<Path> files = Files.list(jar.getParent())) {
            return files.filter(file -> file.toString().endsWith(".jsa")).toList();
        }
    }

    /** @return the seconds until the readiness probe succeeds, which requires the node to have caught up */
    double start(int node) throws IOException, InterruptedException {
        Path data = Files.setPosixFilePermissions(
                cluster.dataDirectory(node), PosixFilePermissions.fromString("rwx------"));
        int port = MultiProcessCluster.freePort();
        long start = System.nanoTime();
        List<String> command = new ArrayList<>(
                List.of(jar.getParent().resolveSibling("bin/chancery").toString()));
        command.addAll(arguments(port, data, MultiProcessCluster.ORIGIN));
        Process process = cluster.start(node, command);
        awaitReady(process, cluster.output(node), port, BenchTarget.TIMEOUT);
        return Timing.secondsSince(start);
    }

    /** Returns the command that runs the application with the demo profile. */
    public static List<String> command(Path jar, List<String> jvmOptions, int port, Path data, String origin) {
        List<String> command = new ArrayList<>(List.of(ChildProcesses.jdkTool("java")));
        command.add("-XX:+ExitOnOutOfMemoryError");
        command.addAll(jvmOptions);
        command.addAll(List.of("--enable-native-access=ALL-UNNAMED", "-jar", jar.toString()));
        command.addAll(arguments(port, data, origin));
        return command;
    }

    private static List<String> arguments(int port, Path data, String origin) {
        return List.of(
                "run",
                "--empty",
                "--profile=demo",
                "--port=" + port,
                "--data=" + data,
                "--set=chancery.origin=" + origin);
    }

    /** Waits until the application's readiness probe succeeds. */
    public static void awaitReady(Process process, Path output, int port, Duration timeout)
            throws IOException, InterruptedException {
        URI url = URI.create("http://127.0.0.1:" + port + "/actuator/health/readiness");
        HttpRequest probe = HttpRequest.newBuilder(url).timeout(timeout).build();
        try (HttpClient http = HttpClient.newHttpClient()) {
            ChildProcesses.awaitReady(process, output, timeout, () -> succeeds(http, probe));
        }
    }

    private static boolean succeeds(HttpClient http, HttpRequest probe) throws InterruptedException {
        try {
            return http.send(probe, HttpResponse.BodyHandlers.discarding()).statusCode() == HttpURLConnection.HTTP_OK;
        } catch (IOException notYet) {
            return false;
        }
    }
}
