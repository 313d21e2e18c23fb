package org.chancery.ledger.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import org.apache.ratis.util.SizeInBytes;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.raft.group.LocalVoterGroup;
import org.chancery.ledger.raft.group.VoterGroupFixture;
import org.chancery.ledger.raft.membership.RaftMembership;
import org.chancery.ledger.raft.subjectkeys.SubjectKeyChange;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests distinguishing torn writes from other corruption. Ratis itself reads the repaired segment. */
class RaftSegmentRepairTest {

    private static final int SECTOR = 512;
    private static final int PREALLOCATED = 64 * 1024;

    @TempDir
    Path current;

    private final Random random = new Random(20_261_123);
    private final ByteArrayOutputStream log = new ByteArrayOutputStream();
    private int entries;
    private Path file;

    @BeforeEach
    void writeTwentyEntries() throws IOException {
        file = current.resolve("log_inprogress_0");
        log.writeBytes("RaftLog1".getBytes(StandardCharsets.US_ASCII));
        for (int i = 0; i < 20; i++) {
            append(300);
        }
    }

    private void append(int length) throws IOException {
        byte[] content = new byte[length];
        random.nextBytes(content);
        LogEntryProto entry = LogEntryProto.newBuilder()
                .setTerm(3)
                .setIndex(entries++)
                .setStateMachineLogEntry(
                        StateMachineLogEntryProto.newBuilder().setLogData(ByteString.copyFrom(content)))
                .build();
        ByteArrayOutputStream frame = new ByteArrayOutputStream();
        entry.writeDelimitedTo(frame);
        CRC32C checksum = new CRC32C();
        checksum.update(frame.toByteArray());
        log.writeBytes(frame.toByteArray());
        log.writeBytes(ByteBuffer.allocate(4).putInt((int) checksum.getValue()).array());
        assertThat(CodedOutputStream.computeUInt32SizeNoTag(entry.getSerializedSize()))
                .isEqualTo(frame.size() - entry.getSerializedSize());
    }

    /** Returns the file content, including the zeros that Ratis preallocates. */
    private byte[] padded() {
        byte[] bytes = log.toByteArray();
        return Arrays.copyOf(bytes, (bytes.length / PREALLOCATED + 1) * PREALLOCATED);
    }

    private int countEntriesWithRatis() throws IOException {
        AtomicInteger read = new AtomicInteger();
        LogSegmentPath segment = LogSegmentPath.matchLogSegment(file);
        LogSegment.readSegmentFile(
                file.toFile(),
                segment.getStartEnd(),
                SizeInBytes.valueOf(RaftLogFiles.MAX_ENTRY_BYTES),
                CorruptionPolicy.EXCEPTION,
                null,
                entry -> read.incrementAndGet());
        return read.get();
    }

    private void assertTruncated(byte[] bytes, String description, int left) throws IOException {
        Files.write(file, bytes);
        RaftSegmentRepair.truncateTornTail(current);
        assertThat(countEntriesWithRatis()).as(description).isEqualTo(left);
    }

    private void assertRejected(byte[] bytes, String description) throws IOException {
        Files.write(file, bytes);
        assertThatThrownBy(() -> RaftSegmentRepair.truncateTornTail(current))
                .as(description)
                .isInstanceOf(LedgerException.DamagedStore.class)
                .hasMessageContaining(file.toString())
                .hasMessageContaining("move the directory");
        assertThat(file).hasBinaryContent(bytes);
    }

    @Test
    void entryTornAtAnySectorIsCut() throws IOException {
        int start = log.size();
        append(9_000);
        int end = log.size();
        for (int from = start; from < end; from = (from / SECTOR + 1) * SECTOR) {
            byte[] torn = padded();
            Arrays.fill(torn, from, end, (byte) 0);
            assertTruncated(torn, "nothing from byte " + from + " on", 20);
            assertTruncated(Arrays.copyOf(torn, from), "a file that ends at byte " + from, 20);
        }
    }

    /** On power loss, the device may have written any subset of the sectors, in any order. */
    @Test
    void batchWithMissingSectorsIsTruncatedAfterItsIntactPrefix() throws IOException {
        int start = log.size();
        append(9_000);
        int end = log.size();
        for (int from = start; from < end; from = (from / SECTOR + 1) * SECTOR) {
            byte[] torn = padded();
            Arrays.fill(torn, from, Math.min((from / SECTOR + 1) * SECTOR, end), (byte) 0);
            assertTruncated(torn, "all but the sector of byte " + from, 20);
        }
    }

    @Test
    void twoEntriesThatShareTheMissingSectorsAreCut() throws IOException {
        append(5_000);
        int shared = log.size() / SECTOR * SECTOR;
        append(5_000);
        byte[] torn = padded();
        Arrays.fill(torn, shared, shared + SECTOR, (byte) 0);
        assertTruncated(torn, "the sector of one's end and the other's beginning", 20);
    }

    @Test
    void batchTornInItsSecondEntryKeepsTheFirst() throws IOException {
        append(5_000);
        append(5_000);
        byte[] torn = padded();
        Arrays.fill(torn, log.size() - 3_000, log.size(), (byte) 0);
        assertTruncated(torn, "the second entry's end", 21);
    }

    @Test
    void intactLogIsUnchanged() throws IOException {
        for (byte[] intact : List.of(padded(), log.toByteArray(), new byte[PREALLOCATED])) {
            Files.write(file, intact);
            RaftSegmentRepair.truncateTornTail(current);
            assertThat(file).hasBinaryContent(intact);
        }
        RaftSegmentRepair.truncateTornTail(current.resolve("none"));
    }

    /** A crash never flips a written bit, and the last entry may already be acknowledged. */
    @Test
    void everyFlippedBitIsRejectedInTheLastEntryToo() throws IOException {
        int last = log.size();
        append(600);
        for (byte[] whole : List.of(log.toByteArray(), padded())) {
            for (int at = 8; at < log.size(); at += at < last ? 97 : 1) {
                byte[] corrupted = whole.clone();
                corrupted[at] ^= (byte) (1 << random.nextInt(8));
                assertRejected(corrupted, "byte " + at);
            }
        }
    }

    /** A length that points past the written data makes a complete entry look truncated. */
    @Test
    void everyFlippedBitOfTheLastEntrysLengthIsRejected() throws IOException {
        int last = log.size();
        append(600);
        for (byte[] whole : List.of(log.toByteArray(), padded())) {
            for (int bit = 0; bit < 16; bit++) {
                byte[] corrupted = whole.clone();
                corrupted[last + bit / 8] ^= (byte) (1 << bit % 8);
                assertRejected(corrupted, "bit " + bit);
            }
        }
    }

    @Test
    void sectorThatWasLostBeforeASoundEntryIsRejected() throws IOException {
        append(9_000);
        int end = log.size();
        append(300);
        for (int from = SECTOR; from + SECTOR <= end; from += SECTOR) {
            byte[] corrupted = padded();
            Arrays.fill(corrupted, from, from + SECTOR, (byte) 0);
            assertRejected(corrupted, "the sector of byte " + from);
        }
    }

    @Test
    void closedSegmentCannotBeTorn() throws IOException {
        file = current.resolve("log_0-20");
        append(9_000);
        byte[] cut = Arrays.copyOf(log.toByteArray(), log.size() - 5_000);
        Files.write(file, cut);
        RaftSegmentRepair.truncateTornTail(current);
        assertThat(file).hasBinaryContent(cut);
    }

    @Test
    void subjectKeyEntriesContainNoSectorOfZeros() {
        for (SubjectKeyChange change : List.of(new SubjectKeyChange.Erase("p-1"), new SubjectKeyChange.RollSegment())) {
            assertThat(SubjectKeyChange.decode(change.encode())).isEqualTo(change);
            assertThat(new String(change.encode().toByteArray(), StandardCharsets.ISO_8859_1))
                    .doesNotContain("\0\0\0\0");
        }
    }

    /** Tears the last entry of a real voter's Raft log, while the other voters still have that entry. */
    @Test
    @Tag(Suite.FAULTS)
    void tornEntryThatTheOthersAcknowledgedIsFetchedAgain() throws IOException {
        Path data = current.resolve("data");
        Path before = current.resolve("before");
        VoterDirectory voter = new VoterDirectory(data.resolve("voter-1"));
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            VoterGroupFixture.appendWithRetry(group.ledger());
            VoterGroupFixture.awaitEqualHeads(group);
        }
        copy(voter.store(), before);
        LedgerEntry last = new LedgerEntry(UUID.randomUUID(), new byte[] {'{', '}'}, new byte[20_000]);
        random.nextBytes(last.privatePart());
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            VoterGroupFixture.retry(() ->
                    group.ledger().append(last, group.ledger().writableTerm().orElse(0L)));
            VoterGroupFixture.awaitEqualHeads(group);
        }
        // The store is not synced after each entry; simulate the loss of the last one.
        DataFiles.deleteRecursively(voter.store());
        copy(before, voter.store());
        file = openSegment(voter);
        byte[] intact = Files.readAllBytes(file);
        Arrays.fill(intact, intact.length - 10_000, intact.length, (byte) 0);
        Files.write(file, Arrays.copyOf(intact, intact.length + PREALLOCATED));
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            VoterGroupFixture.awaitEqualHeads(group);
            assertThat(group.ledger().head().size()).isEqualTo(2);
            assertThat(group.ledger().leaf(1).privatePart()).isEqualTo(last.privatePart());
            assertThat(VoterGroupFixture.appendWithRetry(group.ledger()).index())
                    .isEqualTo(2);
            VoterGroupFixture.awaitEqualHeads(group);
        }
    }

    private static Path openSegment(VoterDirectory voter) throws IOException {
        Path log = new RaftGroupStorage(voter, new RaftMembership("chancery.test/main", List.of()).ledgerGroup())
                .logDirectory();
        try (Stream<Path> files = Files.list(log)) {
            return files.filter(found -> found.getFileName().toString().startsWith("log_inprogress"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path found : files.toList()) {
                Files.copy(found, to.resolve(from.relativize(found)));
            }
        }
    }
}
