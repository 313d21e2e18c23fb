package org.chancery.demo.town;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Launches the locally installed Eclipse SUMO as external processes; nothing is linked. */
public final class SumoLauncher {

    private static final long TIMEOUT_SECONDS = 60;

    /** Runs its arguments and kills them when stdin closes, which happens however this process exits. */
    private static final String WATCHDOG_SCRIPT = "exec 3<&0; (read x <&3; kill -9 $$) >/dev/null 2>&1 & exec \"$@\"";

    private final Path binDirectory;

    private SumoLauncher(Path binDirectory) {
        this.binDirectory = binDirectory;
    }

    /** Searches {@code SUMO_HOME} and {@code PATH}. */
    public static Optional<SumoLauncher> find() {
        return Stream.concat(
                        Stream.ofNullable(System.getenv("SUMO_HOME")).map(home -> Path.of(home, "bin")),
                        Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                                .map(Path::of))
                .filter(Path::isAbsolute)
                .filter(it -> Files.isExecutable(it.resolve("sumo")) && Files.isExecutable(it.resolve("netconvert")))
                .findFirst()
                .map(SumoLauncher::new);
    }

    void netconvert(Path directory, String options) throws IOException {
        Path log = directory.resolve("netconvert.log");
        Process process = launch("netconvert", directory, options, log);
        try {
            if (!awaitExit(process, TimeUnit.SECONDS.toMillis(TIMEOUT_SECONDS)) || process.exitValue() != 0) {
                throw new IOException("netconvert failed to build the network: " + Files.readString(log));
            }
        } finally {
            kill(process);
        }
    }

    /**
     * Starts SUMO and connects. SUMO cannot bind to loopback only, but stops listening after its first client, so the
     * port is tried every few milliseconds. If another client connects first, this fails and the process is killed.
     */
    Session start(Path directory, String name, String options) throws IOException {
        int port;
        try (ServerSocket free = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        Path log = directory.resolve(name + ".log");
        Process process = launch("sumo", directory, options + " --remote-port " + port, log);
        try {
            long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
            while (!awaitExit(process, 5) && System.nanoTime() - deadline < 0) {
                try {
                    return new Session(process, new Socket(InetAddress.getLoopbackAddress(), port), log);
                } catch (ConnectException notYet) {
                    // SUMO is still loading its libraries
                }
            }
            throw new IOException("SUMO did not start: " + Files.readString(log));
        } catch (IOException | RuntimeException e) {
            kill(process);
            throw e;
        }
    }

    /** @param options separated by spaces; file names are relative to the directory */
    private Process launch(String program, Path directory, String options, Path log) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                "/bin/sh",
                "-c",
                WATCHDOG_SCRIPT,
                "sh",
                binDirectory.resolve(program).toString()));
        // Validation would fetch schemas from the Internet.
        command.addAll(List.of((options + " --xml-validation never --no-warnings").split(" ")));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("CHANCERY_") || name.startsWith("SPRING_"));
        return builder.start();
    }

    private static boolean awaitExit(Process process, long millis) throws IOException {
        try {
            return process.waitFor(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("Interrupted while waiting for SUMO", e);
        }
    }

    private static void kill(Process process) {
        process.destroyForcibly().onExit().join();
    }

    /** One running simulation. */
    static final class Session implements AutoCloseable {

        private final Process process;
        private final Socket socket;
        private final Path log;
        private final TraciClient traci;

        private Session(Process process, Socket socket, Path log) throws IOException {
            this.process = process;
            this.socket = socket;
            this.log = log;
            this.traci = new TraciClient(socket);
        }

        /** See {@link TraciClient#send}. */
        TraciClient.Values send(List<TraciClient.Command> commands) {
            try {
                return traci.send(commands);
            } catch (UncheckedIOException e) {
                kill(process); // the next response could belong to this request
                throw new UncheckedIOException(
                        "SUMO has failed ("
                                + findLoggedError().orElse(e.getCause().toString()) + "); see its log in " + log,
                        e.getCause());
            }
        }

        private Optional<String> findLoggedError() {
            try (Stream<String> lines = Files.lines(log)) {
                return lines.filter(line -> line.startsWith("Error")).findFirst();
            } catch (IOException | UncheckedIOException unreadable) {
                return Optional.empty();
            }
        }

        @Override
        public void close() {
            kill(process);
            try {
                socket.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
