package org.chancery.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.PortAllocator;
import org.chancery.ledger.SigningConfig;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.ledger.raft.cluster.ClusterSetup;
import org.chancery.startup.DataDirectory;
import org.chancery.terminal.ExitCodes;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Audits one stopped node of a cluster while the others keep running. */
@Tag(Suite.CLUSTER)
class ClusterAuditIT {

    private static final String ORIGIN = "chancery.test/audited";

    @TempDir
    private Path temp;

    private LedgerNode start(ClusterSetup.NodeSpec seat) {
        return LedgerNode.start(new LedgerNodeConfig(ORIGIN, seat.data(), List.of(), Duration.ofSeconds(4), 0));
    }

    @Test
    void stoppedNodeIsAuditedWhileOthersRun() throws IOException {
        List<ClusterSetup.NodeSpec> seats = new ArrayList<>();
        for (int node = 1; node <= 3; node++) {
            Path directory = temp.resolve("node-" + node);
            DataDirectory.acquire(directory).close(); // creates it with owner-only permissions
            seats.add(new ClusterSetup.NodeSpec(directory, "127.0.0.1", PortAllocator.next()));
        }
        ClusterSetup.bootstrap(ORIGIN, seats, SigningConfig.ED25519_ONLY);
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        CompletableFuture<LedgerNode> other = CompletableFuture.supplyAsync(() -> start(seats.get(1)));
        try (LedgerNode first = start(seats.get(0));
                LedgerNode second = other.join();
                PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8)) {
            first.ledger().messaging().orElseThrow().setLeaderEligible(true);
            second.ledger().messaging().orElseThrow().setLeaderEligible(true);
            start(seats.get(2)).close(); // has run once and is now stopped
            int code = CommandRun.cli(Locale.ENGLISH, out, out)
                    .execute(
                            "audit",
                            "--data=" + seats.get(2).data(),
                            "--conformance",
                            "--set=chancery.origin=" + ORIGIN);
            assertThat(code).as(output.toString(StandardCharsets.UTF_8)).isEqualTo(ExitCodes.OK);
        }
    }
}
