package org.chancery.ledger.raft.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.raft.consensus.RaftSettings;
import org.chancery.ledger.raft.consensus.RaftVoter;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A leader fails before it learns that a voter has copied its ledger. See {@code SnapshotInstallCompleter}. */
@Tag(Suite.FAULTS)
class LeaderFailureDuringCatchUpIT {

    private static final String NOTIFICATION_HOOK = "RaftServerImpl.installSnapshot";
    private static final RaftPeerId FAILING_LEADER = RaftPeerId.valueOf("voter-1");

    @TempDir
    Path temp;

    @AfterEach
    void removeHook() {
        CodeInjectionForTesting.remove(NOTIFICATION_HOOK);
    }

    /** Only voter-1 purges its Raft log, so its successor has no reason to send a snapshot notification. */
    @Test
    void remainingVotersCommit() {
        try (LedgerClusterFixture nodes = LedgerClusterFixture.bootstrap(
                "chancery.test/catch-up", temp, id -> new RaftSettings(id.equals("voter-1") ? 1 : 1_000))) {
            nodes.start("voter-1", "voter-2", "voter-3");
            nodes.append(1);
            nodes.awaitEqualHeads();
            nodes.stop("voter-3");
            purgeLogOfFailingLeader(nodes);
            VoterGroupFixture.await("voter-1 to lead", () -> transferToFailingLeader(nodes));
            AtomicInteger notifications = deliverOnlyFirstNotification(voter(nodes, "voter-1"));
            nodes.start("voter-3");
            nodes.awaitEqualHeads();
            assertThat(notifications).hasPositiveValue();
            long size = nodes.ledger("voter-3").head().size();

            nodes.stop("voter-1");
            nodes.append(1);

            nodes.awaitEqualHeads();
            assertThat(nodes.ledger("voter-3").head().size()).isEqualTo(size + 1);
        }
    }

    private static void purgeLogOfFailingLeader(LedgerClusterFixture nodes) {
        long missed = voter(nodes, "voter-1").ledger().getRaftLog().getNextIndex();
        VoterGroupFixture.await("a purge", () -> {
            LedgerEntry entry = VoterGroupFixture.entry(UUID.randomUUID());
            nodes.append(new LedgerEntry(entry.id(), entry.publicPart(), new byte[RaftSettings.SEGMENT_BYTES]));
            return voter(nodes, "voter-1").ledger().getRaftLog().getStartIndex() > missed;
        });
    }

    private static boolean transferToFailingLeader(LedgerClusterFixture nodes) {
        RaftVoter leader = voter(nodes, nodes.leader());
        try {
            leader.connections()
                    .transferLeadership(
                            leader.membership().ledgerGroup(),
                            RaftPeerId.valueOf(leader.id()),
                            FAILING_LEADER,
                            Duration.ofSeconds(2));
            return true;
        } catch (IOException tryAgain) {
            return false;
        }
    }

    /** Returns the number of the leader's notifications for the ledger, including the lost ones. */
    private static AtomicInteger deliverOnlyFirstNotification(RaftVoter leader) {
        AtomicInteger count = new AtomicInteger();
        CodeInjectionForTesting.put(NOTIFICATION_HOOK, (receiver, sender, arguments) -> {
            boolean forLedger = ((InstallSnapshotRequestProto) arguments[0])
                    .getServerRequest()
                    .getRaftGroupId()
                    .getId()
                    .equals(leader.membership().ledgerGroup().toByteString());
            if (forLedger && sender.equals(FAILING_LEADER) && count.incrementAndGet() > 1) {
                throw new IllegalStateException("the test drops this notification");
            }
            return true;
        });
        return count;
    }

    private static RaftVoter voter(LedgerClusterFixture nodes, String id) {
        return nodes.get(id).slot(id).requireRunning().voter();
    }
}
