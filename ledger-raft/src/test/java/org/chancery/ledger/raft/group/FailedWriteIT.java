package org.chancery.ledger.raft.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.UUID;
import java.util.stream.Stream;
import org.chancery.ledger.LedgerEntry;
import org.chancery.testkit.Requires;
import org.chancery.testkit.SmallDisk;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cluster node's disk fills so fast that its writes fail before it notices. Mounting requires root. */
@Requires(Tool.MOUNT)
@Tag(Suite.FAULTS)
class FailedWriteIT {

    private static final String SMALL = "voter-1";

    @ParameterizedTest
    @ValueSource(strings = {SMALL, "voter-2"})
    void othersContinueAndTheVoterReturnsOnceThereIsSpace(String leader, @TempDir Path temp) throws Exception {
        Path disk = Files.createDirectory(temp.resolve(SMALL));
        try (SmallDisk fileSystem = new SmallDisk(disk, 32);
                LedgerClusterFixture nodes = LedgerClusterFixture.bootstrap("chancery.test/failed-write", temp)) {
            nodes.start(SMALL, "voter-2", "voter-3"); // without a minimum, so nothing warns them
            nodes.ledger(leader).messaging().orElseThrow().setLeaderEligible(true);
            VoterGroupFixture.await(leader + " leads", () -> nodes.leader().equals(leader));
            nodes.append(5);

            fileSystem.fill();
            for (int i = 0; i < 5; i++) { // larger than the space that Raft has preallocated
                nodes.append(new LedgerEntry(UUID.randomUUID(), new byte[] {'{', '}'}, new byte[100_000]));
            }

            fileSystem.free();

            VoterGroupFixture.await(
                    "it has caught up",
                    () -> nodes.ledger(SMALL).status().head().size() == 10);
            nodes.stop("voter-3");
            nodes.append(1);
            nodes.awaitEqualHeads();
            assertThat(nodes.get(SMALL).verifyStores()).isEmpty();
        }
    }

    @Test
    void voterThatIsStoppedOnAFullDiskKeepsItsVote(@TempDir Path temp) throws Exception {
        Path disk = Files.createDirectory(temp.resolve(SMALL));
        try (SmallDisk fileSystem = new SmallDisk(disk, 32);
                LedgerClusterFixture nodes = LedgerClusterFixture.bootstrap("chancery.test/failed-vote", temp)) {
            nodes.start(SMALL, "voter-2", "voter-3");
            nodes.append(5);
            nodes.awaitEqualHeads();
            Path vote;
            try (Stream<Path> files = Files.walk(disk)) {
                vote = files.filter(file -> file.endsWith("raft-meta"))
                        .findFirst()
                        .orElseThrow();
            }
            Files.createLink(disk.resolve("old-vote"), vote); // keeps its block in use
            fileSystem.fill();

            // Ratis does this when it cannot store a vote.
            Files.move(Files.createFile(disk.resolve("empty")), vote, StandardCopyOption.ATOMIC_MOVE);
            nodes.stop(SMALL);

            assertThat(vote).content().contains("term=", "votedFor=");
            fileSystem.free();
            nodes.start(SMALL);
            nodes.stop("voter-3");
            nodes.append(1);
            nodes.awaitEqualHeads();
        }
    }
}
