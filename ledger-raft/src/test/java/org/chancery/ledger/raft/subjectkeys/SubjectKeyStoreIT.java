package org.chancery.ledger.raft.subjectkeys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerStatus;
import org.chancery.ledger.SubjectKeyStore;
import org.chancery.ledger.raft.group.LocalVoterGroup;
import org.chancery.ledger.raft.group.VoterGroupFixture;
import org.chancery.ledger.raft.storage.VoterDirectory;
import org.chancery.ledger.raft.voter.VoterSlot;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Suite.FAULTS)
class SubjectKeyStoreIT {

    @TempDir
    Path data;

    @Test
    void keyIsMadeOnceAndIsTheSameAfterARestart() {
        byte[] key;
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            SubjectKeyStore keys = group.subjectKeys();
            assertThat(keys.find("p-1")).isEmpty();
            key = VoterGroupFixture.createKeyWithRetry(keys, "p-1");
            assertThat(key).hasSize(32);
            assertThat(VoterGroupFixture.createKeyWithRetry(keys, "p-1")).isEqualTo(key);
            assertThat(VoterGroupFixture.createKeyWithRetry(keys, "p-2")).isNotEqualTo(key);
            assertThat(keys.isErased("p-1")).isFalse();
        }
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            assertThat(group.subjectKeys().find("p-1")).contains(key);
        }
    }

    @Test
    void voterWhoseFileIsDamagedInUseStopsAndRecoversFromItsPeers() throws IOException {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            SubjectKeyStore keys = group.subjectKeys();
            byte[] kept = VoterGroupFixture.createKeyWithRetry(keys, "p-kept");
            awaitErased(keys, "p-1", List.of()); // every voter saves its file
            VoterSlot damaged = group.slot("voter-3");
            Path file = damaged.directory().subjectKeys();
            Files.write(file, new byte[(int) Files.size(file)]);

            awaitErased(keys, "p-2", List.of("voter-3"));
            assertThat(damaged.failure().orElseThrow()).hasMessageContaining(file.toString());
            VoterGroupFixture.await(
                    "the voter to close",
                    () -> group.ledger().status().peers().stream()
                            .anyMatch(peer -> peer.role() == LedgerStatus.Role.UNREACHABLE));

            group.stop("voter-3");
            Files.delete(file);
            group.start("voter-3");
            VoterGroupFixture.awaitEqualKeys(group);
            awaitErased(keys, "p-2", List.of());
            assertThat(SubjectKeyTable.decode(Files.readAllBytes(file)).find("p-kept"))
                    .contains(kept);
        }
    }

    @Test
    void erasedKeyIsInNoFileOfAnyVoterAndOtherKeysStillWork() throws IOException {
        byte[] erased;
        byte[] kept;
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            SubjectKeyStore keys = group.subjectKeys();
            kept = VoterGroupFixture.createKeyWithRetry(keys, "p-kept");
            erased = VoterGroupFixture.createKeyWithRetry(keys, "p-erased");
            assertThat(filesWith(erased)).as("the search finds keys").hasSizeGreaterThanOrEqualTo(2);

            awaitErased(keys, "p-erased", List.of());

            assertThat(filesWith(erased)).isEmpty();
            assertThat(keys.find("p-erased")).isEmpty();
            assertThat(keys.isErased("p-erased")).isTrue();
            assertThatThrownBy(() -> keys.create("p-erased")).hasMessageContaining("erased");
            assertThat(keys.find("p-kept")).contains(kept);
            assertThat(VoterGroupFixture.createKeyWithRetry(keys, "p-new")).hasSize(32);
        }
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            SubjectKeyStore keys = group.subjectKeys();
            assertThat(keys.isErased("p-erased")).isTrue();
            assertThat(keys.find("p-erased")).isEmpty();
            assertThat(keys.find("p-kept")).contains(kept);
            assertThat(filesWith(erased)).isEmpty();
        }
    }

    @Test
    void ofKeysMadeTogetherOneCanBeErasedAndTheOthersStay() throws IOException {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            SubjectKeyStore keys = group.subjectKeys();
            byte[] known = VoterGroupFixture.createKeyWithRetry(keys, "c-1/known");
            Map<String, byte[]> created =
                    VoterGroupFixture.retry(() -> keys.createAll(List.of("c-1/known", "c-1/erased", "c-1/kept")));
            assertThat(created).hasSize(3).containsEntry("c-1/known", known);
            assertThat(created.get("c-1/erased")).isNotEqualTo(created.get("c-1/kept"));

            awaitErased(keys, "c-1/erased", List.of());

            assertThat(filesWith(created.get("c-1/erased"))).isEmpty();
            assertThat(keys.find("c-1/kept")).contains(created.get("c-1/kept"));
            assertThatThrownBy(() -> keys.createAll(List.of("c-1/new", "c-1/erased")))
                    .hasMessageContaining("erased");
            assertThat(keys.find("c-1/new")).isEmpty();
        }
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            assertThat(group.subjectKeys().find("c-1/kept")).isPresent();
            assertThat(group.subjectKeys().isErased("c-1/erased")).isTrue();
        }
    }

    @Test
    void offlineVoterErasesWhenItReturns() throws IOException {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            SubjectKeyStore keys = group.subjectKeys();
            byte[] erased = VoterGroupFixture.createKeyWithRetry(keys, "p-erased");
            VoterGroupFixture.await("everywhere", () -> filesWith(erased).size() >= 3);
            group.stop("voter-3");
            awaitErased(keys, "p-erased", List.of("voter-3"));
            assertThat(filesWith(erased)).allMatch(file -> file.startsWith(data.resolve("voter-3")));
            assertThat(filesWith(erased)).isNotEmpty();
            group.start("voter-3");
            VoterGroupFixture.await(
                    "forgotten there too", () -> filesWith(erased).isEmpty());
            awaitErased(keys, "p-erased", List.of());
        }
    }

    @Test
    void voterWithADamagedTableRecoversOnceItIsMovedAway() throws IOException {
        byte[] key;
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            key = VoterGroupFixture.createKeyWithRetry(group.subjectKeys(), "p-1");
            VoterGroupFixture.awaitEqualKeys(group);
        }
        Path table = new VoterDirectory(data.resolve("voter-3")).subjectKeys();
        byte[] corrupted = Files.readAllBytes(table);
        corrupted[corrupted.length / 2] ^= 1;
        Files.write(table, corrupted);
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            assertThat(group.slot("voter-3").failure().orElseThrow()).hasMessageContaining(table.toString());
            assertThat(group.subjectKeys().find("p-1")).contains(key);
            Files.delete(table);
            group.start("voter-3");
            VoterGroupFixture.awaitEqualKeys(group);
            group.stop("voter-2");
            assertThat(VoterGroupFixture.createKeyWithRetry(group.subjectKeys(), "p-2"))
                    .isNotEmpty();
        }
    }

    @Test
    void voterRetriesErasureUntilItCanRewriteItsTable() throws IOException {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            SubjectKeyStore keys = group.subjectKeys();
            byte[] erased = VoterGroupFixture.createKeyWithRetry(keys, "p-erased");
            Path obstacle = data.resolve("voter-3/persons/keys.new/as-if-the-disk-were-full");
            Files.createDirectories(obstacle);
            awaitErased(keys, "p-erased", List.of("voter-3"));
            VoterGroupFixture.createKeyWithRetry(keys, "p-new");
            VoterGroupFixture.awaitEqualKeys(group);
            assertThat(group.slot("voter-3").requireRunning().isAlive()).isTrue();
            Files.delete(obstacle);
            VoterGroupFixture.await("forgotten there too", () -> {
                VoterGroupFixture.createKeyWithRetry(keys, "p-" + System.nanoTime());
                return filesWith(erased).isEmpty();
            });
        }
    }

    @Test
    void withoutAQuorumKeysThatAreKnownCanBeReadAndNoneIsMade() {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            SubjectKeyStore keys = group.subjectKeys();
            byte[] key = VoterGroupFixture.createKeyWithRetry(keys, "p-1");
            group.stop("voter-2");
            group.stop("voter-3");
            assertThat(keys.find("p-1")).contains(key);
            assertThatThrownBy(() -> keys.create("p-2")).isInstanceOf(LedgerException.NoQuorum.class);
        }
    }

    @Test
    void voterFilesAreReadableOnlyByTheOwner() throws IOException {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            VoterGroupFixture.createKeyWithRetry(group.subjectKeys(), "p-1");
            for (String voter : List.of("voter-1", "voter-2", "voter-3")) {
                assertThat(Files.getPosixFilePermissions(data.resolve(voter)))
                        .containsExactlyInAnyOrder(
                                PosixFilePermission.OWNER_READ,
                                PosixFilePermission.OWNER_WRITE,
                                PosixFilePermission.OWNER_EXECUTE);
                try (Stream<Path> keys = Files.list(data.resolve(voter).resolve("keys"))) {
                    assertThat(keys.toList())
                            .isNotEmpty()
                            .allSatisfy(file -> assertThat(Files.getPosixFilePermissions(file))
                                    .containsExactlyInAnyOrder(
                                            PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE));
                }
            }
        }
    }

    /** Retries because a busy member may not have responded yet. Erasure is idempotent. */
    private static void awaitErased(SubjectKeyStore keys, String subject, List<String> stillHeldBy) {
        VoterGroupFixture.await(
                "who may still hold it: " + stillHeldBy,
                () -> VoterGroupFixture.retry(() -> keys.erase(subject)).equals(stillHeldBy));
    }

    private List<Path> filesWith(byte[] key) {
        String sought = new String(key, StandardCharsets.ISO_8859_1);
        try (Stream<Path> files = Files.walk(data)) {
            return files.filter(Files::isRegularFile)
                    .filter(file -> contains(file, sought))
                    .toList();
        } catch (UncheckedIOException purgedJustNow) {
            return filesWith(key);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static boolean contains(Path file, String sought) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1).contains(sought);
        } catch (java.nio.file.NoSuchFileException purgedJustNow) {
            return false;
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
