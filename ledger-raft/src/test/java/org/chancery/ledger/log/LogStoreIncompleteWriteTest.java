package org.chancery.ledger.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;
import org.chancery.ledger.LedgerException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a JVM error, such as running out of memory, in the middle of a write. */
class LogStoreIncompleteWriteTest {

    @TempDir
    private Path directory;

    private boolean failing;

    /** Returns a disk that can throw a JVM error after completing a write. */
    private DiskIo disk() {
        return new ForwardingDiskIo(new FileSystemDiskIo(directory)) {
            @Override
            protected OutputFile wrap(OutputFile file) {
                return new ForwardingOutputFile(file) {
                    @Override
                    public void write(byte[] bytes) throws IOException {
                        super.write(bytes);
                        if (failing) {
                            throw new OutOfMemoryError("as if");
                        }
                    }
                };
            }
        };
    }

    @Test
    void storeWithAnUnfinishedChangeRejectsCallsUntilReopened() {
        try (LogStore store = LogStore.open(directory, disk())) {
            append(store, 0);
            failing = true;
            assertThatThrownBy(() -> append(store, 1)).isInstanceOf(OutOfMemoryError.class);
            failing = false;
            assertThatThrownBy(store::head).isInstanceOf(LedgerException.Unavailable.class);
            assertThatThrownBy(() -> append(store, 2)).isInstanceOf(LedgerException.Unavailable.class);
        }
        try (LogStore store = LogStore.open(directory)) {
            assertThat(store.head().size()).isEqualTo(2);
        }
    }

    private static void append(LogStore store, int i) {
        store.append(new UUID(9, i), 1, i, new byte[] {'{', '}'}, new byte[] {(byte) i});
    }
}
