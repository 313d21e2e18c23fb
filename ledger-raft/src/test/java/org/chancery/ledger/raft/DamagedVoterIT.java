package org.chancery.ledger.raft;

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
    void aRottenRaftLogKeepsItsVoterOutAndIsLeftAlone() throws IOException {
        try (LocalGroup group = Records.start(data, 1_000)) {
            Records.appendSurely(group.ledger(), 40);
            Records.awaitEqualHeads(group);
        }
        Path segment = ledgerSegment("voter-3");
        byte[] rotten = Files.readAllBytes(segment);
        rotten[500] ^= 1;
        Files.write(segment, rotten);
        try (LocalGroup group = Records.start(data, 1_000)) {
            assertThat(Records.appendSurely(group.ledger()).index()).isEqualTo(40);
            Peer out = group.ledger().status().peers().getLast();
            assertThat(out.role()).isEqualTo(Role.UNREACHABLE);
            assertThat(out.trouble().orElseThrow())
                    .contains(segment.getParent().getParent().toString())
                    .contains("move the directory");
            assertThat(segment).hasBinaryContent(rotten);
            Files.move(segment.getParent().getParent(), data.resolve("rotten"));
            group.start("voter-3");
            Records.awaitEqualHeads(group);
        }
    }

    private Path ledgerSegment(String voter) throws IOException {
        Path current = VoterStart.log(
                new VoterFolder(data.resolve(voter)), new Membership("chancery.test/main", List.of()).ledgerGroup());
        try (Stream<Path> files = Files.list(current)) {
            return files.filter(file -> file.getFileName().toString().startsWith("log_"))
                    .min(Comparator.naturalOrder())
                    .orElseThrow();
        }
    }

    @Test
    void aDamagedVoterStaysOutSaysWhyAndReturnsOnceItsStoreIsMovedAway() throws IOException {
        try (LocalGroup group = Records.start(data, 20)) {
            Records.appendSurely(group.ledger(), 300);
        }
        damage(data.resolve("voter-2/store"));
        try (LocalGroup group = Records.start(data, 20)) {
            Peer damaged = group.ledger().status().peers().get(1);
            assertThat(damaged.role()).isEqualTo(Role.UNREACHABLE);
            assertThat(damaged.trouble().orElseThrow())
                    .contains("voter-2")
                    .contains("at byte")
                    .contains("move the directory");
            assertThat(Records.appendSurely(group.ledger()).index()).isEqualTo(300);
            assertThatThrownBy(() -> group.start("voter-2")).isInstanceOf(LedgerException.DamagedStore.class);

            Files.move(data.resolve("voter-2/store"), data.resolve("damaged-store"));
            group.start("voter-2");
            Records.awaitEqualHeads(group);
            assertThat(group.ledger().status().peers().get(1).trouble()).isEmpty();
        }
    }

    @Test
    void theEnginesVoterRefusesToStartOnADamagedStore() throws IOException {
        try (LocalGroup group = Records.start(data, 20)) {
            Records.appendSurely(group.ledger(), 300);
        }
        damage(data.resolve("voter-1/store"));
        assertThatThrownBy(() -> Records.start(data, 20).close())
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
    void aVoterWhoseStoreFailsClosesItselfAndCanBeStartedAgain() {
        try (LocalGroup group = Records.start(data, 1_000)) {
            Records.appendSurely(group.ledger());
            // Simulates a disk failure: the next leaf cannot be written.
            group.slot("voter-3").required().voter().store().close();
            Records.appendSurely(group.ledger());
            Records.await("voter-3 is out, and says why", () -> {
                Peer third = group.ledger().status().peers().get(2);
                return third.role() == Role.UNREACHABLE && third.trouble().isPresent();
            });
            group.start("voter-3");
            Records.appendSurely(group.ledger());
            Records.awaitEqualHeads(group);
        }
    }
}
