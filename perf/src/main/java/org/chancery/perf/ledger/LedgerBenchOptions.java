package org.chancery.perf.ledger;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options of {@code ./chancery bench ledger}. */
public final class LedgerBenchOptions {

    /** The available measurements. */
    enum Part {
        APPENDS,
        SIDE,
        STORE,
        VERIFY,
        CONFORMANCE,
        WITNESSES
    }

    @Option(names = "--parts", split = ",", description = "The measurements to run, in order.")
    List<Part> parts = List.of(Part.values());

    @Option(names = "--outstanding", split = ",", description = "The numbers of concurrent appends to test.")
    List<Integer> outstanding = List.of(1, 32, 256, 1024);

    @Option(names = "--seconds", description = "The length of a measurement block.")
    int seconds = 8;

    @Option(names = "--rounds", description = "The rounds of interleaved blocks, after one warm-up round.")
    int rounds = 5;

    @Option(names = "--bytes", description = "The size of an entry and of an etcd value.")
    int bytes = 1024;

    @Option(names = "--leaves", split = ",", description = "The log sizes for store; conformance uses the smallest.")
    private List<Long> leaves = List.of(1_000_000L, 10_000_000L);

    @Option(names = "--directory", description = "The directory for temporary data.")
    Path directory = Path.of(System.getProperty("java.io.tmpdir"));

    @Option(names = "--etcd", defaultValue = "${env:CHANCERY_ETCD}", description = "etcd, if it is not on the PATH.")
    Optional<Path> etcd = Optional.empty();

    @Option(names = "--help", usageHelp = true, description = "Show this help.")
    private boolean help;

    /** Returns the log sizes in ascending order. */
    List<Long> leaves() {
        return leaves.stream().sorted().toList();
    }
}
