package org.chancery.ledger.raft.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.chancery.ledger.LedgerException;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests full or partial loss of a voter's directory. The voter recovers its data from its peers, and votes again once
 * the leader sends it the configuration.
 */
@Tag(Suite.FAULTS)
class LostVoterDirectoryIT {

    @TempDir
    Path data;

    @Test
    void voterWithALostDirectoryRecoversFromItsPeers() throws IOException {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 20)) {
            group.stop("voter-3");
            RaftLogPurgeFixture.purgeByRestartingOthers(data, group, 60);
            byte[] key = VoterGroupFixture.createKeyWithRetry(group.subjectKeys(), "p-1");
            Files.move(data.resolve("voter-3"), data.resolve("lost-voter-3"));
            group.start("voter-3");
            VoterGroupFixture.awaitEqualHeads(group);
            VoterGroupFixture.awaitEqualKeys(group);
            // The voter votes again, and the quorum now depends on its recovered data.
            group.stop("voter-2");
            VoterGroupFixture.appendWithRetry(group.ledger());
            assertThat(group.subjectKeys().find("p-1")).contains(key);
            byte[] encrypted = group.ledger().cipher().encrypt(new UUID(0, 1), new byte[] {1, 2, 3});
            assertThat(group.ledger("voter-3").cipher().decrypt(new UUID(0, 1), encrypted))
                    .containsExactly(1, 2, 3);
        }
    }

    /** With no leader change and no new appends, the leader must still detect that the voter lost its state. */
    @Test
    void voterWithALostDirectoryIsRebuiltUnderAnIdleLeader() throws IOException {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 20)) {
            byte[] key = VoterGroupFixture.createKeyWithRetry(group.subjectKeys(), "p-1");
            VoterGroupFixture.appendWithRetry(group.ledger(), 30);
            group.stop("voter-3");
            Files.move(data.resolve("voter-3"), data.resolve("lost-voter-3"));
            group.start("voter-3");
            VoterGroupFixture.awaitEqualHeads(group);
            VoterGroupFixture.awaitEqualKeys(group);
            group.stop("voter-2");
            VoterGroupFixture.appendWithRetry(group.ledger());
            assertThat(group.subjectKeys().find("p-1")).contains(key);
            assertThat(VoterGroupFixture.createKeyWithRetry(group.subjectKeys(), "p-2"))
                    .isNotEmpty();
        }
    }

    /** The leader remembers this voter's snapshot, and its Raft log starts right after it. */
    @Test
    void voterLostAtTheStartOfTheLeadersLogIsRebuiltUnderAnIdleLeader() throws IOException {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1)) {
            VoterGroupFixture.appendWithRetry(group.ledger(), 60);
            VoterGroupFixture.awaitEqualHeads(group);
            group.stop("voter-3");
            RaftLogPurgeFixture.purgeByRestartingOthers(data, group, 0);
            group.start("voter-3");
            VoterGroupFixture.awaitEqualHeads(group);
            group.stop("voter-3");
            Files.move(data.resolve("voter-3"), data.resolve("lost-voter-3"));
            group.start("voter-3");
            VoterGroupFixture.awaitEqualHeads(group);
            VoterGroupFixture.awaitEqualKeys(group);
            group.stop("voter-2");
            VoterGroupFixture.appendWithRetry(group.ledger());
            assertThat(VoterGroupFixture.createKeyWithRetry(group.subjectKeys(), "p-1"))
                    .isNotEmpty();
        }
    }

    /** No voter has persisted the key table yet, so only the Raft logs show that the group exists. */
    @Test
    void voterWithALostDirectoryMayNotVoteUntilReadmitted() throws IOException {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            VoterGroupFixture.createKeyWithRetry(group.subjectKeys(), "p-1");
            VoterGroupFixture.awaitEqualKeys(group);
            group.stop("voter-3");
            Files.move(data.resolve("voter-3"), data.resolve("lost-voter-3"));
            group.stop("voter-2");
            // The file was written on shutdown.
            Files.delete(group.slot("voter-2").directory().subjectKeys());
            // A second election, if any, wrote this one.
            Files.deleteIfExists(group.slot("voter-1").directory().subjectKeys());
            // An active leader would send voter-3 the configuration.
            VoterGroupFixture.await(
                    "no leader",
                    () -> !group.slot("voter-1")
                            .requireRunning()
                            .voter()
                            .subjectKeyGroup()
                            .getInfo()
                            .isLeader());
            group.start("voter-3");
            assertThat(group.slot("voter-3")
                            .requireRunning()
                            .voter()
                            .subjectKeyGroup()
                            .getGroup()
                            .getPeers())
                    .isEmpty();
        }
    }

    @Test
    void enginesOwnVoterGetsEverythingBackToo() throws IOException {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 20)) {
            VoterGroupFixture.appendWithRetry(group.ledger(), 60);
        }
        Files.move(data.resolve("voter-1"), data.resolve("lost-voter-1"));
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 20)) {
            assertThat(VoterGroupFixture.appendWithRetry(group.ledger()).index())
                    .isEqualTo(60);
            VoterGroupFixture.awaitEqualHeads(group);
        }
    }

    @Test
    void voterThatLostItsVotesKeepsItsStoreAndIsReadmitted() throws IOException {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 20)) {
            VoterGroupFixture.appendWithRetry(group.ledger(), 30);
            VoterGroupFixture.awaitEqualHeads(group);
        }
        Files.move(data.resolve("voter-3/raft"), data.resolve("lost-raft"));
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 20)) {
            VoterGroupFixture.appendWithRetry(group.ledger());
            VoterGroupFixture.awaitEqualHeads(group);
            group.stop("voter-2");
            assertThat(VoterGroupFixture.appendWithRetry(group.ledger()).index())
                    .isEqualTo(31);
        }
    }

    @Test
    void groupRestoredWithoutRaftLogsContinues() throws IOException {
        try (LocalVoterGroup group =
                VoterGroupFixture.start(data, 20)) { // so that the state ends in a later term than 1
            VoterGroupFixture.createKeyWithRetry(group.subjectKeys(), "first");
            VoterGroupFixture.retry(() ->
                    group.ledger().writableTerm().orElseThrow(() -> new LedgerException.NoQuorum("no leader yet")));
        }
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 20)) {
            VoterGroupFixture.appendWithRetry(group.ledger(), 30);
            VoterGroupFixture.createKeyWithRetry(group.subjectKeys(), "second");
            VoterGroupFixture.awaitEqualHeads(group);
        }
        for (int voter = 1; voter <= 3; voter++) {
            Files.move(data.resolve("voter-" + voter + "/raft"), data.resolve("lost-raft-" + voter));
        }
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 20)) {
            assertThat(VoterGroupFixture.appendWithRetry(group.ledger()).index())
                    .isEqualTo(30);
            VoterGroupFixture.createKeyWithRetry(group.subjectKeys(), "third");
            assertThat(group.subjectKeys().find("second")).isPresent();
            VoterGroupFixture.awaitEqualHeads(group);
        }
    }
}
