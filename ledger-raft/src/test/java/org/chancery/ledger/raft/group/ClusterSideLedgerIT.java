package org.chancery.ledger.raft.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.UUID;
import java.util.stream.Stream;
import org.chancery.ledger.ClusterMembership;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.SideLedgerService;
import org.chancery.ledger.raft.cluster.MembershipEntryFixture;
import org.chancery.ledger.raft.cluster.PendingJoin;
import org.chancery.ledger.raft.storage.VoterDirectory;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests side ledgers in cluster mode, with one voter per node. */
@Tag(Suite.CLUSTER)
class ClusterSideLedgerIT {

    private static final String NAME = "readings";

    @TempDir
    Path temp;

    private LedgerClusterFixture nodes;

    @BeforeEach
    void bootstrap() {
        nodes = LedgerClusterFixture.bootstrap("chancery.test/sides", temp);
        nodes.start("voter-1", "voter-2", "voter-3");
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    /** The side ledger is added online. A node that joins later discovers it, catches up and becomes a voter. */
    @Test
    void sideLedgerIsOnAllNodesAndSharesTheMainLeader() {
        nodes.append(MembershipEntryFixture.entry(
                SideLedgerService.ADDED,
                VoterGroupFixture.retry(
                        () -> nodes.ledger(nodes.leader()).sideLedgers().addLedgerFields(NAME))));
        appendReadings(30);
        PendingJoin joining = nodes.join("voter-4");
        nodes.append(MembershipEntryFixture.entry(
                MembershipEntryFixture.approvedChange(membership("voter-1"), membership("voter-2"), joining.change())));
        assertThat(joining.await(Duration.ofSeconds(60))).isTrue();
        nodes.start("voter-4");
        awaitAll(30, 4);
        nodes.stop(nodes.leader());
        appendReadings(3);
        awaitAll(33, 4);
    }

    /** The node may be compromised, so it is locked out even while a side ledger awaits its replacement. */
    @Test
    void replacedNodeIsRejectedEvenWhileItVotesOnASideLedger() throws IOException {
        nodes.append(MembershipEntryFixture.entry(
                SideLedgerService.ADDED,
                VoterGroupFixture.retry(
                        () -> nodes.ledger(nodes.leader()).sideLedgers().addLedgerFields(NAME))));
        appendReadings(3);
        awaitAll(3, 3);
        String leader = nodes.leader();
        String replaced = leader.equals("voter-3") ? "voter-2" : "voter-3";
        PendingJoin joining = nodes.join("voter-4");
        nodes.append(MembershipEntryFixture.entry(MembershipEntryFixture.approvedChange(
                membership("voter-1"), membership("voter-2"), joining.change(), "remove " + replaced)));
        assertThat(joining.await(Duration.ofSeconds(60))).isTrue();
        VoterDirectory successor = new VoterDirectory(nodes.directory("voter-4").resolve("voter-4"));
        successor.create();
        Files.createFile(successor.sideLedgers().resolve(NAME)); // prevents the side ledger from starting on this node
        nodes.start("voter-4");
        try (LocalVoterGroup removed = nodes.running().remove(replaced)) {
            VoterGroupFixture.await("it to be refused", () -> isRejected(removed, leader));
            assertThat(nodes.get(leader)
                            .slot(leader)
                            .requireRunning()
                            .sideLedgers()
                            .replica(NAME)
                            .orElseThrow()
                            .division()
                            .getRaftConf()
                            .getCurrentPeers())
                    .extracting(peer -> peer.getId().toString())
                    .contains(replaced);
        }
    }

    private static boolean isRejected(LocalVoterGroup node, String by) {
        try {
            node.ledger().messaging().orElseThrow().request(by, "ready", new byte[0], Duration.ofSeconds(5));
            return false;
        } catch (LedgerException.Unavailable rejected) {
            return true;
        }
    }

    private ClusterMembership membership(String node) {
        return nodes.ledger(node).messaging().orElseThrow().membership();
    }

    private void awaitAll(long size, int voting) {
        VoterGroupFixture.await(
                size + " readings on all, on which " + voting + " vote",
                () -> nodes.running().values().stream()
                        .allMatch(node -> node.slot(
                                        node.ledger().messaging().orElseThrow().self())
                                .requireRunning()
                                .sideLedgers()
                                .replica(NAME)
                                .filter(side -> side.store().size() == size)
                                .filter(side -> side.division()
                                                .getRaftConf()
                                                .getCurrentPeers()
                                                .size()
                                        == voting)
                                .isPresent()));
    }

    /** Appends on the main ledger's leader. Retries are idempotent. */
    private void appendReadings(int count) {
        List<LedgerEntry> readings = Stream.generate(() -> VoterGroupFixture.entry(UUID.randomUUID()))
                .limit(count)
                .toList();
        VoterGroupFixture.await("somebody to take them", () -> {
            try {
                Ledger side =
                        nodes.ledger(nodes.leader()).sideLedgers().ledger(NAME).orElseThrow();
                return side.append(readings, side.writableTerm().orElse(0L)).size() == count;
            } catch (LedgerException | NoSuchElementException notYet) {
                return false;
            }
        });
    }
}
