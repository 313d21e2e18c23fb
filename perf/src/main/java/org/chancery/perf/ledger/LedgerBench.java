package org.chancery.perf.ledger;

import java.nio.file.Files;
import java.nio.file.Path;
import org.chancery.ledger.raft.storage.DataFiles;
import org.chancery.perf.MachineInfo;
import org.chancery.perf.gate.WitnessOverheadBench;

/** {@code ./chancery bench ledger}: see {@link LedgerBenchOptions} for the arguments. */
public final class LedgerBench {

    private LedgerBench() {}

    public static void run(LedgerBenchOptions options) throws Exception {
        Path directory = Files.createTempDirectory(options.directory, "chancery-bench-ledger");
        try {
            System.out.println(MachineInfo.describe(directory));
            System.out.println("parts: " + options.parts);
            for (LedgerBenchOptions.Part part : options.parts) {
                System.out.println();
                switch (part) {
                    case APPENDS -> new AppendThroughputBench(options, directory.resolve("appends")).run();
                    case STORE -> new LogStoreBench(options, directory.resolve("store")).run();
                    case SIDE -> new SideLedgerBench(options, directory.resolve("side")).run();
                    case VERIFY -> new ReceiptVerificationBench(directory.resolve("verify")).run();
                    case CONFORMANCE ->
                        ConformanceCostBench.run(
                                directory.resolve("conformance"),
                                options.leaves().getFirst());
                    case WITNESSES ->
                        WitnessOverheadBench.run(directory.resolve("witnesses"), options.seconds, options.rounds);
                }
            }
        } finally {
            DataFiles.deleteRecursively(directory);
        }
    }
}
