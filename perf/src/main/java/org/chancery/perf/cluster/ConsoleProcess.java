package org.chancery.perf.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.chancery.perf.ChildProcesses;
import org.chancery.perf.faults.MultiProcessCluster;

/** Runs the application in a separate process. Its output goes to a file next to the data directory. */
public final class ConsoleProcess implements AutoCloseable {

    /** Long, because a new schema version builds its indexes first. */
    private static final Duration STARTUP_TIMEOUT = Duration.ofMinutes(20);

    private static final Pattern USED = Pattern.compile("used (\\d+)K");
    private static final Pattern RESIDENT = Pattern.compile("VmHWM:\\s+(\\d+) kB");

    private final int port = MultiProcessCluster.freePort();
    private final Path output;
    private final Process process;

    public ConsoleProcess(Path jar, Path data, String origin, int heapMegabytes, List<String> jvmOptions)
            throws IOException {
        output = data.resolveSibling("application.output");
        List<String> options = new ArrayList<>(jvmOptions);
        options.add("-Xmx" + heapMegabytes + "m");
        List<String> command = ApplicationNodeLauncher.command(jar, options, port, data, origin);
        process = ChildProcesses.start(new ProcessBuilder(command), output);
    }

    public String baseUrl() {
        return "http://127.0.0.1:" + port;
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** Waits until the readiness probe succeeds. */
    public void awaitReady() throws IOException, InterruptedException {
        ApplicationNodeLauncher.awaitReady(process, output, port, STARTUP_TIMEOUT);
    }

    /** Returns the heap in use after a full collection. */
    public long heapMegabytes() throws IOException, InterruptedException {
        jcmd("GC.run");
        return USED.matcher(jcmd("GC.heap_info").split("Metaspace")[0])
                        .results()
                        .mapToLong(part -> Long.parseLong(part.group(1)))
                        .sum()
                >> 10;
    }

    /** Returns the peak resident set size; available only on Linux. */
    public Optional<Long> peakResidentMegabytes() throws IOException {
        Path status = Path.of("/proc", String.valueOf(process.pid()), "status");
        Matcher peak = RESIDENT.matcher(Files.exists(status) ? Files.readString(status) : "");
        return peak.find() ? Optional.of(Long.parseLong(peak.group(1)) >> 10) : Optional.empty();
    }

    public Duration cpuTime() {
        return process.info().totalCpuDuration().orElse(Duration.ZERO);
    }

    private String jcmd(String command) throws IOException, InterruptedException {
        return ChildProcesses.run(ChildProcesses.jdkTool("jcmd"), String.valueOf(process.pid()), command);
    }

    /** Shuts down cleanly, so that the next run finds an intact database. */
    @Override
    public void close() {
        process.destroy();
        process.onExit().completeOnTimeout(process, 2, TimeUnit.MINUTES).join().destroyForcibly();
    }
}
