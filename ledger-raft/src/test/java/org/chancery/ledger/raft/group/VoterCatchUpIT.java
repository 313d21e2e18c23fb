package org.chancery.ledger.raft.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.raftlog.RaftLog;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.raft.consensus.CatchUpAppender;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a voter catches up after the Raft log was purged while it was offline. */
@Tag(Suite.FAULTS)
class VoterCatchUpIT {

    @TempDir
    Path data;

    @Test
    void raftLogIsPurgedAndARestartStillWorks() {
        TreeHead before;
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 20)) {
            VoterGroupFixture.appendWithRetry(group.ledger(), 100);
            before = group.ledger().head();
        }
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 20)) {
            VoterGroupFixture.appendWithRetry(group.ledger(), 60);
            VoterGroupFixture.await("purged", () -> RaftLogPurgeFixture.firstIndex(data, "voter-1") > 50);
            VoterGroupFixture.awaitEqualHeads(group);
            assertThat(group.ledger()
                            .consistencyProof(
                                    before.size(), group.ledger().head().size()))
                    .isNotEmpty();
        }
    }

    @Test
    void voterCopiesEntriesPurgedWhileItWasDown() {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 20)) {
            group.stop("voter-3");
            RaftLogPurgeFixture.purgeByRestartingOthers(data, group, 60);
            group.start("voter-3");
            VoterGroupFixture.awaitEqualHeads(group);
            VoterGroupFixture.appendWithRetry(group.ledger());
            VoterGroupFixture.awaitEqualHeads(group);
            assertThat(group.ledger("voter-3").head().size()).isEqualTo(121);
        }
    }

    /**
     * A new term closes the leader's segment where the stopped voter's snapshot ends. After the purge, the leader's log
     * starts there.
     */
    @Test
    void voterStoppedAtTheStartOfTheLeadersLogCatchesUp() {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1)) {
            VoterGroupFixture.appendWithRetry(group.ledger(), 60);
            VoterGroupFixture.awaitEqualHeads(group);
            group.stop("voter-3");
            RaftLogPurgeFixture.purgeByRestartingOthers(data, group, 0);
            group.start("voter-3");
            VoterGroupFixture.awaitEqualHeads(group);
            assertThat(group.ledger("voter-3").head().size()).isEqualTo(120);
            VoterGroupFixture.awaitEqualKeys(group);
            // Both Raft groups now need voter-3 for a quorum.
            group.stop("voter-2");
            VoterGroupFixture.appendWithRetry(group.ledger());
            assertThat(VoterGroupFixture.createKeyWithRetry(group.subjectKeys(), "p-1"))
                    .isNotEmpty();
        }
    }

    /** A follower rejects heartbeats while it copies. Such a reply can reach the leader after the copy is complete. */
    @Test
    void lateHeartbeatRejectionDoesNotStopReplication() throws ReflectiveOperationException {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1)) {
            CatchUpAppender appender = catchUpAfterPurge(group);

            // Simulates Ratis handling the reply of a follower whose log ends where the leader's starts.
            long replyNext = appender.getRaftLog().getStartIndex();
            appender.getFollower()
                    .setNextIndex(appender.getNextIndexForInconsistency(RaftLog.INVALID_LOG_INDEX, replyNext));

            group.stop("voter-2");
            VoterGroupFixture.appendWithRetry(group.ledger());
            assertThat(group.ledger().head().size()).isEqualTo(122);
        }
    }

    @Test
    void replicationContinuesIfAFollowerTakesASnapshotAfterReportingOne() throws ReflectiveOperationException {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1)) {
            CatchUpAppender appender = catchUpAfterPurge(group);

            // Simulates the report of a snapshot that ended where the leader's log starts.
            appender.getFollower().setSnapshotIndex(appender.getRaftLog().getStartIndex() - 1);

            group.stop("voter-2");
            VoterGroupFixture.appendWithRetry(group.ledger());
            assertThat(group.ledger().head().size()).isEqualTo(122);
        }
    }

    /** A leader hands over only to a follower that it knows to be up to date, and a standalone node waits for that. */
    @Test
    void idleLeaderLearnsAgainWhatAFollowerHasAfterALateRejection() throws ReflectiveOperationException {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            VoterGroupFixture.appendWithRetry(group.ledger(), 5);
            CatchUpAppender appender = appenderTo("voter-3", group);
            FollowerInfo follower = appender.getFollower();
            RaftLog log = appender.getRaftLog();
            VoterGroupFixture.await("all entries committed", () -> follower.getCommitIndex() == log.getNextIndex() - 1);

            // Simulates the reply to a heartbeat that the follower received while its log was empty.
            follower.setNextIndex(appender.getNextIndexForInconsistency(RaftLog.INVALID_LOG_INDEX, 0));

            VoterGroupFixture.await("all entries matched", () -> follower.getMatchIndex() == log.getNextIndex() - 1);
        }
    }

    /** Returns the appender to voter-3, once that voter has caught up with a purged log. */
    private CatchUpAppender catchUpAfterPurge(LocalVoterGroup group) throws ReflectiveOperationException {
        VoterGroupFixture.appendWithRetry(group.ledger(), 60);
        group.stop("voter-3");
        RaftLogPurgeFixture.purgeByRestartingOthers(data, group, 0);
        group.start("voter-3");
        VoterGroupFixture.appendWithRetry(group.ledger());
        CatchUpAppender appender = appenderTo("voter-3", group);
        VoterGroupFixture.await(
                "voter-3 to acknowledge all entries",
                () -> appender.getFollower().getMatchIndex()
                        == appender.getRaftLog().getNextIndex() - 1);
        return appender;
    }

    /** Ratis has no public accessor for a leader's appenders. */
    private static CatchUpAppender appenderTo(String follower, LocalVoterGroup group)
            throws ReflectiveOperationException {
        Object role = invoke(group.slot("voter-1").requireRunning().voter().ledger(), "getRole");
        Object leader = ((Optional<?>) invoke(role, "getLeaderState")).orElseThrow();
        return ((Stream<?>) invoke(leader, "getLogAppenders"))
                .map(CatchUpAppender.class::cast)
                .filter(appender -> appender.getFollowerId().toString().equals(follower))
                .findFirst()
                .orElseThrow();
    }

    private static Object invoke(Object target, String name) throws ReflectiveOperationException {
        Method method = target.getClass().getDeclaredMethod(name);
        method.setAccessible(true);
        return method.invoke(target);
    }

    /** The copy is complete, but the crash came before Raft dropped the log that it replaces. */
    @Test
    void voterRecoversFromACrashAfterCopying() {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 20)) {
            assertCatchUpAfterPurge(group, copied -> {
                LogStore leader = group.slot("voter-1").requireRunning().voter().store();
                copy(leader, copied, leader.head().size());
                copied.markApplied(
                        leader.lastApplied().term(), leader.lastApplied().index());
            });
        }
    }

    @Test
    void voterRecoversFromACrashWhileCopying() {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 20)) {
            assertCatchUpAfterPurge(group, copied -> {
                LogStore leader = group.slot("voter-1").requireRunning().voter().store();
                copy(leader, copied, leader.head().size() - 5);
            });
        }
    }

    private void assertCatchUpAfterPurge(LocalVoterGroup group, Consumer<LogStore> crashed) {
        VoterGroupFixture.appendWithRetry(group.ledger(), 30);
        VoterGroupFixture.awaitEqualHeads(group);
        group.stop("voter-3");
        RaftLogPurgeFixture.purgeByRestartingOthers(data, group, 60);
        try (LogStore store = LogStore.open(data.resolve("voter-3/store"))) {
            crashed.accept(store);
        }
        group.start("voter-3");
        VoterGroupFixture.appendWithRetry(group.ledger());
        VoterGroupFixture.awaitEqualHeads(group);
        assertThat(group.ledger("voter-3").head().size()).isEqualTo(151);
        // The quorum now depends on the recovered voter.
        group.stop("voter-2");
        VoterGroupFixture.appendWithRetry(group.ledger());
    }

    private static void copy(LogStore from, LogStore to, long end) {
        for (Leaf leaf : from.leaves(to.head().size(), end)) {
            to.appendCopy(leaf.id(), leaf.term(), leaf.publicPart(), leaf.privatePart());
        }
    }
}
