package org.chancery.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.chancery.OfflineShard;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.fixtures.RetryingClient;
import org.chancery.engine.fixtures.TestEngines;
import org.chancery.engine.node.ShardedEngine;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.startup.DataDirectory;
import org.chancery.terminal.ExitCodes;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;
import picocli.CommandLine;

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

        CommandRun audit = CommandRun.capture(out -> {
            CommandLine cli = CommandRun.cli(Locale.ENGLISH, out, out);
            AuditCommand command = cli.getSubcommands().get("audit").getCommand();
            command.quorumTimeout = ShardAuditIT::timeoutFor;
            return cli.execute("audit", "--data=" + data);
        });

        assertThat(audit.text())
                .containsSubsequence(
                        "Shard main", "agree", "Shard east", "Not audited", "ledger east", "Shard west", "agree")
                .containsOnlyOnce("Not audited");
        assertThat(audit.exit()).as(audit.text()).isEqualTo(ExitCodes.FAILED);
    }

    /** Shortens only the wait that must time out, so the other shards are still audited on a slow machine. */
    private static Duration timeoutFor(String shard) {
        return shard.equals("east") ? Duration.ofSeconds(3) : OfflineShard.QUORUM_TIMEOUT;
    }

    private void runWithShards(String... names) throws IOException {
        EngineConfig.Database database = new EngineConfig.Database.H2(data.resolve("engine/h2"));
        EngineConfig config = TestEngines.config(database).withDataDirectory(data.resolve("engine"));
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
