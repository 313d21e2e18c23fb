package org.chancery.ledger.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.chancery.ledger.Committed;
import org.chancery.ledger.TrialPorts;
import org.chancery.ledger.raft.RaftSettings.Timeouts;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The first node leads. The others' election timeouts range up to a week, so any election among them is due to fast
 * failover.
 */
@Tag(Suite.CLUSTER)
class SuccessionIT {

    private static final Timeouts NEVER = new Timeouts(Timeouts.CLUSTER.min(), Duration.ofDays(7));
    private static final String FIRST = "voter-1";

    @TempDir
    Path temp;

    private LocalNodes nodes;

    @BeforeEach
    void found() {
        nodes = LocalNodes.found(
                "chancery.test/succession",
                temp,
                node -> node.equals(FIRST) ? new RaftSettings(50) : new RaftSettings(50, NEVER, NEVER));
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    @Test
    void aLeaderWhoseProcessHasEndedIsFollowedWithoutATimeOut() {
        start();
        Committed written = nodes.append(Records.of(UUID.randomUUID()));

        nodes.stop(FIRST);

        String next = nodes.leader();
        assertThat(nodes.ledger(next).find(written.id())).contains(written);
        assertThat(nodes.key(next, "p-1")).isPresent();
    }

    /** Otherwise a firewall between two nodes would force one leader change after another. */
    @Test
    void nobodyStandsWhoIsAloneInFindingItGone() throws InterruptedException {
        start();
        for (LocalGroup node : nodes.running().values()) {
            node.ledger().members().orElseThrow().answer(Succession.TOPIC, stillHearsIt -> new byte[0]);
        }

        nodes.stop(FIRST);
        TimeUnit.MILLISECONDS.sleep(2 * NEVER.min().toMillis());

        assertThat(nodes.running().values())
                .allMatch(node -> node.ledger().members().orElseThrow().leader().equals(Optional.of(FIRST)));
    }

    @Test
    void aProcessThatIsPausedIsNotGone() throws IOException {
        InetSocketAddress address = InetSocketAddress.createUnresolved(Loopback.HOST, TrialPorts.next());
        try (ServerSocket acceptsNobody = new ServerSocket()) {
            acceptsNobody.bind(new InetSocketAddress(Loopback.HOST, address.getPort()));
            assertThat(Succession.refuses(address)).isFalse();
        }
        assertThat(Succession.refuses(address)).isTrue();
    }

    private void start() {
        nodes.start(FIRST, "voter-2", "voter-3");
        nodes.ledger(FIRST).members().orElseThrow().mayLead(true);
        Records.await("the first one is given the lead", () -> nodes.leader().equals(FIRST));
        Records.createSurely(nodes.get(FIRST).personKeys(), "p-1");
        Records.await(
                "all have the key",
                () -> nodes.running().keySet().stream()
                        .allMatch(node -> nodes.key(node, "p-1").isPresent()));
    }
}
