package org.chancery.perf.faults;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.engine.Shards;
import org.chancery.ledger.Cluster;
import org.chancery.ledger.Signing;
import org.chancery.perf.hosts.TestHosts;
import org.chancery.perf.hosts.TestNetwork;

/** Three nodes in three processes, on separate hosts or all on this machine. Nodes are numbered from 0. */
public final class VictimCluster implements AutoCloseable {

    /** The log origin used by every node. */
    public static final String ORIGIN = "chancery.test/survive";

    public static final int NODES = 3;

    private static final Duration READY = Duration.ofMinutes(10);
    private static final Duration SHORTLY = Duration.ofSeconds(2);
    private static final int PORT = 7_000;

    private final Path folder;
    private final Optional<TestHosts> hosts;
    private final Optional<TestNetwork> network;
    private final List<String> shards = new CopyOnWriteArrayList<>(List.of(Shards.MAIN));
    private final Program program;
    private final Process[] nodes = new Process[NODES];

    /** The program that a node runs. It must serve its socket like a {@link ServingNode}. */
    @FunctionalInterface
    public interface Program {

        /** @param arguments the node's data directory and its {@link LocalLine} socket */
        List<String> command(List<String> arguments);

        /** Returns a program in which one node uses the PostgreSQL database at this URL. */
        default Program withPostgres(int node, String address) {
            return arguments -> Path.of(arguments.getFirst()).endsWith(name(node))
                    ? Stream.concat(Stream.of("env", FaultVictim.DATABASE + "=" + address), command(arguments).stream())
                            .toList()
                    : command(arguments);
        }
    }

    /** Returns a program that runs {@link ClusterVictim}. */
    static Program victims(Path folder) {
        return arguments -> Victims.command(folder, ClusterVictim.class, arguments);
    }

    /**
     * Bootstraps a cluster unless the directory has one, starts its nodes and waits until they are ready.
     *
     * @param hosts one per node; empty if they share this machine
     */
    static VictimCluster ready(Path folder, Optional<TestHosts> hosts, Program program)
            throws IOException, InterruptedException {
        return ready(folder, hosts, hosts.map(TestHosts::network), program);
    }

    /** Launches a cluster on this machine. */
    public static VictimCluster ready(Path folder, Program program) throws IOException, InterruptedException {
        return ready(folder, Optional.empty(), Optional.empty(), program);
    }

    /** Launches a cluster on a test network, with this machine's disk and clock. */
    public static VictimCluster ready(Path folder, TestNetwork network, Program program)
            throws IOException, InterruptedException {
        return ready(folder, Optional.empty(), Optional.of(network), program);
    }

    private static VictimCluster ready(
            Path folder, Optional<TestHosts> hosts, Optional<TestNetwork> network, Program program)
            throws IOException, InterruptedException {
        VictimCluster cluster = new VictimCluster(folder, hosts, network, program);
        try {
            cluster.awaitAllReady();
            return cluster;
        } catch (IOException | InterruptedException e) {
            cluster.close();
            throw e;
        }
    }

    private VictimCluster(Path folder, Optional<TestHosts> hosts, Optional<TestNetwork> network, Program program)
            throws IOException {
        this.folder = folder;
        this.program = program;
        this.hosts = hosts;
        this.network = network;
        if (!Files.exists(data(0))) {
            found();
        }
        for (int node = 0; node < NODES; node++) {
            start(node);
        }
    }

    private void found() throws IOException {
        List<Cluster.Seat> seats = new ArrayList<>();
        List<Integer> ports = network.isPresent() ? Collections.nCopies(NODES, PORT) : freePorts();
        for (int node = 0; node < NODES; node++) {
            int host = node;
            seats.add(new Cluster.Seat(
                    data(node), network.map(own -> own.address(host)).orElse("127.0.0.1"), ports.get(node)));
        }
        Cluster.found(ORIGIN, seats, Signing.PLAIN);
    }

    /** Returns a distinct port per node; the system may hand out a released port again. */
    private static List<Integer> freePorts() throws IOException {
        Set<Integer> ports = new HashSet<>();
        while (ports.size() < NODES) {
            ports.add(freePort());
        }
        return List.copyOf(ports);
    }

    /** Returns a port that is currently free on this machine. */
    public static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        }
    }

    /** @throws java.util.NoSuchElementException if all nodes are on this machine */
    TestHosts hosts() {
        return hosts.orElseThrow();
    }

    /** Advances the clocks of all hosts equally. Does nothing if the nodes share this machine's clock. */
    void setClocksAhead(Duration ahead) throws IOException {
        for (int node = 0; hosts.isPresent() && node < NODES; node++) {
            hosts().clock(node).set(ahead);
        }
    }

    public static String name(int node) {
        return "node-" + (node + 1);
    }

    public Path data(int node) {
        return hosts.map(own -> own.mounted(node)).orElse(folder).resolve(name(node));
    }

    private Path line(int node) {
        return folder.resolve(name(node) + ".line");
    }

    public void start(int node) throws IOException {
        start(node, program.command(List.of(data(node).toString(), line(node).toString())));
    }

    /** Starts a different program in place of a node. */
    public void start(int node, List<String> command) throws IOException {
        ProcessBuilder process = hosts.map(own -> own.process(node, command))
                .or(() -> network.map(own -> own.process(node, command)))
                .orElseGet(() -> new ProcessBuilder(command));
        nodes[node] = process.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        folder.resolve(name(node) + ".out").toFile()))
                .start();
    }

    /** Sends SIGTERM and waits for the node to exit. */
    public void stop(int node) throws IOException, InterruptedException {
        nodes[node].destroy();
        if (!nodes[node].waitFor(READY.toSeconds(), TimeUnit.SECONDS)) {
            throw new IOException(name(node) + " does not stop; see its output in " + folder);
        }
    }

    /** Sends SIGKILL. */
    public void kill(int node) throws InterruptedException {
        nodes[node].destroyForcibly().waitFor();
    }

    /** @param signal STOP or CONT */
    void signal(int node, String signal) throws IOException, InterruptedException {
        new ProcessBuilder("kill", "-" + signal, String.valueOf(pid(node)))
                .start()
                .waitFor();
    }

    /** Returns the node's exit status; empty while it is running. */
    public OptionalInt exitStatus(int node) {
        return nodes[node].isAlive() ? OptionalInt.empty() : OptionalInt.of(nodes[node].exitValue());
    }

    long pid(int node) {
        return nodes[node].pid();
    }

    /** Returns the nodes' sockets, in node order. */
    public List<Path> lines() {
        return IntStream.range(0, NODES).mapToObj(this::line).toList();
    }

    /** Returns the nodes' process ids. */
    public List<Long> pids() {
        return Stream.of(nodes).map(Process::pid).toList();
    }

    /** @throws IOException if the node did not respond */
    Answer ask(int node, String question, Duration patience) throws IOException {
        return Answer.of(LocalLine.ask(line(node), question, patience));
    }

    /** Retries while the node rejects the request or returns an empty response. For idempotent requests only. */
    public String insist(int node, String question) throws IOException, InterruptedException {
        long end = System.nanoTime() + READY.toNanos();
        while (true) {
            Answer answer = ask(node, question, READY);
            if (answer.kind() == Answer.Kind.TOLD && !answer.text().isEmpty()) {
                return answer.text();
            }
            if (System.nanoTime() > end) {
                throw new IOException(question + " was not done: " + answer);
            }
            TimeUnit.MILLISECONDS.sleep(10);
        }
    }

    /** Sends a request and requires the response "ok". */
    public void order(int node, String question) throws IOException {
        Answer answer = ask(node, question, READY);
        if (!answer.text().equals("ok")) {
            throw new IOException(question + " was not done: " + answer);
        }
    }

    /** Adds a shard and waits until all nodes serve it. */
    public void addShard(String name, String jurisdiction) throws IOException, InterruptedException {
        order(0, "add-shard " + name + " " + jurisdiction);
        for (int node = 0; node < NODES; node++) {
            awaitReady(node, name);
        }
        shards.add(name);
    }

    /** Returns the shards that all nodes have started, in order of creation. */
    public List<String> shards() {
        return List.copyOf(shards);
    }

    /** Waits until all nodes have the same ledger and state hash in every shard. On timeout, describes their states. */
    public Optional<String> disagreement() throws IOException, InterruptedException {
        long end = System.nanoTime() + READY.toNanos();
        while (true) {
            Set<Answer> answers = new HashSet<>();
            for (int node = 0; node < NODES; node++) {
                answers.add(ask(node, "state", READY));
            }
            if (answers.size() == 1 && answers.iterator().next().kind() == Answer.Kind.TOLD) {
                return Optional.empty();
            }
            if (System.nanoTime() > end) {
                return Optional.of("the nodes do not agree on their ledgers and states: " + answers);
            }
            TimeUnit.MILLISECONDS.sleep(200);
        }
    }

    /** Returns a node's role in a shard; an empty string if it does not respond. */
    private String role(int node, String shard) {
        try {
            return ask(node, "role " + shard, SHORTLY).text();
        } catch (IOException away) {
            return "";
        }
    }

    /** Returns the shards that the node currently leads. */
    public List<String> ledBy(int node) {
        return shards.stream().filter(shard -> role(node, shard).equals("OPEN")).toList();
    }

    public int awaitLeader(String shard) throws IOException, InterruptedException {
        long end = System.nanoTime() + READY.toNanos();
        while (System.nanoTime() < end) {
            for (int node = 0; node < NODES; node++) {
                if (role(node, shard).equals("OPEN")) {
                    return node;
                }
            }
            TimeUnit.MILLISECONDS.sleep(50);
        }
        throw new IOException("nobody leads " + shard + "; see the nodes' output in " + folder);
    }

    void awaitAllReady() throws IOException, InterruptedException {
        for (int node = 0; node < NODES; node++) {
            awaitReady(node);
        }
    }

    /** Waits until the node is the leader or a standby in every shard. */
    public void awaitReady(int node) throws IOException, InterruptedException {
        for (String shard : shards) {
            awaitReady(node, shard);
        }
    }

    private void awaitReady(int node, String shard) throws IOException, InterruptedException {
        long end = System.nanoTime() + READY.toNanos();
        while (!List.of("OPEN", "STANDBY").contains(role(node, shard))) {
            if (!nodes[node].isAlive() || System.nanoTime() > end) {
                throw new IOException(name(node) + " did not come back; of " + shard + " it says '" + role(node, shard)
                        + "', see its output in " + folder + ":\n" + lastWords(node));
            }
            TimeUnit.MILLISECONDS.sleep(50);
        }
    }

    private String lastWords(int node) throws IOException {
        List<String> lines = Files.readAllLines(folder.resolve(name(node) + ".out"));
        return String.join("\n", lines.subList(Math.max(0, lines.size() - 20), lines.size()));
    }

    /** Kills all nodes, keeping their directories. */
    @Override
    public void close() throws InterruptedException {
        for (Process node : nodes) {
            if (node != null) {
                node.destroyForcibly().waitFor();
            }
        }
    }
}
