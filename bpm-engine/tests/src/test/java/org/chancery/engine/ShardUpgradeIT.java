package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.LicenceNodeFixture.awaitCondition;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Suite.CLUSTER)
class ShardUpgradeIT {

    @TempDir
    private Path temp;

    @Test
    void furtherShardFollowsTheVersionOfTheMainOne() throws Exception {
        Path directory = temp.resolve("engine-1");
        LedgerNodeConfig config =
                new LedgerNodeConfig("chancery.test/main", temp, List.of(0, 0, 0), Duration.ofSeconds(20), 0);
        try (LedgerNode ledgerNode = LedgerNode.start(config);
                VersionedNode node = new LoadedVersionNodeFixture(
                                directory, "", ledgerNode.ledger(), ledgerNode.subjectKeys())
                        .start()) {
            node.addShard("east");
            awaitCondition("the shard runs", () -> node.activeVersionsByShard().size() == 2);
        }
        try (LedgerNode ledgerNode = LedgerNode.start(config);
                NextVersionClassLoader next = new NextVersionClassLoader();
                VersionedNode node = next.createNode(directory, "", ledgerNode.ledger(), ledgerNode.subjectKeys())
                        .start()) {
            List<Integer> both = List.of(NextVersionClassLoader.VERSION, NextVersionClassLoader.VERSION);
            awaitCondition(
                    "both have gone over", () -> node.activeVersionsByShard().equals(both));
            Ledger east = ledgerNode.ledger().sideLedgers().ledger("east").orElseThrow();
            assertThat(east.leaves(0, east.head().size()))
                    .map(leaf -> new String(leaf.publicPart(), StandardCharsets.UTF_8))
                    .filteredOn(record -> record.contains("\"kind\":\"schema\""))
                    .hasSize(1);
        }
    }
}
