package org.chancery.demo.town;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.chancery.features.city.planning.SumoInstallation;

/** Starts simulations in the locally installed SUMO, and connects to them with TraCI. */
public final class SumoLauncher {

    private static final long TIMEOUT_SECONDS = 60;

    private final SumoInstallation installation;

    private SumoLauncher(SumoInstallation installation) {
        this.installation = installation;
    }

    /** See {@link SumoInstallation#find}. */
    public static Optional<SumoLauncher> find() {
        return SumoInstallation.find().map(SumoLauncher::new);
    }

    void netconvert(Path directory, String options) throws IOException {
        installation.run("netconvert", directory, options);
    }

    /**
     * Starts SUMO and connects. SUMO cannot bind to loopback only, but stops listening after its first client, so the
     * port is tried every few milliseconds. If another client connects first, this fails and the process is killed.
     */
    Session start(Path directory, String options) throws IOException {
        int port;
        try (ServerSocket free = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        Path log = directory.resolve("sumo.log");
        Process process = installation.start("sumo", directory, options + " --remote-port " + port, log);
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

        /** Lets SUMO write its outputs and exit. */
        void finish() throws IOException {
            send(List.of(TraciClient.CLOSE));
            if (!awaitExit(process, TimeUnit.SECONDS.toMillis(TIMEOUT_SECONDS))) {
                throw new IOException("SUMO did not exit; see its log in " + log);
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
