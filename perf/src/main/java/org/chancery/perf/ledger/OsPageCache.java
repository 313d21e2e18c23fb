package org.chancery.perf.ledger;

import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** The operating system's page cache. */
final class OsPageCache {

    private static final Path DROP = Path.of("/proc/sys/vm/drop_caches");

    private OsPageCache() {}

    /**
     * Drops the cache, as after a reboot. This is safe, but slows down other processes that read files.
     *
     * @return whether it succeeded, which requires root on Linux
     */
    static boolean drop() {
        if (!Files.isWritable(DROP)) {
            return false;
        }
        try (FileOutputStream out = new FileOutputStream(DROP.toFile())) {
            out.write("3\n".getBytes(StandardCharsets.US_ASCII));
            return true;
        } catch (IOException notAllowed) {
            return false;
        }
    }
}
