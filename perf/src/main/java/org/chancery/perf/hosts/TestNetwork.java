package org.chancery.perf.hosts;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * An isolated network with one namespace per host, joined by a bridge in a further namespace. Hosts are numbered from
 * 0.
 */
public final class TestNetwork implements AutoCloseable {

    private static final String NET = "10.77.0.";
    private static final long DYING_SECONDS = 10;

    /** Unique per process, since tests may run in parallel, and short, since interface names are limited. */
    private final String name = "cht" + ProcessHandle.current().pid();

    private final Path folder;
    private final List<String> made = new ArrayList<>();
    private final Map<Integer, Delay> delays = new ConcurrentHashMap<>();

    /** The directions in which a host's packets are dropped. */
    public enum Deaf {
        BOTH_WAYS("in", "out"),
        /** Only incoming packets are dropped. */
        HEARS_NOTHING("in"),
        /** Only outgoing packets are dropped. */
        UNHEARD("out");

        private final List<String> chains;

        Deaf(String... chains) {
            this.chains = List.of(chains);
        }
    }

    /** @param folder the directory for the sockets of delay switches; its path must be short */
    public TestNetwork(int hosts, Path folder) throws IOException, InterruptedException {
        this.folder = folder;
        try {
            namespace("s");
            Shell.line("ip -n " + name + "s link add br0 type bridge");
            Shell.line("ip -n " + name + "s link set br0 up");
            for (int host = 0; host < hosts; host++) {
                namespace("" + host);
                Shell.line("ip link add eth0 netns " + name + host + " type veth peer name h" + host + " netns " + name
                        + "s");
                Shell.line("ip -n " + name + "s link set h" + host + " master br0 up");
                Shell.line("ip -n " + name + host + " addr add " + address(host) + "/24 dev eth0");
                Shell.line("ip -n " + name + host + " link set eth0 up");
                Shell.line("ip -n " + name + host + " link set lo up");
            }
        } catch (IOException | InterruptedException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private void namespace(String of) throws IOException, InterruptedException {
        Shell.line("ip netns add " + name + of);
        made.add(name + of);
    }

    public String address(int host) {
        return NET + (host + 1);
    }

    /** Returns a process builder that runs the command on this host. */
    public ProcessBuilder process(int host, List<String> command) {
        List<String> words = new ArrayList<>(on(host));
        words.addAll(command);
        return new ProcessBuilder(words);
    }

    /** Returns the prefix that runs a command on this host. */
    public List<String> on(int host) {
        return within("" + host);
    }

    private List<String> within(String of) {
        return List.of("nsenter", "--net=/run/netns/" + name + of);
    }

    /** Partitions a host from all others until {@link #heal}. */
    public void cut(int host, Deaf how) throws IOException, InterruptedException {
        lose(host, how, "");
    }

    /** Drops a percentage of a host's packets in both directions. */
    public void lose(int host, int percent) throws IOException, InterruptedException {
        lose(host, Deaf.BOTH_WAYS, "numgen random mod 100 < " + percent + " ");
    }

    private void lose(int host, Deaf how, String which) throws IOException, InterruptedException {
        StringBuilder rules = new StringBuilder("add table inet fault");
        for (String chain : how.chains) {
            String at = chain.equals("in") ? "input" : "output";
            rules.append("\nadd chain inet fault " + chain + " { type filter hook " + at + " priority 0; }");
            rules.append("\nadd rule inet fault " + chain + " " + at.charAt(0) + "if != lo " + which + "drop");
        }
        nft(host, rules.toString());
    }

    private void nft(int host, String rules) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(on(host));
        command.addAll(List.of("nft", rules));
        Shell.run(command.toArray(String[]::new));
    }

    /** Adds this latency to a host's traffic in each direction. */
    public void delay(int host, double millis) throws IOException, InterruptedException {
        delays.put(host, new Delay(name + "s", within("s"), host, folder, millis));
    }

    /** Removes all network faults from a host. */
    public void heal(int host) throws IOException, InterruptedException {
        nft(host, "flush ruleset");
        Delay delay = delays.remove(host);
        if (delay != null) {
            delay.close();
        }
    }

    /** Kills all processes on the hosts. */
    void endProcesses() throws IOException, InterruptedException {
        for (String namespace : made) {
            List<ProcessHandle> all = Shell.line("ip netns pids " + namespace)
                    .lines()
                    .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)).stream())
                    .toList();
            all.forEach(ProcessHandle::destroyForcibly);
            CompletableFuture.allOf(all.stream().map(ProcessHandle::onExit).toArray(CompletableFuture[]::new))
                    .completeOnTimeout(null, DYING_SECONDS, TimeUnit.SECONDS) // an orphaned database server may never be reaped
                    .join();
        }
    }

    @Override
    public void close() throws IOException, InterruptedException {
        endProcesses();
        for (Delay delay : delays.values()) {
            delay.close();
        }
        for (String namespace : made) {
            Shell.line("ip netns delete " + namespace);
        }
        made.clear();
    }
}
