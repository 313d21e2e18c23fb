package org.chancery.perf;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Runs system commands and starts long-running child processes. */
public final class ChildProcesses {

    private ChildProcesses() {}

    /**
     * Runs a short-lived command and returns its output.
     *
     * @throws IOException if the command fails; the message includes its output
     */
    public static String run(String... arguments) throws IOException, InterruptedException {
        Process process =
                new ProcessBuilder(arguments).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        int status = process.waitFor();
        if (status != 0) {
            throw new IOException("'" + String.join(" ", arguments) + "' failed with " + status + ": " + output);
        }
        return output;
    }

    /** Runs a command whose arguments contain no spaces. */
    public static String runLine(String command) throws IOException, InterruptedException {
        return run(command.split(" "));
    }

    /** Starts a process whose output and errors are appended to a file. */
    public static Process start(ProcessBuilder process, Path output) throws IOException {
        return process.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()))
                .start();
    }

    /** Waits until a process is ready. If it exits or times out, the exception includes the end of its output. */
    public static void awaitReady(Process process, Path output, Duration timeout, Timing.Condition ready)
            throws IOException, InterruptedException {
        if (!Timing.poll(timeout, 50, () -> !process.isAlive() || ready.holds()) || !process.isAlive()) {
            throw new IOException("a process did not become ready; " + output + " ends with:\n" + tail(output));
        }
    }

    /** Returns the last lines of an output file. */
    public static String tail(Path output) throws IOException {
        List<String> lines = Files.readAllLines(output);
        return String.join("\n", lines.subList(Math.max(0, lines.size() - 100), lines.size()));
    }

    /** Returns the path of a program of the running JDK. */
    public static String jdkTool(String name) {
        return Path.of(System.getProperty("java.home"), "bin", name).toString();
    }
}
