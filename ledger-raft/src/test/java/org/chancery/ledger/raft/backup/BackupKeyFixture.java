package org.chancery.ledger.raft.backup;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** A key pair for backups, which is created in a test's directory on first use. */
public record BackupKeyFixture(Path identity, String recipient) {

    public static BackupKeyFixture in(Path directory) {
        Path file = directory.resolve("backup.identity");
        try {
            return new BackupKeyFixture(
                    file,
                    Files.exists(file)
                            ? Files.readAllLines(file).getFirst().replace("# public key: ", "")
                            : BackupEncryption.generateIdentity(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes the plaintext of every encrypted file beside it, so that a test can search it. */
    public void decryptAll(Path backup) throws IOException {
        try (Stream<Path> files = Files.walk(backup)) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".age")).toList()) {
                Path plain = file.resolveSibling(file.getFileName().toString().replace(".age", ""));
                Files.write(plain, BackupEncryption.decrypt(Files.readAllBytes(file), identity));
            }
        }
    }
}
