package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.chancery.engine.api.node.Engine;
import org.chancery.ledger.proof.NodeSigningKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a signing node signs every record and records its key in the ledger once. */
class SignedRecordsTest {

    @TempDir
    private Path directory;

    private static List<String> records(LicenceNodeFixture node) {
        return node.ledger.leaves(0, node.ledger.head().size()).stream()
                .map(leaf -> new String(leaf.publicPart(), StandardCharsets.UTF_8))
                .toList();
    }

    private static List<String> nodeKeyRecords(LicenceNodeFixture node) {
        return records(node).stream()
                .filter(record -> record.contains("\"type\":\"node-key\""))
                .toList();
    }

    @Test
    void everyRecordIsSignedAndTheStateIsRebuiltFromThem() throws Exception {
        LicenceNodeFixture node = new LicenceNodeFixture(directory);
        NodeSigningKey key = NodeSigningKey.fromFile(
                Files.createDirectories(directory.resolve("own")), "engine-1", NodeSigningKey.Algorithm.SM2);
        for (int starts = 0; starts < 2; starts++) {
            try (Engine engine = node.start(key)) {
                LicenceNodeFixture.submit(engine, "application " + starts);
                long end = System.nanoTime() + LicenceNodeFixture.TIMEOUT.toNanos();
                while (nodeKeyRecords(node).isEmpty()) {
                    assertThat(System.nanoTime()).isLessThan(end);
                    LockSupport.parkNanos(20_000_000);
                }
                LicenceNodeFixture.assertMatchesLedger(engine);
            }
        }
        assertThat(nodeKeyRecords(node))
                .singleElement()
                .satisfies(record -> assertThat(record)
                        .contains("{\"key\":\"" + key.text() + "\",\"node\":\"engine-1\",\"type\":\"node-key\"}"));
        assertThat(records(node))
                .isNotEmpty()
                .allMatch(record -> record.contains(
                        "\"signature\":{\"algorithm\":\"sm2\",\"key\":\"" + key.text() + "\",\"value\":\""));
        // restart without the key, since signing can be switched off again
        long signed = node.ledger.head().size();
        try (Engine engine = node.start()) {
            LicenceNodeFixture.submit(engine, "unsigned");
            LicenceNodeFixture.assertMatchesLedger(engine);
        }
        assertThat(records(node).subList((int) signed, records(node).size()))
                .isNotEmpty()
                .noneMatch(record -> record.contains("\"signature\""));
    }
}
