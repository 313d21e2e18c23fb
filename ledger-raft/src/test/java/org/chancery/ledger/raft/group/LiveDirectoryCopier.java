package org.chancery.ledger.raft.group;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;

/** Copies the directory of running voters, which may replace checkpoints and delete bootstrap files meanwhile. */
final class LiveDirectoryCopier {

    private LiveDirectoryCopier() {}

    /** Copies the directory as a crash would leave it. */
    static void copy(Path from, Path to) throws IOException {
        if (Files.isDirectory(from)) {
            Files.createDirectories(to);
            try (Stream<Path> files = Files.list(from)) {
                for (Path file : files.toList()) {
                    copy(file, to.resolve(file.getFileName()));
                }
            }
        } else if (!from.toString().endsWith(".new")) {
            try {
                Files.copy(from, to, StandardCopyOption.COPY_ATTRIBUTES);
            } catch (NoSuchFileException deletedJustNow) {
                // equivalent to a crash a moment later
            }
        }
    }
}
