package org.chancery.perf.inbox;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.chancery.perf.Machine;
import org.chancery.perf.Sizes;
import org.chancery.perf.cluster.WholeNode;
import org.chancery.perf.faults.Victims;

/**
 * {@code ./chancery bench inbox [OPEN [CLOSED [SECONDS [DIR]]]]}: runs the whole application on H2, with three voters
 * and two witnesses, while Gatling simulates twenty clerks of one department ({@link ClerksDay}).
 *
 * <p>Loading the data takes longest, so a run reuses the tasks already in its directory.
 *
 * @param jar the application jar
 * @param settings the application's JVM options
 */
public record InboxBench(Path jar, List<String> settings, Path folder) {

    private static final String USAGE = "inbox [OPEN [CLOSED [SECONDS [DIR]]]]";
    private static final int NUMBERS = 3;

    /** With fewer open tasks, the clerks would run out of work. */
    private static final int OPEN_PER_SECOND = 10;

    /** Runs the benchmark. Exits with status 2 if the arguments are invalid. */
    public static void run(String[] arguments) throws Exception {
        boolean kept = arguments.length == NUMBERS + 1;
        String[] numbers =
                Stream.of(arguments).limit(kept ? NUMBERS : arguments.length).toArray(String[]::new);
        List<Integer> sizes = Sizes.of(USAGE, numbers, 100_000, 1_000_000, 180);
        int least = OPEN_PER_SECOND * (sizes.get(2) + Permits.CLERKS);
        if (sizes.get(0) < least) {
            System.err.println("Nothing was started. For so long the clerks need " + least + " open tasks.");
            System.exit(2);
        }
        Path folder = kept
                ? Files.createDirectories(Path.of(arguments[NUMBERS]).toAbsolutePath())
                : Files.createTempDirectory("chancery-bench-inbox");
        System.out.println(Machine.told(folder));
        new InboxBench(Path.of(System.getProperty(WholeNode.JAR)), List.of(), folder)
                .measure(sizes.get(0), sizes.get(1), sizes.get(2), System.out::println);
        if (!kept) {
            Victims.delete(folder);
        }
    }

    /** @throws IOException if a clerk got a wrong response or none; the message includes Gatling's output */
    void measure(int open, int closed, int seconds, Consumer<String> out) throws IOException, InterruptedException {
        Path data = folder.resolve("data");
        new FilledFolder(data, open, closed).fill();
        Path report = folder.resolve("report");
        Path output = folder.resolve("gatling.output");
        Files.deleteIfExists(report);
        long begun = System.nanoTime();
        try (RunningConsole console = new RunningConsole(jar, data, settings)) {
            Process gatling = new ProcessBuilder(gatling(console, open, seconds, report))
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            try {
                console.awaitReady();
                long ready = System.nanoTime();
                Duration untilReady = console.processorTime();
                gatling.getOutputStream().close();
                out.accept(String.format(Locale.ROOT, "From its start to being ready: %.0f s", (ready - begun) / 1e9));
                boolean right = gatling.waitFor() == 0;
                if (Files.exists(report)) {
                    Files.readAllLines(report).forEach(out);
                }
                if (!right) {
                    throw new IOException("not all answers were right:\n" + Files.readString(output));
                }
                double busy =
                        (double) console.processorTime().minus(untilReady).toNanos() / (System.nanoTime() - ready);
                out.accept(String.format(
                        Locale.ROOT,
                        "The node: %.1f processors busy; heap after a full collection %d MB, of %d allowed; resident at most %s",
                        busy,
                        console.heapMegabytes(),
                        RunningConsole.HEAP_MEGABYTES,
                        console.residentMegabytes().map(most -> most + " MB").orElse("is not known here")));
            } finally {
                gatling.destroyForcibly();
            }
        }
    }

    /** Builds the Gatling command, with analytics off and few resources, since it shares the machine with the node. */
    private List<String> gatling(RunningConsole console, int open, int seconds, Path report) {
        return List.of(
                RunningConsole.tool("java"),
                "-Xmx512m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "--add-opens=java.base/java.lang=ALL-UNNAMED",
                "--enable-native-access=ALL-UNNAMED",
                "-Dgatling.data.enableAnalytics=false",
                "-Dgatling.data.console.writePeriod=3600",
                "-Dgatling.http.requestTimeout=300000",
                "-D" + ClerksDay.ADDRESS + "=" + console.address(),
                "-D" + ClerksDay.OPEN + "=" + open,
                "-D" + ClerksDay.SECONDS + "=" + seconds,
                "-D" + ClerksDay.REPORT + "=" + report,
                "-cp",
                Victims.classPath(),
                "io.gatling.app.Gatling",
                "--simulation",
                ClerksDay.class.getName(),
                "--results-folder",
                folder.resolve("gatling").toString(),
                "--no-reports");
    }
}
