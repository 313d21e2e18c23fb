package org.chancery.perf.inbox;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import org.chancery.ledger.raft.storage.DataFiles;
import org.chancery.perf.ChildProcesses;
import org.chancery.perf.MachineInfo;
import org.chancery.perf.cluster.ApplicationNodeLauncher;
import org.chancery.perf.cluster.ConsoleProcess;
import org.chancery.perf.faults.ChildJvms;

/**
 * {@code ./chancery bench inbox [OPEN [CLOSED [SECONDS [DIR]]]]}: runs the whole application on H2, with three voters
 * and two witnesses, while Gatling simulates twenty clerks of one department ({@link InboxLoadScenario}).
 *
 * <p>Loading the data takes longest, so a run reuses the tasks already in its directory.
 *
 * @param jar the application jar
 * @param jvmOptions the application's JVM options
 */
public record InboxBench(Path jar, List<String> jvmOptions, Path directory) {

    static final int HEAP_MEGABYTES = 2_048;

    /** With fewer open tasks, the clerks would run out of work. */
    private static final int OPEN_PER_SECOND = 10;

    public static int minOpenTasks(int seconds) {
        return OPEN_PER_SECOND * (seconds + PermitServiceFixture.CLERKS);
    }

    /** @param kept a directory that keeps the data for later runs */
    public static void run(int open, int closed, int seconds, Optional<Path> kept) throws Exception {
        Path directory = kept.isPresent()
                ? Files.createDirectories(kept.get().toAbsolutePath())
                : Files.createTempDirectory("chancery-bench-inbox");
        System.out.println(MachineInfo.describe(directory));
        new InboxBench(
                        Path.of(System.getProperty(ApplicationNodeLauncher.JAR_PROPERTY)),
                        ChildJvms.NODE_OPTIONS,
                        directory)
                .measure(open, closed, seconds, System.out::println);
        if (kept.isEmpty()) {
            DataFiles.deleteRecursively(directory);
        }
    }

    /** @throws IOException if a clerk got a wrong response or none; the message includes Gatling's output */
    void measure(int open, int closed, int seconds, Consumer<String> out) throws IOException, InterruptedException {
        Path data = directory.resolve("data");
        new InboxDataset(data, open, closed).populate();
        Path report = directory.resolve("report");
        Path output = directory.resolve("gatling.output");
        Files.deleteIfExists(report);
        Files.deleteIfExists(output);
        long start = System.nanoTime();
        try (ConsoleProcess console = new ConsoleProcess(jar, data, InboxDataset.ORIGIN, HEAP_MEGABYTES, jvmOptions)) {
            List<String> command = gatlingCommand(console, open, seconds, report);
            Process gatling = ChildProcesses.start(new ProcessBuilder(command), output);
            try {
                console.awaitReady();
                long ready = System.nanoTime();
                Duration untilReady = console.cpuTime();
                gatling.getOutputStream().close();
                out.accept(String.format(Locale.ROOT, "Startup time: %.0f s", (ready - start) / 1e9));
                boolean passed = gatling.waitFor() == 0;
                if (Files.exists(report)) {
                    Files.readAllLines(report).forEach(out);
                }
                if (!passed) {
                    throw new IOException("some responses were wrong:\n" + Files.readString(output));
                }
                double busy = (double) console.cpuTime().minus(untilReady).toNanos() / (System.nanoTime() - ready);
                out.accept(String.format(
                        Locale.ROOT,
                        "The node: %.1f processors busy; heap after a full collection %d MB, of %d allowed; peak resident %s",
                        busy,
                        console.heapMegabytes(),
                        HEAP_MEGABYTES,
                        console.peakResidentMegabytes()
                                .map(peak -> peak + " MB")
                                .orElse("unknown")));
            } finally {
                gatling.destroyForcibly();
            }
        }
    }

    /** Builds the Gatling command, with analytics off and few resources, since it shares the machine with the node. */
    private List<String> gatlingCommand(ConsoleProcess console, int open, int seconds, Path report) {
        return List.of(
                ChildProcesses.jdkTool("java"),
                "-Xmx512m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "--add-opens=java.base/java.lang=ALL-UNNAMED",
                "--enable-native-access=ALL-UNNAMED",
                "-Dgatling.data.enableAnalytics=false",
                "-Dgatling.data.console.writePeriod=3600",
                "-Dgatling.http.requestTimeout=300000",
                "-D" + InboxLoadScenario.URL_PROPERTY + "=" + console.baseUrl(),
                "-D" + InboxLoadScenario.OPEN_TASKS_PROPERTY + "=" + open,
                "-D" + InboxLoadScenario.SECONDS_PROPERTY + "=" + seconds,
                "-D" + InboxLoadScenario.REPORT_PROPERTY + "=" + report,
                "-cp",
                ChildJvms.classPath(),
                "io.gatling.app.Gatling",
                "--simulation",
                InboxLoadScenario.class.getName(),
                "--results-folder",
                directory.resolve("gatling").toString(),
                "--no-reports");
    }
}
