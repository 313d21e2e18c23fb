package org.chancery.ledger.raft.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.chancery.ledger.AppendResult;
import org.chancery.ledger.GroupCipher;
import org.chancery.ledger.GroupCipher.Rotation;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.raft.group.LocalVoterGroup;
import org.chancery.ledger.raft.group.VoterGroupFixture;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that rotating the group key rewraps the keys and leaves encrypted data unchanged. */
@Tag(Suite.CLUSTER)
class GroupKeyRotationIT {

    private static final byte[] PLAIN = "row images".getBytes(StandardCharsets.UTF_8);

    @TempDir
    Path data;

    private LedgerNodeConfig config() {
        return new LedgerNodeConfig("chancery.test/main", data, List.of(0, 0, 0), Duration.ofSeconds(4), 0);
    }

    private static AppendResult appendEncrypted(LocalVoterGroup group) {
        UUID id = UUID.randomUUID();
        byte[] encrypted = group.ledger().cipher().encrypt(id, PLAIN);
        LedgerEntry entry =
                new LedgerEntry(id, ("{\"id\":\"" + id + "\"}").getBytes(StandardCharsets.UTF_8), encrypted);
        return VoterGroupFixture.retry(
                () -> group.ledger().append(entry, group.ledger().writableTerm().orElse(0L)));
    }

    private static void assertAllVotersDecrypt(LocalVoterGroup group, AppendResult record) {
        for (String voter : List.of("voter-1", "voter-2", "voter-3")) {
            Leaf leaf = group.ledger(voter).leaf(record.index());
            assertThat(group.ledger(voter).cipher().decrypt(leaf.id(), leaf.privatePart()))
                    .as(voter)
                    .isEqualTo(PLAIN);
        }
    }

    /** Reads every file of every voter, except those in the keys directory. */
    private SortedMap<Path, byte[]> readDataFiles() throws IOException {
        SortedMap<Path, byte[]> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(data)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                if (file.toString().contains("voter-") && !file.getParent().endsWith("keys")) {
                    files.put(file, Files.readAllBytes(file));
                }
            }
        }
        return files;
    }

    @Test
    void renewalKeepsOldDataAndEncryptsNewDataWithTheNewKey() throws IOException {
        AppendResult before;
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            before = appendEncrypted(group);
            VoterGroupFixture.awaitEqualHeads(group);
            assertThat(group.ledger().cipher().generations()).hasSize(1);
        }
        SortedMap<Path, byte[]> encrypted = readDataFiles();
        byte[] member = Files.readAllBytes(data.resolve("voter-3/keys/member.p12"));

        String generation = LocalVoterGroup.rotateGroupKey(config(), Set.of("voter-3"));

        SortedMap<Path, byte[]> after = readDataFiles();
        assertThat(after.keySet()).isEqualTo(encrypted.keySet());
        assertThat(encrypted.keySet()).anyMatch(file -> file.toString().contains("store"));
        encrypted.forEach(
                (file, bytes) -> assertThat(after.get(file)).as(file.toString()).isEqualTo(bytes));
        assertThat(Files.readAllBytes(data.resolve("voter-3/keys/member.p12"))).isNotEqualTo(member);
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            GroupCipher cipher = group.ledger().cipher();
            assertThat(cipher.generations()).hasSize(2).endsWith(generation);
            assertThat(cipher.rotations())
                    .containsExactly(new Rotation(generation, Rotation.Reason.LOST, List.of("voter-3")));
            AppendResult fresh = appendEncrypted(group);
            VoterGroupFixture.awaitEqualHeads(group);
            assertAllVotersDecrypt(group, before);
            assertAllVotersDecrypt(group, fresh);
        }
    }

    /** The voter gets a new key automatically, but the ledger must still record the replacement. */
    @Test
    void voterThatLostItsKeyIsReported() throws IOException {
        VoterGroupFixture.start(data, 1_000).close();
        Files.delete(data.resolve("voter-2/keys/member.p12"));
        for (int starts = 0; starts < 2; starts++) {
            try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
                assertThat(group.ledger().cipher().rotations()).singleElement().satisfies(rotation -> {
                    assertThat(rotation.reason()).isEqualTo(Rotation.Reason.MISSING);
                    assertThat(rotation.voters()).containsExactly("voter-2");
                });
            }
        }
    }

    @Test
    void renewalNeedsALogAndOneRemainingKey() {
        assertThatThrownBy(() -> LocalVoterGroup.rotateGroupKey(config(), Set.of()))
                .isInstanceOf(LedgerException.Unavailable.class)
                .hasMessageContaining("no log");
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            appendEncrypted(group);
        }
        for (Set<String> lost : List.of(Set.of("voter-1", "voter-2", "voter-3"), Set.of("voter-9"))) {
            assertThatThrownBy(() -> LocalVoterGroup.rotateGroupKey(config(), lost))
                    .isInstanceOf(LedgerException.Unavailable.class)
                    .hasMessageContaining("Nothing was changed");
        }
    }
}
