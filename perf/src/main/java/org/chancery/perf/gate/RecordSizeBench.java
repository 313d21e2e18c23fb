package org.chancery.perf.gate;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.ledger.raft.storage.DataFiles;

/** Runs a few business registration cases in sequence and reports the size of each kind of record. */
public final class RecordSizeBench {

    private RecordSizeBench() {}

    /** @param file receives the last case's public parts, one per line. */
    public static void run(int count, Optional<Path> file) throws Exception {
        Path directory = Files.createTempDirectory("chancery-bench-records");
        try (LedgerNode ledgerNode = LedgerNode.start(
                        LedgerNodeConfig.singleMachine("bench.chancery/records", directory.resolve("ledger")));
                EngineVariant gated = EngineVariant.gated(
                        "gated", directory.resolve("gated"), ledgerNode.ledger(), ledgerNode.subjectKeys())) {
            RegistrationWorkload load = new RegistrationWorkload(gated.cases(), gated.tasks());
            long last = 0;
            for (int serial = 0; serial < count; serial++) {
                last = ledgerNode.ledger().head().size();
                load.runCase(0, serial);
            }
            RecordSizeReport.of(ledgerNode.ledger(), 0).print();
            if (file.isPresent()) {
                StringBuilder parts = new StringBuilder();
                for (Leaf leaf : ledgerNode
                        .ledger()
                        .leaves(last, ledgerNode.ledger().head().size())) {
                    parts.append(new String(leaf.publicPart(), StandardCharsets.UTF_8))
                            .append('\n');
                }
                Files.writeString(file.get(), parts);
            }
        } finally {
            DataFiles.deleteRecursively(directory);
        }
    }
}
