package org.chancery;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.ShardedEngine;
import org.chancery.engine.fixtures.RetryingClient;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

/** Audits three shards, of which the second has lost two of its three voters. */
@Tag(Suite.CLUSTER)
class ShardAuditIT {

    private static final RetryingClient RETRY = new RetryingClient(Duration.ofMinutes(2));

    @TempDir
    private Path data;

    @Test
    void shardWithoutAQuorumIsReportedAndTheOthersAreAudited() throws IOException {
        runWithShards("east", "west");
        for (String voter : List.of("voter-2", "voter-3")) {
            Path ledger = data.resolve(voter).resolve("sides/east");
            FileSystemUtils.deleteRecursively(ledger);
            Files.createFile(ledger); // prevents the voter from recreating that ledger
        }

        CommandRun audit = CommandRun.of(out ->
                new AuditCommand(Locale.ENGLISH, out, out, ShardAuditIT::timeoutFor).run(List.of(data.toString())));

        assertThat(audit.text())
                .containsSubsequence(
                        "Shard main", "agree", "Shard east", "Not audited", "ledger east", "Shard west", "agree")
                .containsOnlyOnce("Not audited");
        assertThat(audit.exit()).as(audit.text()).isEqualTo(AuditCommand.FAILED);
    }

    /** Shortens only the wait that must time out, so the other shards are still audited on a slow machine. */
    private static Duration timeoutFor(String shard) {
        return shard.equals("east") ? Duration.ofSeconds(3) : LedgerCatchUp.TIMEOUT;
    }

    private void runWithShards(String... names) throws IOException {
        EngineConfig.Database database = new EngineConfig.Database.H2(data.resolve("engine/h2"));
        EngineConfig config = new EngineConfig("engine-1", database, Clock.systemUTC(), List.of(), Map.of(), false)
                .withDataDirectory(data.resolve("engine"));
        try (DataDirectory directory = DataDirectory.acquire(data);
                LedgerNode quorum =
                        LedgerNode.start(LedgerNodeConfig.singleMachine("chancery.local/main", directory.path()));
                ShardedEngine engine = ShardedEngine.start(config, quorum.ledger(), quorum.subjectKeys())) {
            for (String name : names) {
                RETRY.addShard(engine.shards(), name, name);
                RETRY.call(() -> engine.shards().engine(name));
            }
        }
    }
}
