package org.chancery.perf.hosts;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.chancery.perf.ChildProcesses;

/**
 * An isolated network with one namespace per host, joined by a bridge in a further namespace. Hosts are numbered from
 * 0.
 */
public final class VirtualNetwork implements AutoCloseable {

    private static final String SUBNET = "10.77.0.";
    private static final long EXIT_TIMEOUT_SECONDS = 10;

    /** Unique per process, since tests may run in parallel, and short, since interface names are limited. */
    private final String name = "cht" + ProcessHandle.current().pid();

    private final Path directory;
    private final List<String> namespaces = new ArrayList<>();
    private final Map<Integer, DelayedLink> delays = new ConcurrentHashMap<>();

    /** The directions in which a host's packets are dropped. */
    public enum PartitionMode {
        BOTH_WAYS("in", "out"),
        /** Only incoming packets are dropped. */
        INBOUND("in"),
        /** Only outgoing packets are dropped. */
        OUTBOUND("out");

        private final List<String> chains;

        PartitionMode(String... chains) {
            this.chains = List.of(chains);
        }
    }

    /** @param directory the directory for the sockets of delay switches; its path must be short */
    public VirtualNetwork(int hosts, Path directory) throws IOException, InterruptedException {
        this.directory = directory;
        try {
            createNamespace("s");
            ChildProcesses.runLine("ip -n " + name + "s link add br0 type bridge");
            ChildProcesses.runLine("ip -n " + name + "s link set br0 up");
            for (int host = 0; host < hosts; host++) {
                createNamespace("" + host);
                ChildProcesses.runLine("ip link add eth0 netns " + name + host + " type veth peer name h" + host
                        + " netns " + name + "s");
                ChildProcesses.runLine("ip -n " + name + "s link set h" + host + " master br0 up");
                ChildProcesses.runLine("ip -n " + name + host + " addr add " + address(host) + "/24 dev eth0");
                ChildProcesses.runLine("ip -n " + name + host + " link set eth0 up");
                ChildProcesses.runLine("ip -n " + name + host + " link set lo up");
            }
        } catch (IOException | InterruptedException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private void createNamespace(String suffix) throws IOException, InterruptedException {
        ChildProcesses.runLine("ip netns add " + name + suffix);
        namespaces.add(name + suffix);
    }

    public String address(int host) {
        return SUBNET + (host + 1);
    }

    /** Returns a process builder that runs the command on this host. */
    public ProcessBuilder process(int host, List<String> command) {
        List<String> fullCommand = new ArrayList<>(commandPrefix(host));
        fullCommand.addAll(command);
        return new ProcessBuilder(fullCommand);
    }

    /** Returns the prefix that runs a command on this host. */
    public List<String> commandPrefix(int host) {
        return namespacePrefix("" + host);
    }

    private List<String> namespacePrefix(String suffix) {
        return List.of("nsenter", "--net=/run/netns/" + name + suffix);
    }

    /** Partitions a host from all others until {@link #heal}. */
    public void partition(int host, PartitionMode mode) throws IOException, InterruptedException {
        dropPackets(host, mode, "");
    }

    /** Drops a percentage of a host's packets in both directions. */
    public void dropPackets(int host, int percent) throws IOException, InterruptedException {
        dropPackets(host, PartitionMode.BOTH_WAYS, "numgen random mod 100 < " + percent + " ");
    }

    private void dropPackets(int host, PartitionMode mode, String condition) throws IOException, InterruptedException {
        StringBuilder rules = new StringBuilder("add table inet fault");
        for (String chain : mode.chains) {
            String hook = chain.equals("in") ? "input" : "output";
            rules.append("\nadd chain inet fault " + chain + " { type filter hook " + hook + " priority 0; }");
            rules.append("\nadd rule inet fault " + chain + " " + hook.charAt(0) + "if != lo " + condition + "drop");
        }
        nft(host, rules.toString());
    }

    private void nft(int host, String rules) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(commandPrefix(host));
        command.addAll(List.of("nft", rules));
        ChildProcesses.run(command.toArray(String[]::new));
    }

    /** Adds this latency to a host's traffic in each direction. */
    public void delay(int host, double millis) throws IOException, InterruptedException {
        delays.put(host, new DelayedLink(name + "s", namespacePrefix("s"), host, directory, millis));
    }

    /** Removes all network faults from a host. */
    public void heal(int host) throws IOException, InterruptedException {
        nft(host, "flush ruleset");
        DelayedLink delay = delays.remove(host);
        if (delay != null) {
            delay.close();
        }
    }

    /** Kills all processes on the hosts. */
    void killProcesses() throws IOException, InterruptedException {
        for (String namespace : namespaces) {
            List<ProcessHandle> all = ChildProcesses.runLine("ip netns pids " + namespace)
                    .lines()
                    .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)).stream())
                    .toList();
            all.forEach(ProcessHandle::destroyForcibly);
            CompletableFuture.allOf(all.stream().map(ProcessHandle::onExit).toArray(CompletableFuture[]::new))
                    .completeOnTimeout(
                            null,
                            EXIT_TIMEOUT_SECONDS,
                            TimeUnit.SECONDS) // an orphaned database server may never be reaped
                    .join();
        }
    }

    @Override
    public void close() throws IOException, InterruptedException {
        killProcesses();
        for (DelayedLink delay : delays.values()) {
            delay.close();
        }
        for (String namespace : namespaces) {
            ChildProcesses.runLine("ip netns delete " + namespace);
        }
        namespaces.clear();
    }
}
