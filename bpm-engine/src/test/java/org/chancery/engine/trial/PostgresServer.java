package org.chancery.engine.trial;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.testkit.Tool;

/**
 * A dedicated PostgreSQL server with the distribution's settings, apart from its address: fsync and synchronous_commit
 * are on unless overridden. It listens on a free loopback port and stores its data in a temporary directory. Closing it
 * stops the server and deletes the data.
 */
public final class PostgresServer implements AutoCloseable {

    /** Owns every database; needs no password. */
    public static final String USER = "chancery";

    private static final Path ON_DISK = Path.of(System.getProperty("java.io.tmpdir"));
    private static final Path IN_MEMORY = Path.of("/dev/shm");

    /** Twice the size of the databases of a full test run. */
    private static final long ROOM_BYTES = 8L << 30;

    private static final int TRIES = 3;
    private static final int DEAD_SECONDS = 2;
    private static final int TOOL_SECONDS = 240;
    private static final int FOLLOWING_SECONDS = 30;
    private static final int POLL_MILLIS = 50;

    private final Path bin;
    private final Path folder;
    private final boolean root = "root".equals(System.getProperty("user.name"));
    private final String settings;
    private final List<String> entering;
    private int port;

    /** Initialises the data directory of a new server. */
    private interface Filling {
        void of(PostgresServer made) throws IOException, InterruptedException;
    }

    /**
     * Starts the newest installed version.
     *
     * @param settings additional settings as {@code name=value}
     * @throws IllegalStateException if PostgreSQL is not installed
     * @throws IOException if the server does not start; the message gives the cause
     */
    public PostgresServer(String... settings) throws IOException, InterruptedException {
        this(ON_DISK, List.of(), settings);
    }

    /**
     * Starts a server on the loopback interface of another network namespace. It is reachable only from there, so
     * {@link #confirmWith} cannot be used.
     *
     * @param entering the prefix that runs a command in that namespace
     */
    public static PostgresServer within(List<String> entering) throws IOException, InterruptedException {
        return new PostgresServer(ON_DISK, entering);
    }

    private PostgresServer(Path parent, List<String> entering, String... settings)
            throws IOException, InterruptedException {
        this(
                parent,
                entering,
                made -> made.run("initdb", "-D", made.data(), "-U", USER, "-A", "trust", "--no-sync", "-E", "UTF8"),
                Stream.of(settings).map(setting -> " -c " + setting).collect(Collectors.joining()));
    }

    private PostgresServer(Path parent, List<String> entering, Filling filling, String settings)
            throws IOException, InterruptedException {
        this.entering = entering;
        this.settings = settings;
        bin = Tool.POSTGRESQL.path();
        folder = Files.createTempDirectory(parent, "chancery-postgres");
        if (root) {
            Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));
        }
        try {
            filling.of(this);
            startSomewhere();
        } catch (IOException | InterruptedException e) {
            abandon();
            throw e;
        }
    }

    /** Also stops the server, because the start command may have been killed after launching it. */
    private void abandon() throws IOException, InterruptedException {
        try {
            stop();
        } catch (IOException notRunning) {
            // expected
        }
        delete();
    }

    private void stop() throws IOException, InterruptedException {
        run("pg_ctl", "-D", data(), "-m", "immediate", "stop");
    }

    private void startSomewhere() throws IOException, InterruptedException {
        for (int left = TRIES; ; left--) {
            try {
                port = freePort();
                start();
                return;
            } catch (IOException taken) {
                if (left == 1) {
                    throw taken;
                }
            }
        }
    }

    /** Starts a read-only streaming replica from a copy of this server's data. It must be closed separately. */
    public PostgresServer replica() throws IOException, InterruptedException {
        String address = "host=127.0.0.1 port=" + port + " user=" + USER;
        return new PostgresServer(
                folder.getParent(),
                entering,
                made -> made.run("pg_basebackup", "-d", address, "-D", made.data(), "-R", "-c", "fast", "--no-sync"),
                settings);
    }

    /**
     * Makes each commit wait until this many replicas have also persisted it.
     *
     * @throws IOException if fewer are streaming after 30 seconds; commits then block until there are enough
     */
    public void confirmWith(int replicas) throws IOException, InterruptedException {
        ask("alter system set synchronous_standby_names = 'ANY " + replicas + " (*)'");
        ask("select pg_reload_conf()");
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(FOLLOWING_SECONDS);
        String following =
                "select count(*) from pg_stat_replication where state = 'streaming' and sync_state = 'quorum'";
        while (Integer.parseInt(ask(following)) < replicas) {
            if (System.nanoTime() > end) {
                throw new IOException(
                        "fewer than " + replicas + " replicas follow the server; see its log in " + folder);
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    /**
     * Executes one statement outside a transaction.
     *
     * @return the first result value, or an empty string
     */
    private String ask(String statement) throws IOException {
        try (Connection connection = DriverManager.getConnection(url("postgres"), USER, "");
                Statement asked = connection.createStatement()) {
            if (!asked.execute(statement)) {
                return "";
            }
            try (ResultSet answer = asked.getResultSet()) {
                return answer.next() ? answer.getString(1) : "";
            }
        } catch (SQLException e) {
            throw new IOException(statement + ": " + e.getMessage(), e);
        }
    }

    /** Returns the id of the postmaster, the parent of all the server's processes. */
    public long pid() throws IOException {
        return Long.parseLong(Files.readAllLines(noted()).getFirst());
    }

    private Path noted() {
        return folder.resolve("data/postmaster.pid");
    }

    /** Starts a server that delays writes by ten seconds, so that {@link #kill} loses its latest commits. */
    public static PostgresServer forgetful() throws IOException, InterruptedException {
        return new PostgresServer(
                "fsync=off",
                "wal_writer_delay=10s",
                "wal_writer_flush_after=1GB",
                "autovacuum=off", // its commits would flush all earlier ones
                "bgwriter_lru_maxpages=0"); // so might a page write
    }

    /**
     * Starts a server for many short-lived databases, without fsync and in memory if there is space. Each database has
     * about a thousand files, and deleting a hundred databases from disk can take minutes.
     */
    static PostgresServer fleeting() throws IOException, InterruptedException {
        boolean room = Files.isWritable(IN_MEMORY) && IN_MEMORY.toFile().getUsableSpace() >= ROOM_BYTES;
        return new PostgresServer(
                room ? IN_MEMORY : ON_DISK,
                List.of(),
                "fsync=off",
                "full_page_writes=off",
                "max_connections=300",
                "deadlock_timeout=100ms", // concurrent writers in tests deadlock often
                "max_wal_size=256MB");
    }

    /** Starts the server on the chosen port, which another process may have taken in the meantime. */
    private void start() throws IOException, InterruptedException {
        run(
                "pg_ctl",
                "-D",
                data(),
                "-w",
                "-t",
                Integer.toString(TOOL_SECONDS / 2),
                "-l",
                folder.resolve("server.log").toString(),
                "-o",
                "-p " + port + " -c listen_addresses=127.0.0.1 -c fsync=on -c unix_socket_directories=" + folder
                        + settings,
                "start");
    }

    /** Kills all server processes at once ({@code kill -9}), losing any state held only in memory. */
    public void kill() throws IOException, InterruptedException {
        long first = pid();
        ProcessHandle server = ProcessHandle.of(first).orElseThrow(() -> new IOException("the server does not run"));
        new ProcessBuilder("kill", "-STOP", Long.toString(first)).start().waitFor(); // prevents further forks
        List<ProcessHandle> all = new ArrayList<>(server.descendants().toList());
        all.add(server);
        all.forEach(ProcessHandle::destroyForcibly);
        CompletableFuture.allOf(all.stream().map(ProcessHandle::onExit).toArray(CompletableFuture[]::new))
                .completeOnTimeout(null, DEAD_SECONDS, TimeUnit.SECONDS) // zombies may never be reaped
                .join();
        awaitDeath(all);
        // The next server would mistake a zombie for a running process.
        Files.delete(noted());
        Files.deleteIfExists(folder.resolve(".s.PGSQL." + port + ".lock"));
    }

    /** A process in disk I/O exits only when the I/O ends, and until then its shared memory blocks a new server. */
    private static void awaitDeath(List<ProcessHandle> killed) throws IOException, InterruptedException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(TOOL_SECONDS);
        while (!killed.stream().allMatch(PostgresServer::isDead)) {
            if (System.nanoTime() > end) {
                throw new IOException("processes of the server were killed and do not end");
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    /** Counts zombies as dead. */
    private static boolean isDead(ProcessHandle process) {
        try {
            return !process.isAlive()
                    || Files.readString(Path.of("/proc/" + process.pid() + "/status"))
                            .contains("State:\tZ");
        } catch (IOException buried) {
            return true;
        }
    }

    /** Restarts the server at the same address after {@link #kill}; it recovers what it had persisted. */
    public void startAgain() throws IOException, InterruptedException {
        start();
    }

    private String data() {
        return folder.resolve("data").toString();
    }

    public void createDatabase(String name) throws IOException, InterruptedException {
        run("createdb", "-h", "127.0.0.1", "-p", Integer.toString(port), "-U", USER, name);
    }

    /** @param database a created database, or the built-in {@code postgres} */
    public String url(String database) {
        return "jdbc:postgresql://127.0.0.1:" + port + "/" + database;
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    /** Runs a PostgreSQL tool. The server will not run as root, so root switches to Debian's postgres user. */
    private void run(String program, String... arguments) throws IOException, InterruptedException {
        List<String> whole = new ArrayList<>(entering);
        if (root) {
            whole.addAll(List.of("setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups"));
        }
        whole.add(bin.resolve(program).toString());
        whole.addAll(List.of(arguments));
        File output = Files.createTempFile("chancery-postgres", ".out").toFile();
        try {
            Process process = new ProcessBuilder(whole)
                    .directory(folder.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(output)
                    .start();
            if (!process.waitFor(TOOL_SECONDS, TimeUnit.SECONDS) || process.exitValue() != 0) {
                process.destroyForcibly();
                throw new IOException(program + ": " + Files.readString(output.toPath()));
            }
        } finally {
            Files.delete(output.toPath());
        }
    }

    @Override
    public void close() throws IOException {
        try {
            stop();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        delete();
    }

    private void delete() throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        }
    }
}
