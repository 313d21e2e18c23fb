package org.chancery.perf.ledger;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The options of the ledger benchmark.
 *
 * @param parts the measurements to run, in order
 * @param outstanding the numbers of concurrent appends to test
 * @param seconds the length of a measurement block
 * @param rounds the rounds of interleaved blocks, after one warm-up round
 * @param bytes the size of an entry and of an etcd value
 * @param leaves the ascending log sizes for measuring opening and proofs; conformance checking uses the first
 * @param directory the directory for temporary data
 * @param etcd the etcd executable, if it is not on the search path
 */
record LedgerBenchOptions(
        List<Part> parts,
        List<Integer> outstanding,
        int seconds,
        int rounds,
        int bytes,
        List<Long> leaves,
        Path directory,
        Optional<Path> etcd) {

    static final String USAGE = """
            ./chancery bench ledger [NAME=VALUE …]
              parts=appends,side,store,verify,judges,witnesses
                                                    what to measure, in this order
              outstanding=1,32,256,1024             appends outstanding
              seconds=8 rounds=5                    interleaved blocks, after one round for warming up
              bytes=1024                            an entry, and a value of etcd
              leaves=1000000,10000000               opened and proven at these sizes, growing; judges at the first
              folder=DIR                            for temporary data (the system's usual one)
              etcd=FILE                             etcd's program (or environment variable CHANCERY_ETCD, or on the PATH)""";

    /** The available measurements. */
    enum Part {
        APPENDS,
        SIDE,
        STORE,
        VERIFY,
        JUDGES,
        WITNESSES
    }

    private static LedgerBenchOptions defaults() {
        return new LedgerBenchOptions(
                List.of(Part.values()),
                List.of(1, 32, 256, 1024),
                8,
                5,
                1024,
                List.of(1_000_000L, 10_000_000L),
                Path.of(System.getProperty("java.io.tmpdir")),
                Optional.ofNullable(System.getenv("CHANCERY_ETCD")).map(Path::of));
    }

    /** @throws IllegalArgumentException if an argument is invalid; the message names it */
    static LedgerBenchOptions parse(String[] arguments) {
        LedgerBenchOptions options = defaults();
        for (String argument : arguments) {
            int equals = argument.indexOf('=');
            if (equals < 1) {
                throw new IllegalArgumentException("'" + argument + "' is not NAME=VALUE");
            }
            try {
                options = options.with(argument.substring(0, equals), argument.substring(equals + 1));
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("'" + argument + "' is not understood", e);
            }
        }
        return options;
    }

    private LedgerBenchOptions with(String name, String value) {
        return switch (name) {
            case "parts" ->
                new LedgerBenchOptions(
                        split(value)
                                .map(part -> Part.valueOf(part.toUpperCase(Locale.ROOT)))
                                .toList(),
                        outstanding,
                        seconds,
                        rounds,
                        bytes,
                        leaves,
                        directory,
                        etcd);
            case "outstanding" ->
                new LedgerBenchOptions(
                        parts,
                        split(value).map(Integer::parseInt).toList(),
                        seconds,
                        rounds,
                        bytes,
                        leaves,
                        directory,
                        etcd);
            case "seconds" ->
                new LedgerBenchOptions(
                        parts, outstanding, parsePositive(value), rounds, bytes, leaves, directory, etcd);
            case "rounds" ->
                new LedgerBenchOptions(
                        parts, outstanding, seconds, parsePositive(value), bytes, leaves, directory, etcd);
            case "bytes" ->
                new LedgerBenchOptions(
                        parts, outstanding, seconds, rounds, parsePositive(value), leaves, directory, etcd);
            case "leaves" ->
                new LedgerBenchOptions(
                        parts,
                        outstanding,
                        seconds,
                        rounds,
                        bytes,
                        split(value).map(Long::parseLong).sorted().toList(),
                        directory,
                        etcd);
            case "folder" ->
                new LedgerBenchOptions(parts, outstanding, seconds, rounds, bytes, leaves, Path.of(value), etcd);
            case "etcd" ->
                new LedgerBenchOptions(
                        parts, outstanding, seconds, rounds, bytes, leaves, directory, Optional.of(Path.of(value)));
            default -> throw new IllegalArgumentException(name);
        };
    }

    private static Stream<String> split(String value) {
        return Stream.of(value.split(","));
    }

    private static int parsePositive(String value) {
        int number = Integer.parseInt(value);
        if (number < 1) {
            throw new IllegalArgumentException(value);
        }
        return number;
    }
}
