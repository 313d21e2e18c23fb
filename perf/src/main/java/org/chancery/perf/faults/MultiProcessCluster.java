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
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.ledger.SigningConfig;
import org.chancery.ledger.raft.cluster.ClusterSetup;
import org.chancery.perf.ChildProcesses;
import org.chancery.perf.hosts.VirtualHosts;
import org.chancery.perf.hosts.VirtualNetwork;

/** Nodes in a process each, usually three, on separate hosts or all on this machine. Nodes are numbered from 0. */
public final class MultiProcessCluster implements AutoCloseable {

    /** The log origin used by every node. */
    public static final String ORIGIN = "chancery.test/survive";

    public static final int NODES = 3;

    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(2);
    private static final int PORT = 7_000;

    private final Path directory;
    private final Optional<VirtualHosts> hosts;
    private final Optional<VirtualNetwork> network;
    private final List<String> shards = new CopyOnWriteArrayList<>(List.of(ShardRegistry.MAIN));
    private final Program program;
    private final Process[] nodes;

    /** The program that a node runs. It must serve its socket like a {@link BenchNodeServer}. */
    @FunctionalInterface
    public interface Program {

        /** @param arguments the node's data directory and its {@link UnixSocketRpc} socket */
        List<String> command(List<String> arguments);

        /** Returns a program in which one node uses the PostgreSQL database at this URL. */
        default Program withPostgres(int node, String jdbcUrl) {
            return arguments -> Path.of(arguments.getFirst()).endsWith(name(node))
                    ? Stream.concat(
                                    Stream.of("env", CrashTestNode.DATABASE_ENV + "=" + jdbcUrl),
                                    command(arguments).stream())
                            .toList()
                    : command(arguments);
        }
    }

    /** Returns a program that runs {@link FaultTestNode}. */
    static Program faultTestNodes() {
        return arguments -> ChildJvms.command(FaultTestNode.class, arguments);
    }

    /**
     * Bootstraps a cluster unless the directory has one, starts its nodes and waits until they are ready.
     *
     * @param hosts one per node; empty if they share this machine
     */
    static MultiProcessCluster launch(Path directory, Optional<VirtualHosts> hosts, Program program)
            throws IOException, InterruptedException {
        return launch(directory, NODES, hosts, hosts.map(VirtualHosts::network), program);
    }

    /** Launches a cluster on this machine. */
    public static MultiProcessCluster launch(Path directory, Program program) throws IOException, InterruptedException {
        return launch(directory, NODES, program);
    }

    /** Launches a cluster of another size on this machine. */
    public static MultiProcessCluster launch(Path directory, int size, Program program)
            throws IOException, InterruptedException {
        return launch(directory, size, Optional.empty(), Optional.empty(), program);
    }

    /** Launches a cluster on a test network, with this machine's disk and clock. */
    public static MultiProcessCluster launch(Path directory, VirtualNetwork network, Program program)
            throws IOException, InterruptedException {
        return launch(directory, NODES, Optional.empty(), Optional.of(network), program);
    }

    private static MultiProcessCluster launch(
            Path directory, int size, Optional<VirtualHosts> hosts, Optional<VirtualNetwork> network, Program program)
            throws IOException, InterruptedException {
        MultiProcessCluster cluster = new MultiProcessCluster(directory, size, hosts, network, program);
        try {
            cluster.awaitAllReady();
            return cluster;
        } catch (IOException | InterruptedException e) {
            cluster.close();
            throw e;
        }
    }

    private MultiProcessCluster(
            Path directory, int size, Optional<VirtualHosts> hosts, Optional<VirtualNetwork> network, Program program)
            throws IOException {
        this.nodes = new Process[size];
        this.directory = directory;
        this.program = program;
        this.hosts = hosts;
        this.network = network;
        if (!Files.exists(dataDirectory(0))) {
            bootstrap();
        }
        for (int node = 0; node < nodes.length; node++) {
            start(node);
        }
    }

    private void bootstrap() throws IOException {
        List<ClusterSetup.NodeSpec> members = new ArrayList<>();
        List<Integer> ports = network.isPresent() ? Collections.nCopies(nodes.length, PORT) : freePorts(nodes.length);
        for (int node = 0; node < nodes.length; node++) {
            int host = node;
            members.add(new ClusterSetup.NodeSpec(
                    dataDirectory(node), network.map(it -> it.address(host)).orElse("127.0.0.1"), ports.get(node)));
        }
        ClusterSetup.bootstrap(ORIGIN, members, SigningConfig.ED25519_ONLY);
    }

    /** Returns distinct free ports; the system may hand out a released port again. */
    public static List<Integer> freePorts(int count) throws IOException {
        Set<Integer> ports = new HashSet<>();
        while (ports.size() < count) {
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
    VirtualHosts hosts() {
        return hosts.orElseThrow();
    }

    /** Advances the clocks of all hosts equally. Does nothing if the nodes share this machine's clock. */
    void setClocksAhead(Duration ahead) throws IOException {
        for (int node = 0; hosts.isPresent() && node < nodes.length; node++) {
            hosts().clock(node).setOffset(ahead);
        }
    }

    public static String name(int node) {
        return "node-" + (node + 1);
    }

    public Path dataDirectory(int node) {
        return hosts.map(it -> it.mountPoint(node)).orElse(directory).resolve(name(node));
    }

    private Path socket(int node) {
        return directory.resolve(name(node) + ".sock");
    }

    public void start(int node) throws IOException {
        start(
                node,
                program.command(
                        List.of(dataDirectory(node).toString(), socket(node).toString())));
    }

    /** Starts a different program in place of a node. */
    public Process start(int node, List<String> command) throws IOException {
        ProcessBuilder process = hosts.map(it -> it.process(node, command))
                .or(() -> network.map(it -> it.process(node, command)))
                .orElseGet(() -> new ProcessBuilder(command));
        nodes[node] = ChildProcesses.start(process, output(node));
        return nodes[node];
    }

    /** Sends SIGTERM and waits for the node to exit. */
    public void stop(int node) throws IOException, InterruptedException {
        nodes[node].destroy();
        if (!nodes[node].waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
            throw new IOException(name(node) + " does not stop; see its output in " + directory);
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
    public List<Path> sockets() {
        return IntStream.range(0, nodes.length).mapToObj(this::socket).toList();
    }

    /** Returns the nodes' process ids. */
    public List<Long> pids() {
        return Stream.of(nodes).map(Process::pid).toList();
    }

    /** @throws IOException if the node did not respond */
    NodeResponse send(int node, String request, Duration timeout) throws IOException {
        return NodeResponse.parse(UnixSocketRpc.call(socket(node), request, timeout));
    }

    /** Retries while the node rejects the request or returns an empty response. For idempotent requests only. */
    public String sendWithRetry(int node, String request) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            NodeResponse response = send(node, request, TIMEOUT);
            if (response.isSuccess() && !response.text().isEmpty()) {
                return response.text();
            }
            if (System.nanoTime() > deadline) {
                throw new IOException(request + " failed: " + response);
            }
            Thread.sleep(10);
        }
    }

    /** Sends a request and requires the response "ok". */
    public void execute(int node, String request) throws IOException {
        NodeResponse response = send(node, request, TIMEOUT);
        if (!response.text().equals("ok")) {
            throw new IOException(request + " failed: " + response);
        }
    }

    /** Adds a shard and waits until all nodes serve it. */
    public void addShard(String name, String jurisdiction) throws IOException, InterruptedException {
        execute(0, "add-shard " + name + " " + jurisdiction);
        for (int node = 0; node < nodes.length; node++) {
            awaitReady(node, name);
        }
        shards.add(name);
    }

    /** Returns the shards that all nodes have started, in order of creation. */
    public List<String> shards() {
        return List.copyOf(shards);
    }

    /** Waits until all nodes have the same ledger and state hash in every shard. On timeout, describes their states. */
    public Optional<String> findDivergence() throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            Set<NodeResponse> responses = new HashSet<>();
            for (int node = 0; node < nodes.length; node++) {
                responses.add(send(node, "state", TIMEOUT));
            }
            if (responses.size() == 1 && responses.iterator().next().isSuccess()) {
                return Optional.empty();
            }
            if (System.nanoTime() > deadline) {
                return Optional.of("the nodes do not agree on their ledgers and states: " + responses);
            }
            Thread.sleep(200);
        }
    }

    /** Returns a node's role in a shard; an empty string if it does not respond. */
    private String role(int node, String shard) {
        try {
            return send(node, "role " + shard, SHORT_TIMEOUT).text();
        } catch (IOException e) {
            return "";
        }
    }

    /** Returns the shards that the node currently leads. */
    public List<String> shardsLedBy(int node) {
        return shards.stream().filter(shard -> role(node, shard).equals("OPEN")).toList();
    }

    public int awaitLeader(String shard) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (System.nanoTime() < deadline) {
            for (int node = 0; node < nodes.length; node++) {
                if (role(node, shard).equals("OPEN")) {
                    return node;
                }
            }
            Thread.sleep(50);
        }
        throw new IOException("no leader for " + shard + "; see the nodes' output in " + directory);
    }

    void awaitAllReady() throws IOException, InterruptedException {
        for (int node = 0; node < nodes.length; node++) {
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
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!List.of("OPEN", "STANDBY").contains(role(node, shard))) {
            if (!nodes[node].isAlive() || System.nanoTime() > deadline) {
                throw new IOException(name(node) + " is not ready; its role in " + shard + " is '" + role(node, shard)
                        + "', see its output in " + directory + ":\n" + ChildProcesses.tail(output(node)));
            }
            Thread.sleep(50);
        }
    }

    /** Returns the file with a node's output. */
    public Path output(int node) {
        return directory.resolve(name(node) + ".out");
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
