package org.chancery.ledger.raft.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.chancery.ledger.DiskSpace;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerNodeConfig;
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
    private static final long MIN_FREE = 1_000;
    private static final long PLENTY = 10_000;

    @TempDir
    Path temp;

    private final Map<String, AtomicLong> free = new ConcurrentHashMap<>();
    private LedgerClusterFixture nodes;

    @BeforeEach
    void start() {
        nodes = LedgerClusterFixture.bootstrap(ORIGIN, temp);
        nodes.start(this::configWithDiskMonitor, "voter-1", "voter-2", "voter-3");
        nodes.running()
                .values()
                .forEach(node -> node.ledger().messaging().orElseThrow().setLeaderEligible(true));
    }

    private LedgerNodeConfig configWithDiskMonitor(String node) {
        AtomicLong left = free.computeIfAbsent(node, first -> new AtomicLong(PLENTY));
        return nodes.config(node).withDiskSpace(DiskSpace.measuredBy(left::get, MIN_FREE));
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    private void awaitEqualHeads(long size) {
        VoterGroupFixture.await(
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
    void leadershipMovesToANodeWithSpaceAndAFullVoterRejoinsLater() {
        String first = nodes.leader();
        nodes.append(5);
        awaitEqualHeads(5);

        free.get(first).set(MIN_FREE - 1);
        VoterGroupFixture.await(
                "another one leads",
                () -> nodes.running().entrySet().stream()
                        .anyMatch(node -> !node.getKey().equals(first)
                                && node.getValue().ledger().writableTerm().isPresent()));
        nodes.append(5);
        awaitEqualHeads(10); // below the minimum free space, the node still replicates

        free.get(first).set(MIN_FREE / 4 - 1);
        LocalVoterGroup exhausted = nodes.get(first);
        VoterGroupFixture.await(
                "it is suspended",
                () -> exhausted.ledger().status().peers().stream()
                        .anyMatch(peer -> peer.failure()
                                .filter(reason -> reason.contains("is suspended"))
                                .isPresent()));
        VoterGroupFixture.await(
                "its voter is stopped", () -> exhausted.slot(first).running().isEmpty());
        assertThatThrownBy(() -> exhausted.ledger().head())
                .isInstanceOf(LedgerException.Unavailable.class)
                .hasMessageContaining("until its disk has space");
        nodes.append(120); // triggers a snapshot, so the node cannot catch up from the Raft log
        assertThat(exhausted.ledger().status().head().size()).isEqualTo(10);

        free.get(first).set(PLENTY);
        awaitEqualHeads(130);
    }

    /** The leader's commit gate rejects new work, but work in progress can still finish. */
    @Test
    void leaderIsElectedEvenIfAllDisksAreLow() {
        free.values().forEach(left -> left.set(MIN_FREE - 1));
        VoterGroupFixture.await( // until then, leadership moves to any node that has not noticed yet
                "each knows that it has no room",
                () -> free.keySet().stream()
                        .noneMatch(node -> nodes.get(node).slot(node).rpc().isReady()));
        nodes.append(20);
        awaitEqualHeads(20);
    }
}
