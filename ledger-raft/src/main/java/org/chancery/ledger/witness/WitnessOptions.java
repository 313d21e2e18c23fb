package org.chancery.ledger.witness;

import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** The command line of {@link WitnessCommand}. */
record WitnessOptions(
        String org,
        List<URI> logs,
        Optional<InetSocketAddress> listen,
        Path data,
        Optional<String> key,
        Optional<Path> keyFile,
        Duration interval,
        List<URI> peers,
        boolean once) {

    static final Path DEFAULT_DATA = Path.of("witness");

    private static final int MAX_PORT = 65_535;

    /** The command line is invalid. The reason is a message bundle key. */
    static final class UsageException extends Exception {
        private final String key;
        private final transient Object[] values;

        UsageException(String key, Object... values) {
            super(key);
            this.key = key;
            this.values = values;
        }

        String describe(WitnessMessages messages) {
            return messages.format(key, values);
        }

        /** Returns whether to print the usage text as well. */
        boolean shouldPrintUsage() {
            return key.equals("error.option") || key.equals("error.nothing");
        }
    }

    private static final class Builder {
        private Optional<String> org = Optional.empty();
        private final List<URI> logs = new ArrayList<>();
        private Optional<InetSocketAddress> listen = Optional.empty();
        private Path data = DEFAULT_DATA;
        private Optional<String> key = Optional.empty();
        private Optional<Path> keyFile = Optional.empty();
        private Duration interval = Duration.ofSeconds(10);
        private final List<URI> peers = new ArrayList<>();
        private boolean once;
    }

    static WitnessOptions parse(List<String> arguments) throws UsageException {
        Builder builder = new Builder();
        Iterator<String> rest = arguments.iterator();
        while (rest.hasNext()) {
            String option = rest.next();
            if (option.equals("--once")) {
                builder.once = true;
            } else {
                if (!rest.hasNext()) {
                    throw new UsageException("error.option", option);
                }
                applyOption(builder, option, rest.next());
            }
        }
        boolean follows = !builder.logs.isEmpty();
        if (!follows && (builder.listen.isEmpty() || builder.once || !builder.peers.isEmpty())) {
            throw new UsageException("error.nothing");
        }
        String org = builder.org.orElseThrow(() -> new UsageException("error.org"));
        return new WitnessOptions(
                org,
                List.copyOf(builder.logs),
                builder.listen,
                builder.data,
                builder.key,
                builder.keyFile,
                builder.interval,
                List.copyOf(builder.peers),
                builder.once);
    }

    private static void applyOption(Builder builder, String option, String value) throws UsageException {
        try {
            switch (option) {
                case "--org" -> builder.org = Optional.of(value);
                case "--log" -> addLog(builder, parseUrl(value));
                case "--listen" -> builder.listen = Optional.of(parseAddress(value));
                case "--data" -> builder.data = Path.of(value);
                case "--key" -> builder.key = Optional.of(value);
                case "--key-file" -> builder.keyFile = Optional.of(Path.of(value));
                case "--peer" -> builder.peers.add(parseUrl(value));
                case "--every" -> builder.interval = parseSeconds(value);
                default -> throw new UsageException("error.option", option);
            }
        } catch (IllegalArgumentException e) {
            throw new UsageException("error.option", option + " " + value);
        }
    }

    /** Adds a log; allows one main log and each shard once. */
    private static void addLog(Builder builder, URI log) {
        if (builder.logs.stream().map(RemoteLogMonitor::shard).anyMatch(RemoteLogMonitor.shard(log)::equals)) {
            throw new IllegalArgumentException(log.toString());
        }
        builder.logs.add(log);
    }

    private static URI parseUrl(String value) {
        URI uri = URI.create(value);
        if (uri.getHost() == null || !("http".equals(uri.getScheme()) || "https".equals(uri.getScheme()))) {
            throw new IllegalArgumentException(value);
        }
        return uri;
    }

    /** Parses a listen address, defaulting to loopback. */
    private static InetSocketAddress parseAddress(String value) {
        int colon = value.lastIndexOf(':');
        int port = Integer.parseInt(value.substring(colon + 1));
        if (port < 0 || port > MAX_PORT) {
            throw new IllegalArgumentException(value);
        }
        return new InetSocketAddress(colon < 0 ? "127.0.0.1" : value.substring(0, colon), port);
    }

    private static Duration parseSeconds(String value) {
        long seconds = Long.parseLong(value);
        if (seconds < 1) {
            throw new IllegalArgumentException(value);
        }
        return Duration.ofSeconds(seconds);
    }
}
