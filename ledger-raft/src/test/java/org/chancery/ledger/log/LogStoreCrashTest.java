package org.chancery.ledger.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import org.chancery.testkit.Suite;
import org.chancery.testkit.TestSeed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Crashes the store before, during and after every disk operation, with and without power loss, and sometimes again
 * during recovery. The reopened store must be an exact prefix of the applied entries, and reapplying the rest must give
 * the same log as a run without faults.
 */
class LogStoreCrashTest {

    private static final LogStoreState.FinalizationPolicy TWO_TILES =
            new LogStoreState.FinalizationPolicy(2, Long.MAX_VALUE);

    @TempDir
    private Path directory;

    private final long seed = TestSeed.get();

    @Test
    void survivesCrashAtEveryStepOfCreation() throws IOException {
        CrashMatrix matrix = new CrashMatrix(seed, directory, 0, 12, 0, true);
        matrix.run();
        assertThat(matrix.failedSteps())
                .contains("create journal.tmp", "write journal.tmp", "sync journal.tmp")
                .contains("rename to journal", "sync folder store", "write journal", "sync journal")
                .contains("create synced.tmp", "write synced.tmp", "sync synced.tmp", "rename to synced");
    }

    @Test
    void survivesCrashAtEveryStepOfAppendingAndFinalising() throws IOException {
        CrashMatrix matrix = new CrashMatrix(seed, directory, 292, 14, 1, true);
        matrix.run();
        assertThat(matrix.failedSteps())
                .contains("create folder private", "create folder tile/entries", "create folder tile/0")
                .contains("create private/000.tmp", "write private/000.tmp", "sync private/000.tmp")
                .contains("rename to private/000", "sync folder private")
                .contains("create tile/entries/000.tmp", "write tile/entries/000.tmp", "sync tile/entries/000.tmp")
                .contains("rename to tile/entries/000", "sync folder tile/entries")
                .contains("create tile/0/000.tmp", "write tile/0/000.tmp", "sync tile/0/000.tmp")
                .contains("rename to tile/0/000", "sync folder tile/0")
                .contains("write journal.tmp", "rename to journal", "write journal", "sync journal");
    }

    /** Finalises two tiles at once in a store that already has tile files. */
    @Test
    @Tag(Suite.FAULTS)
    void survivesCrashAtEveryStepOfFinalisingSeveralTiles() throws IOException {
        CrashMatrix matrix = new CrashMatrix(seed, directory, 1190, 9, 1, true);
        matrix.withFinalization(TWO_TILES);
        matrix.run();
        assertThat(matrix.failedSteps())
                .contains("write private/002.tmp", "sync private/002.tmp", "rename to private/002")
                .contains("write private/003.tmp", "sync private/003.tmp", "rename to private/003")
                .contains("write tile/entries/002.tmp", "rename to tile/entries/003")
                .contains("write tile/0/002.tmp", "rename to tile/0/002")
                .contains("write tile/0/003.tmp", "rename to tile/0/003")
                .contains("write journal.tmp", "rename to journal", "write journal", "sync journal")
                .doesNotContain("write tile/0/001.tmp");
    }

    /** The previous process was killed while writing a frame. */
    @Test
    void survivesCrashAtEveryStepOfTruncatingATornJournal() throws IOException {
        CrashMatrix matrix = new CrashMatrix(seed, directory, 200, 3, 0, true);
        matrix.withCorruption(store -> {
            byte[] frame = new JournalFrame.NoLeaf(new LogStore.RaftPosition(1, 200)).encode();
            Files.write(store.resolve("journal"), Arrays.copyOf(frame, 9), StandardOpenOption.APPEND);
        });
        matrix.run();
        assertThat(matrix.failedSteps())
                .contains("write journal.tmp", "sync journal.tmp", "rename to journal")
                .contains("sync folder store", "write journal");
    }

    /** Leaf 65,536 fills a second-level tile and an id file. Tests all their steps and samples the rest. */
    @Test
    @Tag(Suite.FAULTS)
    void survivesCrashWhileFinalisingASecondLevelTileOrRebuildingIds() throws IOException {
        CrashMatrix matrix = new CrashMatrix(seed, directory, 76_454, 10, 1, false);
        matrix.alwaysTesting(step -> step.contains("ids") || step.contains("tile/1"));
        matrix.run();
        assertThat(matrix.failedSteps())
                .contains("create folder private/ids", "create private/ids/000.tmp", "write private/ids/000.tmp")
                .contains("sync private/ids/000.tmp", "rename to private/ids/000", "sync folder private/ids")
                .contains("create folder tile/1", "create tile/1/000.tmp", "write tile/1/000.tmp")
                .contains("sync tile/1/000.tmp", "rename to tile/1/000", "sync folder tile/1");

        CrashMatrix again = new CrashMatrix(seed, directory, 76_464, 1, 0, false);
        again.from(matrix.referenceStore());
        again.withCorruption(store -> Files.delete(TilePath.ids(store, 0)));
        again.alwaysTesting(step -> step.contains("ids"));
        again.run();
        assertThat(again.failedSteps()).contains("write private/ids/000.tmp", "rename to private/ids/000");
    }
}
