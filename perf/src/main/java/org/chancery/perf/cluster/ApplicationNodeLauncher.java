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
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.chancery.perf.faults.MultiProcessCluster;

/**
 * Runs the full application, including the console, in place of one node of a benchmark cluster.
 *
 * @param jar the application jar
 */
public record ApplicationNodeLauncher(Path jar, MultiProcessCluster cluster) {

    /** System property that names the jar; {@code ./chancery bench} sets it. */
    public static final String JAR_PROPERTY = "chancery.bench.application";

    /** Returns a launcher; empty if no application jar is configured. */
    static Optional<ApplicationNodeLauncher> of(MultiProcessCluster cluster) {
        return Optional.ofNullable(System.getProperty(JAR_PROPERTY))
                .map(jar -> new ApplicationNodeLauncher(Path.of(jar), cluster));
    }

    /** Calls {@link #start} without a class data archive, as after a build. */
    double coldStart(int node) throws IOException, InterruptedException {
        Files.deleteIfExists(classArchive(node));
        return start(node);
    }

    private Path classArchive(int node) {
        return cluster.dataDirectory(node).resolveSibling("application.jsa");
    }

    /** @return the seconds until the readiness probe succeeds, which requires the node to have caught up */
    double start(int node) throws IOException, InterruptedException {
        Path data = Files.setPosixFilePermissions(
                cluster.dataDirectory(node), PosixFilePermissions.fromString("rwx------"));
        int port = MultiProcessCluster.freePort();
        long start = System.nanoTime();
        cluster.start(
                node,
                List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "--enable-native-access=ALL-UNNAMED",
                        "-XX:+AutoCreateSharedArchive", // same as ./chancery run
                        "-XX:SharedArchiveFile=" + classArchive(node),
                        "-Xlog:cds*=off",
                        "-jar",
                        jar.toString(),
                        "run",
                        "--port=" + port,
                        "--data=" + data,
                        "--set=chancery.origin=" + MultiProcessCluster.ORIGIN,
                        "--profile=demo"));
        try (HttpClient http = HttpClient.newHttpClient()) {
            while (!isReady(http, port)) {
                if (cluster.exitStatus(node).isPresent() || System.nanoTime() - start > BenchTarget.TIMEOUT.toNanos()) {
                    throw new IOException("the application did not start in " + data + "; see the output beside it");
                }
                TimeUnit.MILLISECONDS.sleep(100);
            }
        }
        return (System.nanoTime() - start) / 1e9;
    }

    private static boolean isReady(HttpClient http, int port) throws InterruptedException {
        HttpRequest readiness = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + port + "/actuator/health/readiness"))
                .timeout(BenchTarget.TIMEOUT)
                .build();
        try {
            return http.send(readiness, HttpResponse.BodyHandlers.discarding()).statusCode()
                    == HttpURLConnection.HTTP_OK;
        } catch (IOException notYet) {
            return false;
        }
    }
}
