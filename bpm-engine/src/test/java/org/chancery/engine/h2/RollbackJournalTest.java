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
    private Path folder;

    private FileChannel file;
    private RollbackJournal journal;

    @BeforeEach
    void open() throws IOException {
        file = FileChannel.open(folder.resolve("file"), CREATE, READ, WRITE);
        journal = new RollbackJournal(folder.resolve("journal"));
        write(0, SIZE);
    }

    @AfterEach
    void close() throws IOException {
        journal.close();
        file.close();
    }

    @Test
    void afterAnyWritesAndCutsAndInTheMiddleOfAny() throws IOException {
        byte[] saved = null;
        long number = 0;
        for (int step = 0; step < 300; step++) {
            if (step == 0 || random.nextInt(10) == 0) {
                journal.save(file, ++number);
                saved = bytes("file");
                assertThat(journal.isBehind()).isFalse();
            }
            byte[] before = bytes("file");
            int noted = bytes("journal").length;
            if (random.nextInt(5) == 0) {
                journal.truncate(file, random.nextInt(2 * SIZE));
            } else {
                write(random.nextInt(SIZE), 1 + random.nextInt(SIZE / 2));
            }
            assertThat(journal.isBehind()).isTrue();
            byte[] notes = bytes("journal");
            byte[] torn = Arrays.copyOf(notes, random.nextInt(noted, notes.length + 1));
            assertThat(rollBack(bytes("file"), notes)).as("seed " + seed).hasValue(number);
            assertThat(bytes("crashed")).as("seed " + seed).isEqualTo(saved);
            assertThat(rollBack(before, torn)).as("seed " + seed).hasValue(number);
            assertThat(bytes("crashed")).as("seed " + seed).isEqualTo(saved);
        }
    }

    @Test
    void megabytesAtOnce() throws IOException {
        write(0, 10_000_000);
        journal.save(file, 1);
        byte[] saved = bytes("file");
        journal.truncate(file, 5);
        assertThat(rollBack(bytes("file"), bytes("journal"))).hasValue(1);
        assertThat(Arrays.equals(bytes("crashed"), saved)).isTrue();
    }

    @Test
    void whatIsWrittenAgainAndAgainIsNotedOnce() throws IOException {
        journal.save(file, 1);
        for (int again = 0; again < 10; again++) {
            write(0, SIZE);
        }
        assertThat(bytes("journal").length).isLessThan(2 * SIZE);
    }

    @Test
    void aJournalThatIsDamagedBeforeItsEndIsNotBelieved() throws IOException {
        journal.save(file, 1);
        write(0, 10);
        write(SIZE / 2, 10);
        for (int at : new int[] {3, 15, 100}) {
            byte[] damaged = bytes("journal");
            damaged[at] ^= 1;
            assertThat(rollBack(bytes("file"), damaged)).as("byte " + at).isEmpty();
        }
    }

    @Test
    void aJournalThatCannotBeWrittenIsGoneBeforeTheFileIs() throws IOException {
        journal.save(file, 1);
        file.truncate(5); // makes the data to be journalled unreadable
        write(0, 10);
        assertThat(file.size()).isEqualTo(10);
        assertThat(RollbackJournal.rollBack(folder.resolve("journal"), file)).isEmpty();
        journal.save(file, 2);
        assertThat(rollBack(bytes("file"), bytes("journal"))).hasValue(2);
    }

    private void write(long position, int size) throws IOException {
        byte[] bytes = new byte[size];
        random.nextBytes(bytes);
        journal.write(file, ByteBuffer.wrap(bytes), position);
    }

    private OptionalLong rollBack(byte[] left, byte[] notes) throws IOException {
        try (FileChannel crashed = FileChannel.open(Files.write(folder.resolve("crashed"), left), WRITE)) {
            return RollbackJournal.rollBack(Files.write(folder.resolve("notes"), notes), crashed);
        }
    }

    private byte[] bytes(String name) throws IOException {
        return Files.readAllBytes(folder.resolve(name));
    }
}
