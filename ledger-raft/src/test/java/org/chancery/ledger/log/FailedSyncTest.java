package org.chancery.ledger.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.UUID;
import org.chancery.ledger.LedgerException;
import org.chancery.testkit.TestSeed;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests a failed fsync, after which the OS treats the unwritten pages as clean. The store must reject all calls until
 * it is reopened. A later sync must make all data durable, including data written before the failure.
 */
class FailedSyncTest {

    /** Repeated because the data lost in a power failure is random. */
    private static final int REPETITIONS = 12;

    private static final int LEAVES = 250;

    private final long seed = TestSeed.get();

    @TempDir
    private Path temp;

    @ParameterizedTest
    @ValueSource(strings = {"journal", "synced.tmp", "000.tmp", "journal.tmp"})
    void laterSyncIsDurableAfterAFailedOne(String file) throws IOException {
        Random random = new Random(seed);
        for (int n = 0; n < REPETITIONS; n++) {
            Path directory = Files.createDirectory(temp.resolve("store-" + n));
            FaultyDisk disk = FaultyDisk.healthy();
            runUntilSyncFails(directory, disk, file);
            FaultyDisk next = disk.restart(Integer.MAX_VALUE, new FaultyDisk.Fault.NotDone());
            long applied;
            try (LogStore store = open(directory, next)) {
                for (int i = (int) store.lastApplied().index() + 1; i < LEAVES + 3; i++) {
                    append(store, i);
                }
                store.sync();
                applied = store.lastApplied().index();
            }
            next.losePower(random);
            try (LogStore store = open(directory, new FileSystemDiskIo(directory))) {
                assertThat(store.lastApplied().index()).as("seed " + seed).isEqualTo(applied);
                store.verifyAll();
            }
        }
    }

    /** Syncs or finalises a tile until the sync of this file fails. */
    private static void runUntilSyncFails(Path directory, FaultyDisk disk, String file) {
        try (LogStore store = open(directory, disk)) {
            for (int i = 0; i < LEAVES; i++) {
                append(store, i);
                if (i == LEAVES / 2) {
                    store.sync();
                }
            }
            disk.failNextSync(file);
            assertThatThrownBy(() -> {
                        store.sync();
                        for (int i = LEAVES; i < LEAVES + 10; i++) {
                            append(store, i);
                        }
                    })
                    .isInstanceOf(LedgerException.Unavailable.class)
                    .hasMessageContaining("Input/output error");
            assertThatThrownBy(store::head).isInstanceOf(LedgerException.Unavailable.class);
            assertThatThrownBy(store::sync).isInstanceOf(LedgerException.Unavailable.class);
        }
    }

    private static LogStore open(Path directory, DiskIo disk) {
        return LogStore.open(directory, disk, new LogStoreState.FinalizationPolicy(1, Long.MAX_VALUE));
    }

    private static void append(LogStore store, int i) {
        store.append(new UUID(3, i), 1, i, ("{\"n\":" + i + "}").getBytes(StandardCharsets.US_ASCII), new byte[30]);
    }
}
