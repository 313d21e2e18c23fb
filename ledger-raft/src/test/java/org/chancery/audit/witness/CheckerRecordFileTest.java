package org.chancery.audit.witness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.log.DiskIo;
import org.chancery.ledger.log.FileSigningKey;
import org.chancery.ledger.log.FileSystemDiskIo;
import org.chancery.ledger.log.ForwardingDiskIo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the checker's state file: newer records replace older ones, and partial writes are rolled back. */
class CheckerRecordFileTest {

    @TempDir
    private Path temp;

    private CheckerSnapshotStore snapshotStore(Path directory, DiskIo disk) {
        FileSigningKey key = FileSigningKey.open(temp.resolve("own.p12"), "lawfulness", "w.example/lawfulness");
        return new CheckerSnapshotStore(directory, disk, key, "log.example");
    }

    private CheckerSnapshotStore snapshotStore(Path directory) {
        return snapshotStore(directory, new FileSystemDiskIo(directory));
    }

    /** Compaction prevents superseded records from filling the disk. */
    @Test
    void mostlyObsoleteFileIsCompacted() throws IOException {
        Path directory = temp.resolve("judge");
        byte[] long1 = new byte[300_000];
        try (FileCheckerStateStore memory = new FileCheckerStateStore(
                snapshotStore(directory), snapshotStore(directory).createRecords())) {
            memory.put("other", new byte[] {7});
            for (int i = 0; i < 10; i++) {
                long1[0] = (byte) i;
                memory.put("one", long1);
            }
            CheckerRecordFile.Extent extent = memory.sync();
            assertThat(extent.file()).isEqualTo("records-2");
            assertThat(Files.size(directory.resolve("records-2")))
                    .isEqualTo(extent.length())
                    .isLessThan(400_000);
            memory.put("more", new byte[] {8});
            assertThat(memory.get("one").orElseThrow()[0]).isEqualTo((byte) 9);
            assertThat(memory.get("other").orElseThrow()).containsExactly(7);
            try (CheckerRecordFile again = snapshotStore(directory).openRecords(extent)) {
                assertThat(again.get("one").orElseThrow()).isEqualTo(long1);
                assertThat(again.get("more")).as("not signed for").isEmpty();
            }
        }
    }

    /** A disk that is temporarily full. */
    private static final class FullDisk extends ForwardingDiskIo {
        private boolean full;

        FullDisk(DiskIo disk) {
            super(disk);
        }

        @Override
        protected OutputFile wrap(OutputFile file) {
            return new ForwardingOutputFile(file) {
                @Override
                public void write(byte[] bytes) throws IOException {
                    super.write(full ? Arrays.copyOf(bytes, 3) : bytes);
                    if (full) {
                        throw new IOException("no space left");
                    }
                }
            };
        }
    }

    @Test
    void partialWriteIsRolledBack() throws IOException {
        Path directory = temp.resolve("judge");
        FullDisk disk = new FullDisk(new FileSystemDiskIo(directory));
        CheckerRecordFile.Extent extent;
        try (CheckerRecordFile records = snapshotStore(directory, disk).createRecords()) {
            records.put("a", new byte[] {1});
            disk.full = true;
            assertThatThrownBy(() -> records.put("a", new byte[] {2})).isInstanceOf(LedgerException.Unavailable.class);
            assertThat(records.get("a").orElseThrow()).containsExactly(1);
            disk.full = false;
            records.put("b", new byte[] {3});
            extent = records.sync();
        }
        try (CheckerRecordFile again = snapshotStore(directory).openRecords(extent)) {
            assertThat(again.get("a").orElseThrow()).containsExactly(1);
            assertThat(again.get("b").orElseThrow()).containsExactly(3);
        }
    }

    @Test
    void namesWithTheSameTagKeepTheirOwnValues() throws IOException {
        String first = "case 11761";
        String second = "case 29193";
        CheckerRecordIndex index = new CheckerRecordIndex();
        index.put(CheckerRecordIndex.key(first), Optional.empty(), new CheckerRecordIndex.Location(0, 0));
        assertThat(index.findCandidates(CheckerRecordIndex.key(second)))
                .as("the tags collide")
                .hasSize(1);

        CheckerSnapshotStore store = snapshotStore(temp.resolve("judge"));
        try (CheckerRecordFile records = store.createRecords();
                CheckerRecordFile compacted = store.createRecords()) {
            records.put(first, new byte[] {1});
            assertThat(records.get(second)).isEmpty();
            records.put(second, new byte[] {2});
            records.put(second, new byte[] {3});
            records.copyTo(compacted);
            try (CheckerRecordFile reopened = store.openRecords(records.sync())) {
                for (CheckerRecordFile file : List.of(records, compacted, reopened)) {
                    assertThat(file.get(first).orElseThrow()).containsExactly(1);
                    assertThat(file.get(second).orElseThrow()).containsExactly(3);
                }
            }
        }
    }
}
