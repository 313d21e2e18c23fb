package org.chancery.ledger.raft.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.chancery.ledger.log.FaultyDisk;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.raft.group.VoterGroupFixture;
import org.chancery.ledger.raft.transport.LeafTransfer;
import org.chancery.testkit.TestSeed;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Raft may purge its log up to the latest snapshot that the state machine reports. Every leaf in that snapshot must
 * therefore survive a power loss, however the snapshot was created (invariant I2).
 */
class SnapshotDurabilityTest {

    private static final long TERM = 3;
    private static final int LEAVES = 20;

    /** A power loss damages unsynced data at random, and sometimes not at all. */
    private static final int POWER_LOSSES = 8;

    private final Random random = new Random(TestSeed.get());

    @TempDir
    private Path directory;

    private LogStore leader;

    @BeforeEach
    void openLeader() {
        leader = LogStore.open(directory.resolve("leader"));
        appendLeaves(leader);
    }

    @AfterEach
    void closeLeader() {
        leader.close();
    }

    @Test
    void snapshotTakenLocallySurvivesPowerLoss() throws IOException {
        assertSnapshotSurvivesPowerLoss(store -> {
            LedgerStateMachine machine = machine(store);
            appendLeaves(store);
            machine.takeSnapshot();
            return machine;
        });
    }

    @Test
    void snapshotInstalledFromLeaderSurvivesPowerLoss() throws IOException {
        assertSnapshotSurvivesPowerLoss(store -> {
            LedgerStateMachine machine = machine(store);
            machine.notifyInstallSnapshotFromLeader(
                            RoleInfoProto.getDefaultInstance(), TermIndex.valueOf(TERM, LEAVES + 1))
                    .join();
            return machine;
        });
    }

    @Test
    void snapshotReportedAtStartupSurvivesPowerLoss() throws IOException {
        assertSnapshotSurvivesPowerLoss(store -> {
            appendLeaves(store);
            return machine(store);
        });
    }

    private void assertSnapshotSurvivesPowerLoss(Function<LogStore, LedgerStateMachine> createSnapshot)
            throws IOException {
        for (int i = 0; i < POWER_LOSSES; i++) {
            Path voter = Files.createDirectory(directory.resolve("voter-" + i));
            FaultyDisk disk = FaultyDisk.healthy();
            disk.runAndKill(
                    voter,
                    store -> assertThat(createSnapshot
                                    .apply(store)
                                    .getLatestSnapshot()
                                    .getTermIndex())
                            .isEqualTo(TermIndex.valueOf(TERM, LEAVES)));
            disk.losePower(random);
            try (LogStore recovered = LogStore.open(voter)) {
                assertThat(recovered.head()).isEqualTo(leader.head());
                assertThat(recovered.lastApplied()).isEqualTo(new LogStore.RaftPosition(TERM, LEAVES));
            }
        }
    }

    private static void appendLeaves(LogStore store) {
        for (int index = 1; index <= LEAVES; index++) {
            store.append(TERM, index, List.of(VoterGroupFixture.entry(new UUID(7, index))));
        }
    }

    private LedgerStateMachine machine(LogStore store) {
        return new LedgerStateMachine(
                store,
                NodeAndKeyObserver.NONE,
                new LeafDispatcher(),
                query -> CompletableFuture.failedFuture(new IOException("no query is expected")),
                () -> {},
                (peer, request) -> LeafTransfer.handle(request, leader, new Object()),
                failure -> {
                    throw failure;
                });
    }
}
