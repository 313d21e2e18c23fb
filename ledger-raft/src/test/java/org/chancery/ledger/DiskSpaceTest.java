package org.chancery.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskSpaceTest {

    private final AtomicLong free = new AtomicLong(1_000);
    private final DiskSpace disk = DiskSpace.measuredBy(free::get, 800);

    @Test
    void staysLowUntilFreeSpaceIsAnEighthAboveTheMinimum() {
        assertThat(disk.isLow()).isFalse();
        free.set(800);
        assertThat(disk.isLow()).isFalse();
        free.set(799);
        assertThat(disk.isLow()).isTrue();
        free.set(899);
        assertThat(disk.isLow()).as("a disk on the verge does not flicker").isTrue();
        free.set(900);
        assertThat(disk.isLow()).isFalse();
        free.set(801);
        assertThat(disk.isLow()).isFalse();
    }

    @Test
    void isExhaustedAtAQuarterOfTheMinimum() {
        free.set(200);
        assertThat(disk.isExhausted()).isFalse();
        free.set(199);
        assertThat(disk.isExhausted()).isTrue();
    }

    @Test
    void isNeverLowWithoutAMinimum(@TempDir Path directory) throws Exception {
        Files.createDirectory(directory.resolve("voter-1"));
        DiskSpace real = DiskSpace.of(directory, 0);
        assertThat(real.free()).isPositive();
        assertThat(real.isLow()).isFalse();
        assertThat(real.isExhausted()).isFalse();
        assertThat(DiskSpace.unlimited().isLow()).isFalse();
        assertThat(DiskSpace.of(directory, Long.MAX_VALUE / 4).isLow()).isTrue();
    }
}
