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

class DirectoryLockTest {

    private static final Path LOCKS = Path.of("/proc/locks");

    @TempDir
    private Path directory;

    @Test
    void secondLockIsRejectedUntilTheFirstIsReleased() throws IOException {
        DirectoryLock first = DirectoryLock.acquire(directory);
        assertThatThrownBy(() -> DirectoryLock.acquire(directory.resolve("../" + directory.getFileName())))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("another process or store");
        first.close();
        try (DirectoryLock second = DirectoryLock.acquire(directory)) {
            first.close();
            assertThat(second).isNotNull();
            assertThatThrownBy(() -> DirectoryLock.acquire(directory)).isInstanceOf(IOException.class);
        }
    }

    /** The OS releases a process's lock as soon as it closes any descriptor of the file. */
    @Test
    @Requires(Tool.PROCFS)
    void rejectedLockAttemptDoesNotReleaseTheLock() throws IOException {
        try (DirectoryLock first = DirectoryLock.acquire(directory)) {
            assertThat(isLocked()).as("the operating system holds the lock").isTrue();
            assertThatThrownBy(() -> DirectoryLock.acquire(directory)).isInstanceOf(IOException.class);
            assertThat(isLocked()).as("still, by %s", first).isTrue();
        }
        assertThat(isLocked()).isFalse();
    }

    private boolean isLocked() throws IOException {
        String inode = ":" + Files.getAttribute(directory.resolve("lock"), "unix:ino") + " ";
        return Files.readAllLines(LOCKS).stream().anyMatch(line -> line.contains(inode));
    }
}
