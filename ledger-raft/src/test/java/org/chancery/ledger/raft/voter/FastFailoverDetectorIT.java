package org.chancery.ledger.raft.voter;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.chancery.ledger.AppendResult;
import org.chancery.ledger.PortAllocator;
import org.chancery.ledger.raft.consensus.RaftSettings;
import org.chancery.ledger.raft.consensus.RaftSettings.Timeouts;
import org.chancery.ledger.raft.group.LedgerClusterFixture;
import org.chancery.ledger.raft.group.LocalVoterGroup;
import org.chancery.ledger.raft.group.VoterGroupFixture;
import org.chancery.ledger.raft.membership.LoopbackPorts;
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
class FastFailoverDetectorIT {

    private static final Timeouts NEVER = new Timeouts(Timeouts.CLUSTER.min(), Duration.ofDays(7));
    private static final String FIRST = "voter-1";

    @TempDir
    Path temp;

    private LedgerClusterFixture nodes;

    @BeforeEach
    void bootstrap() {
        nodes = LedgerClusterFixture.bootstrap(
                "chancery.test/succession",
                temp,
                node -> node.equals(FIRST) ? new RaftSettings(50) : new RaftSettings(50, NEVER, NEVER));
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    @Test
    void deadLeaderIsReplacedWithoutWaitingForATimeout() {
        start();
        AppendResult written = nodes.append(VoterGroupFixture.entry(UUID.randomUUID()));

        nodes.stop(FIRST);

        String next = nodes.leader();
        assertThat(nodes.ledger(next).find(written.id())).contains(written);
        assertThat(nodes.findSubjectKey(next, "p-1")).isPresent();
    }

    /** Otherwise a firewall between two nodes would force one leader change after another. */
    @Test
    void singleNodesSuspicionStartsNoElection() throws InterruptedException {
        start();
        for (LocalVoterGroup node : nodes.running().values()) {
            node.ledger().messaging().orElseThrow().registerHandler(FastFailoverDetector.TOPIC, request -> new byte[0]);
        }

        nodes.stop(FIRST);
        TimeUnit.MILLISECONDS.sleep(2 * NEVER.min().toMillis());

        assertThat(nodes.running().values())
                .allMatch(
                        node -> node.ledger().messaging().orElseThrow().leader().equals(Optional.of(FIRST)));
    }

    @Test
    void pausedProcessIsNotTreatedAsDead() throws IOException {
        InetSocketAddress address = InetSocketAddress.createUnresolved(LoopbackPorts.HOST, PortAllocator.next());
        try (ServerSocket unresponsive = new ServerSocket()) {
            unresponsive.bind(new InetSocketAddress(LoopbackPorts.HOST, address.getPort()));
            assertThat(FastFailoverDetector.refusesConnection(address)).isFalse();
        }
        assertThat(FastFailoverDetector.refusesConnection(address)).isTrue();
    }

    private void start() {
        nodes.start(FIRST, "voter-2", "voter-3");
        nodes.ledger(FIRST).messaging().orElseThrow().setLeaderEligible(true);
        VoterGroupFixture.await(
                "the first one is given the lead", () -> nodes.leader().equals(FIRST));
        VoterGroupFixture.createKeyWithRetry(nodes.get(FIRST).subjectKeys(), "p-1");
        VoterGroupFixture.await(
                "all have the key",
                () -> nodes.running().keySet().stream()
                        .allMatch(node -> nodes.findSubjectKey(node, "p-1").isPresent()));
    }
}
