package org.chancery.perf.hosts;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.chancery.perf.ChildProcesses;

/**
 * A link with added latency between a host and the bridge. Kernels without netem cannot delay packets, so they pass
 * through a process (wirefilter) between two tap devices.
 */
final class DelayedLink implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final String namespace;
    private final int host;
    private final Process tap;
    private final Process filter;

    /** @param commandPrefix the prefix that runs a command in the bridge's namespace */
    DelayedLink(String namespace, List<String> commandPrefix, int host, Path directory, double millis)
            throws IOException, InterruptedException {
        this.namespace = namespace;
        this.host = host;
        Path socket = directory.resolve("delay-" + host);
        Path log = directory.resolve("delay-" + host + ".out");
        for (String end : List.of("a", "b")) {
            ip("tuntap add dev " + end + host + " mode tap");
            ip("link set " + end + host + " up");
        }
        ip("link add d" + host + " type bridge");
        ip("link set d" + host + " up");
        tap = start(commandPrefix, log, "vde_switch", "--hub", "--tap", "a" + host, "--sock", socket.toString());
        ChildProcesses.awaitReady(tap, log, TIMEOUT, () -> Files.exists(socket.resolve("ctl")));
        filter =
                start(commandPrefix, log, "wirefilter", "-v", socket + ":tap://b" + host, "-d", String.valueOf(millis));
        ip("link set a" + host + " master d" + host);
        ip("link set b" + host + " master br0");
        ip("link set h" + host + " master d" + host);
    }

    /** Starts a process and keeps its stdin open, because both tools exit when it closes. */
    private static Process start(List<String> commandPrefix, Path log, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(commandPrefix);
        command.addAll(List.of(arguments));
        return ChildProcesses.start(new ProcessBuilder(command), log);
    }

    private void ip(String arguments) throws IOException, InterruptedException {
        ChildProcesses.runLine("ip -n " + namespace + " " + arguments);
    }

    @Override
    public void close() throws IOException, InterruptedException {
        ip("link set h" + host + " master br0");
        filter.destroy();
        tap.destroy();
        filter.waitFor();
        tap.waitFor();
        for (String prefix : List.of("a", "b", "d")) {
            ip("link delete " + prefix + host);
        }
    }
}
