package org.chancery.cli;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.chancery.StartupReporter;

/** A child process that runs one node of a local cluster and is restarted when it exits. */
final class NodeProcess implements AutoCloseable {

    private static final long RESTART_DELAY_SECONDS = 3;
    private static final long STOP_TIMEOUT_SECONDS = 30;
    private static final String READY = "Chancery is ready";

    private final String name;
    private final Path data;
    private final int port;
    private final List<String> runOptions;
    private final PrintStream out;
    private final CountDownLatch ready = new CountDownLatch(1);
    private volatile Process process;
    private volatile boolean console = true;
    private volatile boolean closed;

    /** @param out receives the node's output, each line prefixed with its name */
    NodeProcess(String name, Path data, int port, List<String> runOptions, PrintStream out) {
        this.name = name;
        this.data = data;
        this.port = port;
        this.runOptions = runOptions;
        this.out = out;
    }

    int port() {
        return port;
    }

    /** Returns whether the node reported a console when it last became ready. */
    boolean hasConsole() {
        return console;
    }

    void start() {
        Thread.ofPlatform().name(name).start(this::supervise);
    }

    private void supervise() {
        while (!closed) {
            try {
                process =
                        new ProcessBuilder(command()).redirectErrorStream(true).start();
                forwardOutput(process);
                int code = process.waitFor();
                if (!closed) {
                    out.println(name + " | exited with " + code + "; restarting in " + RESTART_DELAY_SECONDS + " s");
                    TimeUnit.SECONDS.sleep(RESTART_DELAY_SECONDS);
                }
            } catch (IOException e) {
                if (!closed) {
                    out.println(name + " | cannot be started: " + e.getMessage());
                }
                return;
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    /** Builds the command line with this process's JVM options and class path. */
    private List<String> command() {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), ChanceryCommand.class.getName()));
        command.addAll(List.of("run", "--port=" + port, "--data=" + data));
        command.addAll(runOptions);
        return command;
    }

    private void forwardOutput(Process running) throws IOException {
        try (BufferedReader lines = running.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.contains(READY)) {
                    console = !line.contains(StartupReporter.LOG_ONLY);
                    ready.countDown();
                }
                if (!line.isBlank() && !line.startsWith(" ")) {
                    out.println(name + " | " + line);
                }
            }
        }
    }

    void awaitReady() {
        try {
            ready.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        closed = true;
        Process running = process;
        if (running != null) {
            running.destroy();
            try {
                if (!running.waitFor(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                    running.destroyForcibly();
                }
            } catch (InterruptedException e) {
                running.destroyForcibly();
            }
        }
    }
}
