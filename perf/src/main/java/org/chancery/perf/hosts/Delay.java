package org.chancery.perf.hosts;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A link with added latency between a host and the bridge. Kernels without netem cannot delay packets, so they pass
 * through a process (wirefilter) between two tap devices.
 */
final class Delay implements AutoCloseable {

    private static final long PATIENCE_SECONDS = 5;

    private final String namespace;
    private final int host;
    private final Process tap;
    private final Process filter;

    /** @param within the prefix that runs a command in the bridge's namespace */
    Delay(String namespace, List<String> within, int host, Path folder, double millis)
            throws IOException, InterruptedException {
        this.namespace = namespace;
        this.host = host;
        Path socket = folder.resolve("delay-" + host);
        Path log = folder.resolve("delay-" + host + ".out");
        for (String end : List.of("a", "b")) {
            ip("tuntap add dev " + end + host + " mode tap");
            ip("link set " + end + host + " up");
        }
        ip("link add d" + host + " type bridge");
        ip("link set d" + host + " up");
        tap = start(within, log, "vde_switch", "--hub", "--tap", "a" + host, "--sock", socket.toString());
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
        while (!Files.exists(socket.resolve("ctl"))) {
            if (System.nanoTime() > end || !tap.isAlive()) {
                throw new IOException("the switch that delays did not start; see " + log);
            }
            TimeUnit.MILLISECONDS.sleep(10);
        }
        filter = start(within, log, "wirefilter", "-v", socket + ":tap://b" + host, "-d", String.valueOf(millis));
        ip("link set a" + host + " master d" + host);
        ip("link set b" + host + " master br0");
        ip("link set h" + host + " master d" + host);
    }

    /** Starts a process and keeps its stdin open, because both tools exit when it closes. */
    private static Process start(List<String> within, Path log, String... words) throws IOException {
        List<String> command = new ArrayList<>(within);
        command.addAll(List.of(words));
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
    }

    private void ip(String words) throws IOException, InterruptedException {
        Shell.line("ip -n " + namespace + " " + words);
    }

    @Override
    public void close() throws IOException, InterruptedException {
        ip("link set h" + host + " master br0");
        filter.destroy();
        tap.destroy();
        filter.waitFor();
        tap.waitFor();
        for (String made : List.of("a", "b", "d")) {
            ip("link delete " + made + host);
        }
    }
}
