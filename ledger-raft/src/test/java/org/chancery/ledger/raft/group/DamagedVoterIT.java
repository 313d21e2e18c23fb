package org.chancery.ledger.raft.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerStatus.Peer;
import org.chancery.ledger.LedgerStatus.Role;
import org.chancery.ledger.raft.membership.RaftMembership;
import org.chancery.ledger.raft.storage.RaftGroupStorage;
import org.chancery.ledger.raft.storage.VoterDirectory;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a voter with a corrupt log or failing store stays offline, reports why, and rejoins after repair. */
@Tag(Suite.FAULTS)
class DamagedVoterIT {

    @TempDir
    Path data;

    /** The true end of a corrupt log is unknown, so dropping it could lose acknowledged entries. */
    @Test
    void corruptRaftLogStopsItsVoterAndIsNotChanged() throws IOException {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            VoterGroupFixture.appendWithRetry(group.ledger(), 40);
            VoterGroupFixture.awaitEqualHeads(group);
        }
        Path segment = ledgerSegment("voter-3");
        byte[] corrupted = Files.readAllBytes(segment);
        corrupted[500] ^= 1;
        Files.write(segment, corrupted);
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            assertThat(VoterGroupFixture.appendWithRetry(group.ledger()).index())
                    .isEqualTo(40);
            Peer out = group.ledger().status().peers().getLast();
            assertThat(out.role()).isEqualTo(Role.UNREACHABLE);
            assertThat(out.failure().orElseThrow())
                    .contains(segment.getParent().getParent().toString())
                    .contains("move the directory");
            assertThat(segment).hasBinaryContent(corrupted);
            Files.move(segment.getParent().getParent(), data.resolve("rotten"));
            group.start("voter-3");
            VoterGroupFixture.awaitEqualHeads(group);
        }
    }

    private Path ledgerSegment(String voter) throws IOException {
        Path current = new RaftGroupStorage(
                        new VoterDirectory(data.resolve(voter)),
                        new RaftMembership("chancery.test/main", List.of()).ledgerGroup())
                .logDirectory();
        try (Stream<Path> files = Files.list(current)) {
            return files.filter(file -> file.getFileName().toString().startsWith("log_"))
                    .min(Comparator.naturalOrder())
                    .orElseThrow();
        }
    }

    @Test
    void damagedVoterStaysOutSaysWhyAndReturnsOnceItsStoreIsMovedAway() throws IOException {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 20)) {
            VoterGroupFixture.appendWithRetry(group.ledger(), 300);
        }
        damage(data.resolve("voter-2/store"));
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 20)) {
            Peer damaged = group.ledger().status().peers().get(1);
            assertThat(damaged.role()).isEqualTo(Role.UNREACHABLE);
            assertThat(damaged.failure().orElseThrow())
                    .contains("voter-2")
                    .contains("at byte")
                    .contains("move the directory");
            assertThat(VoterGroupFixture.appendWithRetry(group.ledger()).index())
                    .isEqualTo(300);
            assertThatThrownBy(() -> group.start("voter-2")).isInstanceOf(LedgerException.DamagedStore.class);

            Files.move(data.resolve("voter-2/store"), data.resolve("damaged-store"));
            group.start("voter-2");
            VoterGroupFixture.awaitEqualHeads(group);
            assertThat(group.ledger().status().peers().get(1).failure()).isEmpty();
        }
    }

    @Test
    void enginesVoterRejectsToStartOnADamagedStore() throws IOException {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 20)) {
            VoterGroupFixture.appendWithRetry(group.ledger(), 300);
        }
        damage(data.resolve("voter-1/store"));
        assertThatThrownBy(() -> VoterGroupFixture.start(data, 20).close())
                .isInstanceOf(LedgerException.DamagedStore.class)
                .hasMessageContaining("voter-1");
    }

    /** Changes a byte in the middle of the journal. */
    private static void damage(Path store) throws IOException {
        try (RandomAccessFile file =
                new RandomAccessFile(store.resolve("journal").toFile(), "rw")) {
            long middle = file.length() / 2;
            file.seek(middle);
            int old = file.read();
            file.seek(middle);
            file.write(old ^ 1);
        }
    }

    @Test
    void voterWhoseStoreFailsClosesItselfAndCanBeStartedAgain() {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            VoterGroupFixture.appendWithRetry(group.ledger());
            // Simulates a disk failure: the next leaf cannot be written.
            group.slot("voter-3").requireRunning().voter().store().close();
            VoterGroupFixture.appendWithRetry(group.ledger());
            VoterGroupFixture.await("voter-3 is out, and says why", () -> {
                Peer third = group.ledger().status().peers().get(2);
                return third.role() == Role.UNREACHABLE && third.failure().isPresent();
            });
            group.start("voter-3");
            VoterGroupFixture.appendWithRetry(group.ledger());
            VoterGroupFixture.awaitEqualHeads(group);
        }
    }
}
