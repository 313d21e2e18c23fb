package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.chancery.engine.api.node.Engine;
import org.chancery.ledger.GroupCipher.Rotation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that each group key rotation is recorded exactly once, across restarts. */
class GroupKeyRotationRecordsTest {

    @TempDir
    private Path directory;

    private List<String> rotationRecords(LicenceNodeFixture node) {
        return node.ledger.leaves(0, node.ledger.head().size()).stream()
                .map(leaf -> new String(leaf.publicPart(), StandardCharsets.UTF_8))
                .filter(record -> record.contains("-key-renewed\""))
                .toList();
    }

    private void awaitRecords(LicenceNodeFixture node, int records) {
        long end = System.nanoTime() + LicenceNodeFixture.TIMEOUT.toNanos();
        while (rotationRecords(node).size() < records) {
            assertThat(System.nanoTime()).as("time until it is told").isLessThan(end);
            LockSupport.parkNanos(20_000_000);
        }
    }

    @Test
    void renewalIsRecordedOnceAndTheFirstKeyIsNot() {
        LicenceNodeFixture node = new LicenceNodeFixture(directory);
        node.ledger.generations("00000000000000a1", "00000000000000b2");
        try (Engine engine = node.start()) {
            awaitRecords(node, 1);
            LicenceNodeFixture.assertMatchesLedger(engine);
        }
        node.ledger.generations("00000000000000a1", "00000000000000b2", "00000000000000c3");
        try (Engine engine = node.start()) {
            awaitRecords(node, 2);
            LicenceNodeFixture.assertMatchesLedger(engine);
        }
        assertThat(rotationRecords(node)).hasSize(2);
        assertThat(rotationRecords(node).getFirst())
                .contains("00000000000000b2")
                .doesNotContain("00000000000000a1");
        assertThat(rotationRecords(node).getLast()).contains("00000000000000c3");
        assertThat(rotationRecords(node)).allMatch(record -> record.contains("\"by\":\"operator\""));
    }

    /** The voter and the reason are the only way for a later reader to learn what was compromised. */
    @Test
    void renewalNamesItsReasonAndTheVoters() {
        LicenceNodeFixture node = new LicenceNodeFixture(directory);
        node.ledger.generations("00000000000000a1", "00000000000000b2");
        node.ledger.renewals(
                new Rotation("00000000000000b2", Rotation.Reason.LOST, List.of("voter-2")),
                new Rotation("00000000000000c3", Rotation.Reason.MISSING, List.of("voter-3")));
        for (int starts = 0; starts < 2; starts++) {
            try (Engine engine = node.start()) {
                awaitRecords(node, 2);
                LicenceNodeFixture.assertMatchesLedger(engine);
            }
        }
        assertThat(rotationRecords(node)).hasSize(2);
        assertThat(rotationRecords(node).getFirst())
                .contains("\"type\":\"group-key-renewed\"", "\"reason\":\"lost\"", "\"voters\":[\"voter-2\"]");
        assertThat(rotationRecords(node).getLast())
                .contains("\"type\":\"voter-key-renewed\"", "\"reason\":\"missing\"", "\"voters\":[\"voter-3\"]");
    }
}
