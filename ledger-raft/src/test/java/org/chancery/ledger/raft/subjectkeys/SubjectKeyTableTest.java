package org.chancery.ledger.raft.subjectkeys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.Sha256;
import org.chancery.ledger.raft.storage.VoterDirectory;
import org.chancery.testkit.TestSeed;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SubjectKeyTableTest {

    private static final int DIGEST = 32;

    @TempDir
    Path root;

    private final SubjectKeyTable table = new SubjectKeyTable();

    @BeforeEach
    void createTwoSubjects() {
        byte[] key = new byte[32];
        Arrays.fill(key, (byte) 7);
        table.apply(
                new SubjectKeyChange.Create(new TreeMap<>(Map.of("p-1", key, "p-2", new byte[32]))),
                TermIndex.valueOf(3, 5));
        table.apply(new SubjectKeyChange.Erase("p-2"), TermIndex.valueOf(3, 6));
    }

    @Test
    void tableIsReadBackAsItWas() {
        SubjectKeyTable read = SubjectKeyTable.decode(table.encode());
        assertThat(read.find("p-1").orElseThrow()).isEqualTo(table.find("p-1").orElseThrow());
        assertThat(read.isErased("p-2")).isTrue();
        assertThat(read.applied()).isEqualTo(TermIndex.valueOf(3, 6));
    }

    @Test
    void comparisonFindsOneDifferentKeyWhateverIsSaved() throws IOException {
        SortedMap<String, byte[]> keys = new TreeMap<>();
        IntStream.range(10_000, 15_000).forEach(number -> keys.put("p-1\uD800" + number, Sha256.of("key " + number)));
        SubjectKeyTable peer = SubjectKeyTable.decode(table.encode());
        SubjectKeyComparator comparator =
                new SubjectKeyComparator(table, (_, request) -> SubjectKeyComparator.handle(request, peer), "peer");
        Stream.of(table, peer).forEach(one -> one.apply(new SubjectKeyChange.Create(keys), TermIndex.valueOf(3, 7)));
        table.save(root.resolve("keys"));
        for (int slice = 0; slice < 4; slice++) {
            assertThat(comparator.compareNext()).isFalse();
        }

        table.apply(new SubjectKeyChange.Create(new TreeMap<>(Map.of("p-9", Sha256.of("a")))), TermIndex.valueOf(3, 8));
        assertThat(comparator.compareNext()).as("the peer is only behind").isFalse();
        peer.apply(new SubjectKeyChange.Create(new TreeMap<>(Map.of("p-9", Sha256.of("b")))), TermIndex.valueOf(3, 8));

        assertThat(List.of(
                        comparator.compareNext(),
                        comparator.compareNext(),
                        comparator.compareNext(),
                        comparator.compareNext()))
                .containsExactly(false, false, true, true);
    }

    @Test
    void subjectThatCouldNotBeSavedIsRefused() {
        ByteBuffer change = ByteBuffer.allocate(40_004)
                .put(SubjectKeyChange.VERSION)
                .put((byte) 'e')
                .putShort((short) 40_000);

        assertThatThrownBy(() -> SubjectKeyChange.decode(ByteString.copyFrom(change.array())))
                .hasMessageContaining("40000 characters");
    }

    @Test
    void everyFlippedBitIsNoticed() {
        byte[] intact = table.encode();
        for (int bit = 0; bit < 8 * intact.length; bit++) {
            byte[] flipped = intact.clone();
            flipped[bit / 8] ^= (byte) (1 << bit % 8);
            assertThatThrownBy(() -> SubjectKeyTable.decode(flipped))
                    .as("bit " + bit)
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void truncationIsDetectedAtEveryOffset() {
        byte[] intact = table.encode();
        for (int length = 0; length < intact.length; length++) {
            byte[] cut = Arrays.copyOf(intact, length);
            assertThatThrownBy(() -> SubjectKeyTable.decode(cut))
                    .as(length + " bytes")
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }

    /** This guards against our own bugs. An attacker who can recompute the digest can write anything. */
    @Test
    void keyOfAnotherLengthIsRejectedUnderAFittingDigestToo() throws Exception {
        byte[] intact = table.encode();
        int length = 1 + 8 + 8 + 4 + 2 + "p-1".length();
        assertThat(intact[length]).isEqualTo((byte) 32);
        byte[] shorter = new byte[intact.length - 1];
        System.arraycopy(intact, 0, shorter, 0, length + 1);
        System.arraycopy(intact, length + 2, shorter, length + 1, intact.length - length - 2);
        shorter[length] = 31;
        shorter[1 + 8 + 8 + 3]--; // the length of the block
        MessageDigest sha256 = MessageDigest.getInstance("SHA-256");
        sha256.update(shorter, 0, shorter.length - DIGEST);
        System.arraycopy(sha256.digest(), 0, shorter, shorter.length - DIGEST, DIGEST);
        assertThatThrownBy(() -> SubjectKeyTable.decode(shorter)).hasMessageContaining("31 bytes");
    }

    @Test
    void copyAlteredInTransitIsRejected() {
        SubjectKeyTransfer copies = new SubjectKeyTransfer(table);
        assertThatThrownBy(() -> SubjectKeyTransfer.fetch(
                        (leader, request) -> {
                            byte[] response = copies.handle(request.asReadOnlyByteBuffer())
                                    .toByteArray();
                            response[response.length - DIGEST - 10] ^= 1;
                            return ByteString.copyFrom(response);
                        },
                        ByteString.copyFromUtf8("voter-1")))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("digest");
    }

    @Test
    void damagedFileIsReportedWithTheRemedy() throws IOException {
        VoterDirectory directory = new VoterDirectory(root);
        directory.create();
        byte[] corrupted = table.encode();
        corrupted[40] ^= 1;
        Files.write(directory.subjectKeys(), corrupted);
        assertThatThrownBy(() -> SubjectKeyStateMachine.applied(directory))
                .isInstanceOf(LedgerException.DamagedStore.class)
                .hasMessageContaining(directory.subjectKeys().toString())
                .hasMessageContaining("move this file away")
                .hasMessageContaining("destroy");
        Files.write(directory.subjectKeys(), new byte[] {1, 0, 0});
        assertThatThrownBy(() -> SubjectKeyStateMachine.applied(directory))
                .isInstanceOf(LedgerException.DamagedStore.class);
    }

    /** Ratis permanently closes a group whose snapshot fails with anything but an IOException. */
    @Test
    void fileThatCannotBeWrittenIsAnErrorThatRaftSurvives() throws IOException {
        VoterDirectory directory = new VoterDirectory(root);
        directory.create();
        SubjectKeyStateMachine machine = new SubjectKeyStateMachine(directory, (peer, request) -> {
            throw new IOException("nobody is asked");
        });
        Path obstacle = directory.subjectsDirectory().resolve("keys.new/as-if-the-disk-were-full");
        Files.createDirectories(obstacle);
        assertThatThrownBy(machine::takeSnapshot).isInstanceOf(IOException.class);
        Files.delete(obstacle);
        machine.takeSnapshot();
        assertThat(directory.subjectKeys()).exists();
    }

    @Test
    void randomChangesSavesAndRestartsGiveTheSameAnswersAsAMap() throws IOException {
        Random random = new Random(TestSeed.get());
        Path file = root.resolve("keys");
        SubjectKeyTable saved = SubjectKeyTable.open(file);
        Map<String, byte[]> expected = new TreeMap<>();
        for (int index = 0; index < 5_000; index++) {
            String subject = (random.nextBoolean() ? "p-" : "人-") + random.nextInt(1_000);
            if (random.nextInt(10) == 0) {
                saved.apply(new SubjectKeyChange.Erase(subject), TermIndex.valueOf(1, index));
                expected.put(subject, new byte[0]);
            } else {
                byte[] key = new byte[32];
                random.nextBytes(key);
                expected.putIfAbsent(subject, key.clone());
                saved.apply(
                        new SubjectKeyChange.Create(new TreeMap<>(Map.of(subject, key))), TermIndex.valueOf(1, index));
            }
            if (random.nextInt(100) == 0) {
                assertThat(saved.save(file).getIndex()).isEqualTo(index);
                saved = random.nextBoolean() ? saved : SubjectKeyTable.open(file);
            }
            assertHas(saved, subject, expected.get(subject));
            assertThat(saved.find(subject + "-unknown")).isEmpty();
        }
        for (SubjectKeyTable result : List.of(saved, SubjectKeyTable.decode(saved.encode()))) {
            expected.forEach((subject, key) -> assertHas(result, subject, key));
        }
    }

    private static void assertHas(SubjectKeyTable table, String subject, byte[] key) {
        assertThat(table.find(subject).orElse(new byte[0])).as(subject).isEqualTo(key);
        assertThat(table.isErased(subject)).as(subject).isEqualTo(key.length == 0);
    }

    @Test
    void fileAlteredWhileInUseGivesNoKeyAndGetsNoNewDigest() throws IOException {
        Path file = root.resolve("keys");
        table.save(file);
        byte[] altered = Files.readAllBytes(file);
        altered[40] ^= 1;
        Files.write(file, altered);

        assertThatThrownBy(() -> table.find("p-1"))
                .isInstanceOf(LedgerException.DamagedStore.class)
                .hasMessageContaining("move this file away");
        assertThatThrownBy(table::encode).isInstanceOf(LedgerException.DamagedStore.class);
        assertThatThrownBy(() -> table.save(file)).isInstanceOf(LedgerException.DamagedStore.class);
        assertThat(file).hasBinaryContent(altered);
    }

    @Test
    void fileDeletedWhileInUseIsNotMistakenForAnEmptyTable() throws IOException {
        Path file = root.resolve("keys");
        table.save(file);
        Files.delete(file);

        assertThatThrownBy(() -> table.isErased("p-2")).isInstanceOf(LedgerException.DamagedStore.class);
        assertThatThrownBy(() -> table.save(file)).isInstanceOf(LedgerException.DamagedStore.class);
        assertThat(file).doesNotExist();
    }
}
