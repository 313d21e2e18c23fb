package org.chancery.engine.h2;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.OptionalLong;
import java.util.Random;
import org.chancery.testkit.TestSeed;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that after a crash at any point the file is restored to its last savepoint, byte for byte. */
class RollbackJournalTest {

    private static final int SIZE = 40_000;

    private final long seed = TestSeed.get();
    private final Random random = new Random(seed);

    @TempDir
    private Path directory;

    private FileChannel file;
    private RollbackJournal journal;

    @BeforeEach
    void open() throws IOException {
        file = FileChannel.open(directory.resolve("file"), CREATE, READ, WRITE);
        journal = new RollbackJournal(directory.resolve("journal"));
        write(0, SIZE);
    }

    @AfterEach
    void close() throws IOException {
        journal.close();
        file.close();
    }

    @Test
    void rollsBackAnyWritesAndTruncations() throws IOException {
        byte[] saved = null;
        long number = 0;
        for (int step = 0; step < 300; step++) {
            if (step == 0 || random.nextInt(10) == 0) {
                journal.createSavepoint(file, ++number);
                saved = bytes("file");
                assertThat(journal.isDirty()).isFalse();
            }
            byte[] before = bytes("file");
            int journalLength = bytes("journal").length;
            if (random.nextInt(5) == 0) {
                journal.truncate(file, random.nextInt(2 * SIZE));
            } else {
                write(random.nextInt(SIZE), 1 + random.nextInt(SIZE / 2));
            }
            assertThat(journal.isDirty()).isTrue();
            byte[] journalBytes = bytes("journal");
            byte[] torn = Arrays.copyOf(journalBytes, random.nextInt(journalLength, journalBytes.length + 1));
            assertThat(rollBack(bytes("file"), journalBytes)).as("seed " + seed).hasValue(number);
            assertThat(bytes("crashed")).as("seed " + seed).isEqualTo(saved);
            assertThat(rollBack(before, torn)).as("seed " + seed).hasValue(number);
            assertThat(bytes("crashed")).as("seed " + seed).isEqualTo(saved);
        }
    }

    @Test
    void rollsBackLargeWrites() throws IOException {
        write(0, 10_000_000);
        journal.createSavepoint(file, 1);
        byte[] saved = bytes("file");
        journal.truncate(file, 5);
        assertThat(rollBack(bytes("file"), bytes("journal"))).hasValue(1);
        assertThat(Arrays.equals(bytes("crashed"), saved)).isTrue();
    }

    @Test
    void repeatedWriteIsJournaledOnce() throws IOException {
        journal.createSavepoint(file, 1);
        for (int again = 0; again < 10; again++) {
            write(0, SIZE);
        }
        assertThat(bytes("journal").length).isLessThan(2 * SIZE);
    }

    @Test
    void journalThatIsDamagedBeforeItsEndIsNotTrusted() throws IOException {
        journal.createSavepoint(file, 1);
        write(0, 10);
        write(SIZE / 2, 10);
        for (int at : new int[] {3, 15, 100}) {
            byte[] damaged = bytes("journal");
            damaged[at] ^= 1;
            assertThat(rollBack(bytes("file"), damaged)).as("byte " + at).isEmpty();
        }
    }

    @Test
    void journalThatCannotBeWrittenIsGoneBeforeTheFileIs() throws IOException {
        journal.createSavepoint(file, 1);
        file.truncate(5); // makes the data to be journalled unreadable
        write(0, 10);
        assertThat(file.size()).isEqualTo(10);
        assertThat(RollbackJournal.rollBack(directory.resolve("journal"), file)).isEmpty();
        journal.createSavepoint(file, 2);
        assertThat(rollBack(bytes("file"), bytes("journal"))).hasValue(2);
    }

    private void write(long position, int size) throws IOException {
        byte[] bytes = new byte[size];
        random.nextBytes(bytes);
        journal.write(file, ByteBuffer.wrap(bytes), position);
    }

    private OptionalLong rollBack(byte[] left, byte[] journalBytes) throws IOException {
        try (FileChannel crashed = FileChannel.open(Files.write(directory.resolve("crashed"), left), WRITE)) {
            return RollbackJournal.rollBack(Files.write(directory.resolve("notes"), journalBytes), crashed);
        }
    }

    private byte[] bytes(String name) throws IOException {
        return Files.readAllBytes(directory.resolve(name));
    }
}
