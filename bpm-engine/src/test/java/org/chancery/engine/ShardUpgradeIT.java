package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.LicenceNode.until;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.Quorum;
import org.chancery.ledger.QuorumConfig;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Suite.CLUSTER)
class ShardUpgradeIT {

    @TempDir
    private Path temp;

    @Test
    void aFurtherShardFollowsTheVersionOfTheMainOne() throws Exception {
        Path folder = temp.resolve("engine-1");
        QuorumConfig config = new QuorumConfig("chancery.test/main", temp, List.of(0, 0, 0), Duration.ofSeconds(20), 0);
        try (Quorum quorum = Quorum.start(config);
                ReleasedNode node = new NodeOfThisRelease(folder, "", quorum.ledger(), quorum.personKeys()).start()) {
            node.addShard("east");
            until("the shard runs", () -> node.inForceByShard().size() == 2);
        }
        try (Quorum quorum = Quorum.start(config);
                NextRelease next = new NextRelease();
                ReleasedNode node = next.node(folder, "", quorum.ledger(), quorum.personKeys())
                        .start()) {
            List<Integer> both = List.of(NextRelease.VERSION, NextRelease.VERSION);
            until("both have gone over", () -> node.inForceByShard().equals(both));
            Ledger east = quorum.ledger().sides().ledger("east").orElseThrow();
            assertThat(east.leaves(0, east.head().size()))
                    .map(leaf -> new String(leaf.publicPart(), StandardCharsets.UTF_8))
                    .filteredOn(record -> record.contains("\"kind\":\"schema\""))
                    .hasSize(1);
        }
    }
}
