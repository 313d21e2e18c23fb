package org.chancery.ledger.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderLockTest {

    private static final Path LOCKS = Path.of("/proc/locks");

    @TempDir
    private Path folder;

    @Test
    void whoeverComesSecondIsRefusedUntilTheFirstHasGone() throws IOException {
        FolderLock first = FolderLock.take(folder);
        assertThatThrownBy(() -> FolderLock.take(folder.resolve("../" + folder.getFileName())))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("another process or store");
        first.close();
        try (FolderLock second = FolderLock.take(folder)) {
            first.close();
            assertThat(second).isNotNull();
            assertThatThrownBy(() -> FolderLock.take(folder)).isInstanceOf(IOException.class);
        }
    }

    /** The OS releases a process's lock as soon as it closes any descriptor of the file. */
    @Test
    @Requires(Tool.PROCFS)
    void aRefusalInThisProcessLetsNoOtherProcessIn() throws IOException {
        try (FolderLock first = FolderLock.take(folder)) {
            assertThat(isLocked()).as("the operating system holds the lock").isTrue();
            assertThatThrownBy(() -> FolderLock.take(folder)).isInstanceOf(IOException.class);
            assertThat(isLocked()).as("still, by %s", first).isTrue();
        }
        assertThat(isLocked()).isFalse();
    }

    private boolean isLocked() throws IOException {
        String inode = ":" + Files.getAttribute(folder.resolve("lock"), "unix:ino") + " ";
        return Files.readAllLines(LOCKS).stream().anyMatch(line -> line.contains(inode));
    }
}
