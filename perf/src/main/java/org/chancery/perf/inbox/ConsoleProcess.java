package org.chancery.perf.inbox;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.chancery.perf.faults.MultiProcessCluster;

/** Runs the application in a separate process. Its output goes to a file next to the data directory. */
final class ConsoleProcess implements AutoCloseable {

    static final int HEAP_MEGABYTES = 2_048;

    /** Long, because a new schema version builds its indexes first. */
    private static final Duration STARTUP_TIMEOUT = Duration.ofMinutes(20);

    private static final Pattern USED = Pattern.compile("used (\\d+)K");
    private static final Pattern RESIDENT = Pattern.compile("VmHWM:\\s+(\\d+) kB");

    private final int port = MultiProcessCluster.freePort();
    private final Path output;
    private final Process process;

    /** @param jvmOptions the JVM options */
    ConsoleProcess(Path jar, Path data, List<String> jvmOptions) throws IOException {
        output = data.resolveSibling("application.output");
        List<String> command = new ArrayList<>(List.of(jdkTool("java"), "--enable-native-access=ALL-UNNAMED"));
        command.addAll(jvmOptions);
        command.addAll(List.of(
                "-Xmx" + HEAP_MEGABYTES + "m",
                "-jar",
                jar.toString(),
                "run",
                "--port=" + port,
                "--data=" + data,
                "--set=chancery.origin=" + InboxDataset.ORIGIN,
                "--profile=demo"));
        process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
    }

    static String jdkTool(String name) {
        return Path.of(System.getProperty("java.home"), "bin", name).toString();
    }

    String baseUrl() {
        return "http://127.0.0.1:" + port;
    }

    /** Waits until the readiness probe succeeds. */
    void awaitReady() throws IOException, InterruptedException {
        long deadline = System.nanoTime() + STARTUP_TIMEOUT.toNanos();
        try (HttpClient http = HttpClient.newHttpClient()) {
            while (!isReady(http)) {
                if (!process.isAlive() || System.nanoTime() - deadline > 0) {
                    throw new IOException("the application did not start:\n" + Files.readString(output));
                }
                TimeUnit.MILLISECONDS.sleep(100);
            }
        }
    }

    private boolean isReady(HttpClient http) throws InterruptedException {
        HttpRequest readiness = HttpRequest.newBuilder(URI.create(baseUrl() + "/actuator/health/readiness"))
                .timeout(STARTUP_TIMEOUT)
                .build();
        try {
            return http.send(readiness, HttpResponse.BodyHandlers.discarding()).statusCode()
                    == HttpURLConnection.HTTP_OK;
        } catch (IOException notYet) {
            return false;
        }
    }

    /** Returns the heap in use after a full collection. */
    long heapMegabytes() throws IOException {
        jcmd("GC.run");
        return USED.matcher(jcmd("GC.heap_info").split("Metaspace")[0])
                        .results()
                        .mapToLong(part -> Long.parseLong(part.group(1)))
                        .sum()
                >> 10;
    }

    /** Returns the peak resident set size; available only on Linux. */
    Optional<Long> peakResidentMegabytes() throws IOException {
        Path status = Path.of("/proc", String.valueOf(process.pid()), "status");
        Matcher peak = RESIDENT.matcher(Files.exists(status) ? Files.readString(status) : "");
        return peak.find() ? Optional.of(Long.parseLong(peak.group(1)) >> 10) : Optional.empty();
    }

    Duration cpuTime() {
        return process.info().totalCpuDuration().orElse(Duration.ZERO);
    }

    private String jcmd(String command) throws IOException {
        Process jcmd = new ProcessBuilder(jdkTool("jcmd"), String.valueOf(process.pid()), command)
                .redirectErrorStream(true)
                .start();
        return new String(jcmd.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    /** Shuts down cleanly, so that the next run finds an intact database. */
    @Override
    public void close() {
        process.destroy();
        process.onExit().completeOnTimeout(process, 2, TimeUnit.MINUTES).join().destroyForcibly();
    }
}
