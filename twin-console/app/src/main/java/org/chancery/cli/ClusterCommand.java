package org.chancery.cli;

import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.OfflineNode;
import org.chancery.StartupDiagnostics;
import org.chancery.ledger.SigningConfig;
import org.chancery.ledger.raft.cluster.ClusterSetup;
import org.chancery.startup.DataDirectory;
import org.chancery.terminal.CliTerminal;
import org.chancery.terminal.CommandFailedException;
import org.chancery.terminal.ExitCodes;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code ./chancery cluster N}: runs N nodes on this machine behind one load balancer. Each node is a process with its
 * own directory, voter and engine, and is restarted if it exits. On separate machines, start the same directories with
 * {@code ./chancery run}.
 */
@Command(
        name = "cluster",
        description = {
            "Start several nodes on this machine behind a load balancer.",
            "Node N listens on PORT + N. A node that exits is restarted."
        })
final class ClusterCommand extends ServerCommand {

    private static final String ORIGIN = "chancery.local/main";

    private static final int LOWEST_PORT = 20_000;
    private static final int HIGHEST_PORT = 32_000;

    @Parameters(paramLabel = "NODES", arity = "0..1", description = "The number of nodes: 3 (default), 4, 5 or 7.")
    private int nodes = 3;

    @Option(names = "--data", paramLabel = "DIR", description = "The directory for all nodes. Default: `cluster`.")
    private Path directory = Path.of("cluster");

    private final PrintStream out;

    ClusterCommand(CliTerminal terminal) {
        super(terminal);
        this.out = terminal.out();
    }

    /** Describes a cluster that another command starts. */
    ClusterCommand(CliTerminal terminal, int nodes, Path directory, int port) {
        this(terminal);
        this.nodes = nodes;
        this.directory = directory;
        this.port = port;
    }

    /** All nodes inherit this command's settings, but they must not share a database. */
    static void requireSeparateDatabases(Map<String, String> environment) {
        String kind = environment.getOrDefault("CHANCERY_DATABASE_KIND", "h2");
        if (!kind.equalsIgnoreCase("h2")) {
            throw new CommandFailedException("The settings name one database (CHANCERY_DATABASE_KIND=" + kind
                    + "), but each node needs its own. Nothing was started. Remove these settings, so that each node stores"
                    + " its data in its directory; or start the nodes one by one with './chancery run --data …/node-N', each"
                    + " with its own CHANCERY_DATABASE_URL");
        }
    }

    /** Nodes cannot share a broker port: all but the first would exit and restart endlessly. */
    static void requireSeparateBrokerPorts(Map<String, String> environment) {
        String port = environment.getOrDefault("CHANCERY_CITY_BROKER_PORT", "0");
        if (!port.equals("0") && !Boolean.parseBoolean(environment.get("CHANCERY_CITY_BROKER_EXTERNAL"))) {
            throw new CommandFailedException("The settings name one port for devices (CHANCERY_CITY_BROKER_PORT=" + port
                    + "), but each node needs its own. Nothing was started. Remove it, so that each node picks a free port;"
                    + " or start the nodes one by one with './chancery run --data …/node-N', each with its own port");
        }
    }

    @Override
    public Integer call() throws IOException {
        if (!Set.of(3, 4, 5, 7).contains(nodes)) {
            throw new CommandFailedException(
                    "A cluster has 3, 4, 5 or 7 nodes: six tolerate no more failures or liars than five.");
        }
        directory = directory.toAbsolutePath();
        prepare();
        List<String> runOptions = withCity()
                ? List.of("--profile", profile(nodeDirectory(1)), "--city")
                : List.of("--profile", profile(nodeDirectory(1)));
        List<NodeProcess> processes = new ArrayList<>();
        for (int i = 1; i <= nodes; i++) {
            processes.add(new NodeProcess("node-" + i, nodeDirectory(i), port + i, runOptions, out));
        }
        DevLoadBalancer loadBalancer = DevLoadBalancer.open(port, processes);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            loadBalancer.close();
            processes.parallelStream().forEach(NodeProcess::close);
        }));
        processes.forEach(NodeProcess::start);
        processes.forEach(NodeProcess::awaitReady);
        out.printf(
                "%n%d nodes are ready. If one fails, the others keep running and it is restarted.%n%n"
                        + "  Console      http://localhost:%d/   (load balancer; each node also has its own port)%n"
                        + "  Data         %s%n%nStop with Ctrl-C.%n",
                nodes, port, directory);
        out.flush();
        return ExitCodes.OK;
    }

    /** Creates the nodes' directories, unless they exist, and checks that the nodes can start. */
    void prepare() throws IOException {
        requireSeparateDatabases(System.getenv());
        requireSeparateBrokerPorts(System.getenv());
        for (int i = 0; i <= nodes; i++) {
            StartupDiagnostics.PortCheck.check(String.valueOf(port + i), "127.0.0.1");
        }
        if (!Files.exists(nodeDirectory(1))) {
            bootstrap();
        }
        requireCompleteCluster();
    }

    private void requireCompleteCluster() {
        boolean complete = IntStream.rangeClosed(1, nodes).allMatch(i -> ClusterSetup.isNode(nodeDirectory(i)));
        if (!complete || Files.exists(nodeDirectory(nodes + 1))) {
            throw new CommandFailedException("The directory " + directory + " does not hold a cluster of " + nodes
                    + " nodes: the node count differs, or its setup was interrupted. Nothing was started; specify the"
                    + " correct count, or another directory with --data");
        }
    }

    Path nodeDirectory(int number) {
        return directory.resolve("node-" + number);
    }

    private void bootstrap() throws IOException {
        try (OfflineNode settings = new OfflineNode("--spring.profiles.active=" + profile(nodeDirectory(1)))) {
            IntStream.rangeClosed(1, nodes).mapToObj(this::nodeDirectory).forEach(settings::unlockKeystores);
        }
        List<ClusterSetup.NodeSpec> specs = new ArrayList<>();
        Set<Integer> ports = freePorts();
        for (int raft : ports) {
            Path node = nodeDirectory(specs.size() + 1);
            DataDirectory.acquire(node).close(); // creates it with owner-only permissions
            specs.add(new ClusterSetup.NodeSpec(node, "127.0.0.1", raft));
        }
        ClusterSetup.bootstrap(System.getenv().getOrDefault("CHANCERY_ORIGIN", ORIGIN), specs, signingConfig());
    }

    /** Reads the signing settings from this command's environment, which the nodes inherit. */
    private static SigningConfig signingConfig() {
        String additional = System.getenv().getOrDefault("CHANCERY_SIGNATURES_ADDITIONAL", "");
        Set<SigningConfig.Algorithm> algorithms = Stream.of(additional.split("[, ]+"))
                .filter(name -> !name.isBlank())
                .map(name -> SigningConfig.Algorithm.valueOf(
                        name.toUpperCase(Locale.ROOT).replace("-", "")))
                .collect(Collectors.toSet());
        return new SigningConfig(algorithms, Optional.empty());
    }

    /** Picks ports below the ephemeral range, because they are assigned permanently. */
    private Set<Integer> freePorts() {
        return ThreadLocalRandom.current()
                .ints(LOWEST_PORT, HIGHEST_PORT)
                .filter(candidate -> candidate < port || candidate > port + nodes) // reserved for the consoles
                .filter(ClusterCommand::isFree)
                .distinct()
                .limit(nodes)
                .boxed()
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 0, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException taken) {
            return false;
        }
    }
}
