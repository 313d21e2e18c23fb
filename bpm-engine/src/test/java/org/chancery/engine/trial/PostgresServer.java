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
 * A PostgreSQL server of its own, with the distribution's settings but for the address: fsync and synchronous_commit are
 * on, unless other settings are given. It listens on a free loopback port, keeps its data in a temporary folder, and is
 * stopped and removed at the end.
 */
public final class PostgresServer implements AutoCloseable {

    /** Owns every database; needs no password. */
    public static final String USER = "chancery";

    private static final Path ON_DISK = Path.of(System.getProperty("java.io.tmpdir"));
    private static final Path IN_MEMORY = Path.of("/dev/shm");

    /** Twice what the databases of a whole run of tests take. */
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

    /** Fills the data folder of a server that is made. */
    private interface Filling {
        void of(PostgresServer made) throws IOException, InterruptedException;
    }

    /**
     * Starts the newest version that is installed.
     *
     * @param settings as {@code name=value}, beside the distribution's
     * @throws IllegalStateException if none is installed
     * @throws IOException if it does not start; says why
     */
    public PostgresServer(String... settings) throws IOException, InterruptedException {
        this(ON_DISK, List.of(), settings);
    }

    /**
     * One on the loopback of another network namespace. It is reached from there alone, so it cannot {@link #confirmWith}.
     *
     * @param entering what stands before a command to make it run there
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

    /** Whoever started it may have been killed before it could say so. */
    private void abandon() throws IOException, InterruptedException {
        try {
            stop();
        } catch (IOException notRunning) {
            // as it should be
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

    /**
     * Starts another server with a copy of this one's data, which follows it from then on and can be read. It is closed by
     * itself.
     */
    public PostgresServer replica() throws IOException, InterruptedException {
        String address = "host=127.0.0.1 port=" + port + " user=" + USER;
        return new PostgresServer(
                folder.getParent(),
                entering,
                made -> made.run("pg_basebackup", "-d", address, "-D", made.data(), "-R", "-c", "fast", "--no-sync"),
                settings);
    }

    /**
     * From now on a commit is confirmed once so many replicas have it on their disks too.
     *
     * @throws IOException if fewer follow within half a minute; then commits wait for them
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

    /** One statement, in no transaction. @return the first value it gives; empty if it gives none */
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

    /** Number of the process that bears all others of this server. */
    public long pid() throws IOException {
        return Long.parseLong(Files.readAllLines(noted()).getFirst());
    }

    private Path noted() {
        return folder.resolve("data/postmaster.pid");
    }

    /** One that writes nothing by itself for ten seconds, so that {@link #kill} loses what it had confirmed last. */
    public static PostgresServer forgetful() throws IOException, InterruptedException {
        return new PostgresServer(
                "fsync=off",
                "wal_writer_delay=10s",
                "wal_writer_flush_after=1GB",
                "autovacuum=off", // its commits write all that was confirmed before
                "bgwriter_lru_maxpages=0"); // and so may a page that is written
    }

    /**
     * One for many short-lived databases, which waits for no disk and is in memory where there is room: each database has a
     * thousand files, and a disk may take minutes to delete those of a hundred.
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

    /** On a port that was free; somebody else may take it before the server does. */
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

    /** Kills every process of the server at once ({@code kill -9}): what it had in memory alone is gone. */
    public void kill() throws IOException, InterruptedException {
        long first = pid();
        ProcessHandle server = ProcessHandle.of(first).orElseThrow(() -> new IOException("the server does not run"));
        new ProcessBuilder("kill", "-STOP", Long.toString(first)).start().waitFor(); // it bears no more processes
        List<ProcessHandle> all = new ArrayList<>(server.descendants().toList());
        all.add(server);
        all.forEach(ProcessHandle::destroyForcibly);
        CompletableFuture.allOf(all.stream().map(ProcessHandle::onExit).toArray(CompletableFuture[]::new))
                .completeOnTimeout(null, DEAD_SECONDS, TimeUnit.SECONDS) // dead too, but nobody buries them
                .join();
        awaitDeath(all);
        // The next server would take a process that is not buried for a living one.
        Files.delete(noted());
        Files.deleteIfExists(folder.resolve(".s.PGSQL." + port + ".lock"));
    }

    /** Who waits for the disk dies only then, and no server starts while one of the last has its shared memory. */
    private static void awaitDeath(List<ProcessHandle> killed) throws IOException, InterruptedException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(TOOL_SECONDS);
        while (!killed.stream().allMatch(PostgresServer::isDead)) {
            if (System.nanoTime() > end) {
                throw new IOException("processes of the server were killed and do not end");
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    /** Buried or not. */
    private static boolean isDead(ProcessHandle process) {
        try {
            return !process.isAlive()
                    || Files.readString(Path.of("/proc/" + process.pid() + "/status"))
                            .contains("State:\tZ");
        } catch (IOException buried) {
            return true;
        }
    }

    /** Starts it again after {@link #kill}, at the same address; it recovers what it had written. */
    public void startAgain() throws IOException, InterruptedException {
        start();
    }

    private String data() {
        return folder.resolve("data").toString();
    }

    public void createDatabase(String name) throws IOException, InterruptedException {
        run("createdb", "-h", "127.0.0.1", "-p", Integer.toString(port), "-U", USER, name);
    }

    /** @param database one that was created, or {@code postgres}, which every server has */
    public String url(String database) {
        return "jdbc:postgresql://127.0.0.1:" + port + "/" + database;
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    /** The server refuses to run as root, so root becomes the user that Debian made for it. */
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
