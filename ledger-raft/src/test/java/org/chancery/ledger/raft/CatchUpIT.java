package org.chancery.ledger.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.ratis.server.raftlog.RaftLog;
import org.chancery.ledger.Head;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.log.LogStore;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a voter catches up after the Raft log was purged while it was offline. */
@Tag(Suite.FAULTS)
class CatchUpIT {

    @TempDir
    Path data;

    @Test
    void theRaftLogIsPurgedAndARestartStillWorks() {
        Head before;
        try (LocalGroup group = Records.start(data, 20)) {
            Records.appendSurely(group.ledger(), 100);
            before = group.ledger().head();
        }
        try (LocalGroup group = Records.start(data, 20)) {
            Records.appendSurely(group.ledger(), 60);
            Records.await("purged", () -> PurgedLog.first(data, "voter-1") > 50);
            Records.awaitEqualHeads(group);
            assertThat(group.ledger()
                            .consistencyProof(
                                    before.size(), group.ledger().head().size()))
                    .isNotEmpty();
        }
    }

    @Test
    void aVoterThatWasAwayWhileTheLogWasPurgedCopiesWhatItMissed() {
        try (LocalGroup group = Records.start(data, 20)) {
            group.stop("voter-3");
            PurgedLog.byRestartingTheOthers(data, group, 60);
            group.start("voter-3");
            Records.awaitEqualHeads(group);
            Records.appendSurely(group.ledger());
            Records.awaitEqualHeads(group);
            assertThat(group.ledger("voter-3").head().size()).isEqualTo(121);
        }
    }

    /**
     * A new term closes the leader's segment where the stopped voter's snapshot ends. After the purge, the leader's log
     * starts there.
     */
    @Test
    void aVoterThatStoppedJustWhereTheLeadersLogBeginsGoesOn() {
        try (LocalGroup group = Records.start(data, 1)) {
            Records.appendSurely(group.ledger(), 60);
            Records.awaitEqualHeads(group);
            group.stop("voter-3");
            PurgedLog.byRestartingTheOthers(data, group, 0);
            group.start("voter-3");
            Records.awaitEqualHeads(group);
            assertThat(group.ledger("voter-3").head().size()).isEqualTo(120);
            Records.awaitEqualKeys(group);
            // Both Raft groups now need voter-3 for a quorum.
            group.stop("voter-2");
            Records.appendSurely(group.ledger());
            assertThat(Records.createSurely(group.personKeys(), "p-1")).isNotEmpty();
        }
    }

    /** A follower rejects heartbeats while it copies. Such a reply can reach the leader after the copy is complete. */
    @Test
    void lateHeartbeatRejectionDoesNotStopReplication() throws ReflectiveOperationException {
        try (LocalGroup group = Records.start(data, 1)) {
            Records.appendSurely(group.ledger(), 60);
            group.stop("voter-3");
            PurgedLog.byRestartingTheOthers(data, group, 0);
            group.start("voter-3");
            Records.appendSurely(group.ledger());
            CatchUpAppender appender = appenderTo("voter-3", group);
            Records.await(
                    "voter-3 to acknowledge all entries",
                    () -> appender.getFollower().getMatchIndex()
                            == appender.getRaftLog().getNextIndex() - 1);

            // Simulates Ratis handling the reply of a follower whose log ends where the leader's starts.
            long replyNext = appender.getRaftLog().getStartIndex();
            appender.getFollower()
                    .setNextIndex(appender.getNextIndexForInconsistency(RaftLog.INVALID_LOG_INDEX, replyNext));

            group.stop("voter-2");
            Records.appendSurely(group.ledger());
            assertThat(group.ledger().head().size()).isEqualTo(122);
        }
    }

    /** Ratis has no public accessor for a leader's appenders. */
    private static CatchUpAppender appenderTo(String follower, LocalGroup group) throws ReflectiveOperationException {
        Object role = invoke(group.slot("voter-1").required().voter().ledger(), "getRole");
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
    void aVoterThatCrashedRightAfterCopyingGoesOn() {
        try (LocalGroup group = Records.start(data, 20)) {
            awayWhilePurged(group, copied -> {
                LogStore leader = group.slot("voter-1").required().voter().store();
                copy(leader, copied, leader.head().size());
                copied.applied(leader.lastApplied().term(), leader.lastApplied().index());
            });
        }
    }

    @Test
    void aVoterThatCrashedWhileCopyingGoesOn() {
        try (LocalGroup group = Records.start(data, 20)) {
            awayWhilePurged(group, copied -> {
                LogStore leader = group.slot("voter-1").required().voter().store();
                copy(leader, copied, leader.head().size() - 5);
            });
        }
    }

    private void awayWhilePurged(LocalGroup group, Consumer<LogStore> crashed) {
        Records.appendSurely(group.ledger(), 30);
        Records.awaitEqualHeads(group);
        group.stop("voter-3");
        PurgedLog.byRestartingTheOthers(data, group, 60);
        try (LogStore store = LogStore.open(data.resolve("voter-3/store"))) {
            crashed.accept(store);
        }
        group.start("voter-3");
        Records.appendSurely(group.ledger());
        Records.awaitEqualHeads(group);
        assertThat(group.ledger("voter-3").head().size()).isEqualTo(151);
        // The quorum now depends on the recovered voter.
        group.stop("voter-2");
        Records.appendSurely(group.ledger());
    }

    private static void copy(LogStore from, LogStore to, long end) {
        for (Leaf leaf : from.leaves(to.head().size(), end)) {
            to.copy(leaf.id(), leaf.term(), leaf.publicPart(), leaf.privatePart());
        }
    }
}
