package org.chancery.ledger.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.UUID;
import java.util.stream.Stream;
import org.chancery.ledger.Entry;
import org.chancery.ledger.Joining;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.Roster;
import org.chancery.ledger.SideLedgers;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests side ledgers in cluster mode, with one voter per node. */
@Tag(Suite.CLUSTER)
class ClusterSidesIT {

    private static final String NAME = "readings";

    @TempDir
    Path temp;

    private LocalNodes nodes;

    @BeforeEach
    void found() {
        nodes = LocalNodes.found("chancery.test/sides", temp);
        nodes.start("voter-1", "voter-2", "voter-3");
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    /** The side ledger is added online. A node that joins later discovers it, catches up and becomes a voter. */
    @Test
    void allNodesKeepItAndThoseThatJoinAndItIsLedWhereTheMainOneIs() {
        nodes.append(Orders.entry(
                SideLedgers.ADDED,
                Records.surely(() -> nodes.ledger(nodes.leader()).sides().told(NAME))));
        appendReadings(30);
        Joining joining = nodes.join("voter-4");
        nodes.append(Orders.entry(Orders.signed(roster("voter-1"), roster("voter-2"), joining.change())));
        assertThat(joining.await(Duration.ofSeconds(60))).isTrue();
        nodes.start("voter-4");
        awaitAll(30, 4);
        nodes.stop(nodes.leader());
        appendReadings(3);
        awaitAll(33, 4);
    }

    /** The node may be compromised, so it is locked out even while a side ledger awaits its replacement. */
    @Test
    void whoWasReplacedIsRefusedAlsoWhileItVotesOnASideLedger() throws IOException {
        nodes.append(Orders.entry(
                SideLedgers.ADDED,
                Records.surely(() -> nodes.ledger(nodes.leader()).sides().told(NAME))));
        appendReadings(3);
        awaitAll(3, 3);
        String leader = nodes.leader();
        String replaced = leader.equals("voter-3") ? "voter-2" : "voter-3";
        Joining joining = nodes.join("voter-4");
        nodes.append(Orders.entry(
                Orders.signed(roster("voter-1"), roster("voter-2"), joining.change(), "remove " + replaced)));
        assertThat(joining.await(Duration.ofSeconds(60))).isTrue();
        VoterFolder successor = new VoterFolder(nodes.folder("voter-4").resolve("voter-4"));
        successor.create();
        Files.createFile(successor.sides().resolve(NAME)); // prevents the side ledger from starting on this node
        nodes.start("voter-4");
        try (LocalGroup gone = nodes.running().remove(replaced)) {
            Records.await("it to be refused", () -> isRefused(gone, leader));
            assertThat(nodes.get(leader)
                            .slot(leader)
                            .required()
                            .sides()
                            .member(NAME)
                            .orElseThrow()
                            .division()
                            .getRaftConf()
                            .getCurrentPeers())
                    .extracting(peer -> peer.getId().toString())
                    .contains(replaced);
        }
    }

    private static boolean isRefused(LocalGroup node, String by) {
        try {
            node.ledger().members().orElseThrow().ask(by, "ready", new byte[0], Duration.ofSeconds(5));
            return false;
        } catch (LedgerException.Unavailable refused) {
            return true;
        }
    }

    private Roster roster(String node) {
        return nodes.ledger(node).members().orElseThrow().roster();
    }

    private void awaitAll(long size, int voting) {
        Records.await(
                size + " readings on all, on which " + voting + " vote",
                () -> nodes.running().values().stream()
                        .allMatch(node -> node.slot(
                                        node.ledger().members().orElseThrow().self())
                                .required()
                                .sides()
                                .member(NAME)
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
        List<Entry> readings = Stream.generate(() -> Records.of(UUID.randomUUID()))
                .limit(count)
                .toList();
        Records.await("somebody to take them", () -> {
            try {
                Ledger side = nodes.ledger(nodes.leader()).sides().ledger(NAME).orElseThrow();
                return side.append(readings, side.writableTerm().orElse(0L)).size() == count;
            } catch (LedgerException | NoSuchElementException notYet) {
                return false;
            }
        });
    }
}
