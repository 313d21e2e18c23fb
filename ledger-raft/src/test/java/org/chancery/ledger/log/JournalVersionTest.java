package org.chancery.ledger.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.chancery.ledger.LedgerException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a journal is written in the current format and that every other format is rejected. */
class JournalVersionTest {

    private static final int VERSION_AT = JournalFrame.PREFIX + 8;
    private static final int CURRENT_VERSION = 3;

    @TempDir
    private Path directory;

    private Path journal() {
        return directory.resolve("journal");
    }

    private int version() throws IOException {
        return Files.readAllBytes(journal())[VERSION_AT];
    }

    /** Rewrites the journal header with this format version. */
    private void setVersion(int version) throws IOException {
        byte[] bytes = Files.readAllBytes(journal());
        int length = ByteBuffer.wrap(bytes).getInt();
        bytes[VERSION_AT] = (byte) version;
        CRC32C crc = new CRC32C();
        crc.update(ByteBuffer.allocate(4).putInt(0, length));
        crc.update(bytes, JournalFrame.PREFIX, length);
        ByteBuffer.wrap(bytes).putInt(4, (int) crc.getValue());
        Files.write(journal(), bytes);
    }

    private void fill(int leaves) {
        try (LogStore store = LogStore.open(directory)) {
            for (int i = 0; i < leaves; i++) {
                append(store, i);
            }
        }
    }

    private static void append(LogStore store, int i) {
        store.append(new UUID(7, i), 1, i, ("{\"n\":" + i + "}").getBytes(StandardCharsets.US_ASCII), new byte[9]);
    }

    /** The journal predates the first finalised tile and was truncated by a crash. */
    @Test
    void journalWithATornEndIsTruncatedAndRewritten() throws IOException {
        fill(200);
        Files.delete(directory.resolve("synced"));
        byte[] all = Files.readAllBytes(journal());
        Files.write(journal(), Arrays.copyOf(all, all.length - 3));
        try (LogStore store = LogStore.open(directory)) {
            assertThat(store.lastApplied().index()).isEqualTo(198);
            append(store, 199);
            assertThat(Files.readAllBytes(journal())).endsWith(Arrays.copyOfRange(all, VERSION_AT + 1, all.length));
        }
        assertThat(version()).isEqualTo(CURRENT_VERSION);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, CURRENT_VERSION - 1, CURRENT_VERSION + 1})
    void unknownVersionIsNeitherReportedAsDamagedNorChanged(int version) throws IOException {
        fill(3);
        setVersion(version);
        byte[] before = Files.readAllBytes(journal());
        assertThatThrownBy(() -> LogStore.open(directory))
                .isInstanceOf(LedgerException.Unavailable.class)
                .hasMessageContaining("another version")
                .hasMessageContaining("format " + version + ", this version reads 3")
                .hasMessageContaining("Nothing is damaged");
        assertThat(Files.readAllBytes(journal())).isEqualTo(before);
    }
}
