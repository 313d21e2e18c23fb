package org.chancery.ledger.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.chancery.ledger.DiskSpace;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.QuorumConfig;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how three nodes behave as they run out of disk space, and that no data is lost. */
@Tag(Suite.FAULTS)
class FullDiskIT {

    private static final String ORIGIN = "chancery.test/full-disk";
    private static final long FLOOR = 1_000;
    private static final long PLENTY = 10_000;

    @TempDir
    Path temp;

    private final Map<String, AtomicLong> free = new ConcurrentHashMap<>();
    private LocalNodes nodes;

    @BeforeEach
    void start() {
        nodes = LocalNodes.found(ORIGIN, temp);
        nodes.start(this::watched, "voter-1", "voter-2", "voter-3");
        nodes.running()
                .values()
                .forEach(node -> node.ledger().members().orElseThrow().mayLead(true));
    }

    private QuorumConfig watched(String node) {
        AtomicLong left = free.computeIfAbsent(node, first -> new AtomicLong(PLENTY));
        return nodes.config(node).watching(DiskSpace.measured(left::get, FLOOR));
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    private void agree(long size) {
        Records.await(
                "equal heads of " + size + " leaves",
                () -> nodes.running().values().stream()
                        .allMatch(node -> node.ledger().status().head().size() == size
                                && node.ledger()
                                        .status()
                                        .head()
                                        .equals(nodes.get("voter-1")
                                                .ledger()
                                                .status()
                                                .head())));
    }

    @Test
    void theLeadGoesToANodeWithRoomAndASpentVoterStandsAsideAndComesBack() {
        String first = nodes.leader();
        nodes.append(5);
        agree(5);

        free.get(first).set(FLOOR - 1);
        Records.await(
                "another one leads",
                () -> nodes.running().entrySet().stream()
                        .anyMatch(node -> !node.getKey().equals(first)
                                && node.getValue().ledger().writableTerm().isPresent()));
        nodes.append(5);
        agree(10); // below the minimum free space, the node still replicates

        free.get(first).set(FLOOR / 4 - 1);
        LocalGroup spent = nodes.get(first);
        Records.await(
                "it is suspended",
                () -> spent.ledger().status().peers().stream()
                        .anyMatch(peer -> peer.trouble()
                                .filter(why -> why.contains("is suspended"))
                                .isPresent()));
        Records.await("its voter is stopped", () -> spent.slot(first).running().isEmpty());
        assertThatThrownBy(() -> spent.ledger().head())
                .isInstanceOf(LedgerException.Unavailable.class)
                .hasMessageContaining("until its disk has space");
        nodes.append(120); // triggers a snapshot, so the node cannot catch up from the Raft log
        assertThat(spent.ledger().status().head().size()).isEqualTo(10);

        free.get(first).set(PLENTY);
        agree(130);
    }

    /** The leader's commit gate rejects new work, but work in progress can still finish. */
    @Test
    void whereNobodyHasRoomSomebodyStillLeads() {
        free.values().forEach(left -> left.set(FLOOR - 1));
        Records.await( // until then, leadership moves to any node that has not noticed yet
                "each knows that it has no room",
                () -> free.keySet().stream()
                        .noneMatch(
                                node -> nodes.get(node).slot(node).questions().isReady()));
        nodes.append(20);
        agree(20);
    }
}
