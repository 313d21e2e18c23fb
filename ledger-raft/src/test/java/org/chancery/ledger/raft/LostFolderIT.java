package org.chancery.ledger.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests full or partial loss of a voter's directory. The voter recovers its data from its peers, and votes again once
 * the leader sends it the configuration.
 */
@Tag(Suite.FAULTS)
class LostFolderIT {

    @TempDir
    Path data;

    @Test
    void aVoterWhoseFolderWasLostGetsEverythingFromItsPeers() throws IOException {
        try (LocalGroup group = Records.start(data, 20)) {
            group.stop("voter-3");
            PurgedLog.byRestartingTheOthers(data, group, 60);
            byte[] key = Records.createSurely(group.personKeys(), "p-1");
            Files.move(data.resolve("voter-3"), data.resolve("lost-voter-3"));
            group.start("voter-3");
            Records.awaitEqualHeads(group);
            Records.awaitEqualKeys(group);
            // The voter votes again, and the quorum now depends on its recovered data.
            group.stop("voter-2");
            Records.appendSurely(group.ledger());
            assertThat(group.personKeys().find("p-1")).contains(key);
            byte[] sealed = group.ledger().cipher().seal(new UUID(0, 1), new byte[] {1, 2, 3});
            assertThat(group.ledger("voter-3").cipher().open(new UUID(0, 1), sealed))
                    .containsExactly(1, 2, 3);
        }
    }

    /** With no leader change and no new appends, the leader must still detect that the voter lost its state. */
    @Test
    void aVoterWhoseFolderWasLostIsRebuiltUnderAnIdleLeader() throws IOException {
        try (LocalGroup group = Records.start(data, 20)) {
            byte[] key = Records.createSurely(group.personKeys(), "p-1");
            Records.appendSurely(group.ledger(), 30);
            group.stop("voter-3");
            Files.move(data.resolve("voter-3"), data.resolve("lost-voter-3"));
            group.start("voter-3");
            Records.awaitEqualHeads(group);
            Records.awaitEqualKeys(group);
            group.stop("voter-2");
            Records.appendSurely(group.ledger());
            assertThat(group.personKeys().find("p-1")).contains(key);
            assertThat(Records.createSurely(group.personKeys(), "p-2")).isNotEmpty();
        }
    }

    /** The leader remembers this voter's snapshot, and its Raft log starts right after it. */
    @Test
    void aVoterWhoseFolderWasLostWhereTheLeadersLogBeginsIsRebuiltUnderAnIdleLeader() throws IOException {
        try (LocalGroup group = Records.start(data, 1)) {
            Records.appendSurely(group.ledger(), 60);
            Records.awaitEqualHeads(group);
            group.stop("voter-3");
            PurgedLog.byRestartingTheOthers(data, group, 0);
            group.start("voter-3");
            Records.awaitEqualHeads(group);
            group.stop("voter-3");
            Files.move(data.resolve("voter-3"), data.resolve("lost-voter-3"));
            group.start("voter-3");
            Records.awaitEqualHeads(group);
            Records.awaitEqualKeys(group);
            group.stop("voter-2");
            Records.appendSurely(group.ledger());
            assertThat(Records.createSurely(group.personKeys(), "p-1")).isNotEmpty();
        }
    }

    /** No voter has persisted the key table yet, so only the Raft logs show that the group exists. */
    @Test
    void aVoterWhoseFolderWasLostMayNotVoteBeforeItIsToldEvenIfNoStateIsDurable() throws IOException {
        try (LocalGroup group = Records.start(data, 1_000)) {
            Records.createSurely(group.personKeys(), "p-1");
            Records.awaitEqualKeys(group);
            group.stop("voter-3");
            Files.move(data.resolve("voter-3"), data.resolve("lost-voter-3"));
            group.stop("voter-2");
            // The file was written on shutdown.
            Files.delete(group.slot("voter-2").folder().personKeys());
            // A second election, if any, wrote this one.
            Files.deleteIfExists(group.slot("voter-1").folder().personKeys());
            // An active leader would send voter-3 the configuration.
            Records.await(
                    "no leader",
                    () -> !group.slot("voter-1")
                            .required()
                            .voter()
                            .persons()
                            .getInfo()
                            .isLeader());
            group.start("voter-3");
            assertThat(group.slot("voter-3")
                            .required()
                            .voter()
                            .persons()
                            .getGroup()
                            .getPeers())
                    .isEmpty();
        }
    }

    @Test
    void theEnginesOwnVoterGetsEverythingBackToo() throws IOException {
        try (LocalGroup group = Records.start(data, 20)) {
            Records.appendSurely(group.ledger(), 60);
        }
        Files.move(data.resolve("voter-1"), data.resolve("lost-voter-1"));
        try (LocalGroup group = Records.start(data, 20)) {
            assertThat(Records.appendSurely(group.ledger()).index()).isEqualTo(60);
            Records.awaitEqualHeads(group);
        }
    }

    @Test
    void aVoterThatForgotItsVotesKeepsItsStoreAndVotesAgainOnceTold() throws IOException {
        try (LocalGroup group = Records.start(data, 20)) {
            Records.appendSurely(group.ledger(), 30);
            Records.awaitEqualHeads(group);
        }
        Files.move(data.resolve("voter-3/raft"), data.resolve("lost-raft"));
        try (LocalGroup group = Records.start(data, 20)) {
            Records.appendSurely(group.ledger());
            Records.awaitEqualHeads(group);
            group.stop("voter-2");
            assertThat(Records.appendSurely(group.ledger()).index()).isEqualTo(31);
        }
    }

    @Test
    void aGroupThatWasPutBackWithoutItsRaftLogsGoesOn() throws IOException {
        try (LocalGroup group = Records.start(data, 20)) {
            Records.appendSurely(group.ledger(), 30);
            Records.awaitEqualHeads(group);
        }
        for (int voter = 1; voter <= 3; voter++) {
            Files.move(data.resolve("voter-" + voter + "/raft"), data.resolve("lost-raft-" + voter));
        }
        try (LocalGroup group = Records.start(data, 20)) {
            assertThat(Records.appendSurely(group.ledger()).index()).isEqualTo(30);
            Records.awaitEqualHeads(group);
        }
    }
}
