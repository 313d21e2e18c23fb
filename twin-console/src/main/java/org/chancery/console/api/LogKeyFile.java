package org.chancery.console.api;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.chancery.ledger.LogKeyAdmin;

/** The file with the log's public verifier keys, one per line, Ed25519 first. */
public record LogKeyFile(Path path) {

    /** Returns the Ed25519 key, which signs every receipt. */
    public String main() throws IOException {
        try (var lines = Files.lines(path)) {
            return lines.findFirst().orElse("").strip();
        }
    }

    /** Returns the key history (see {@link LogKeyAdmin#history}), or empty if it has been lost. */
    public Optional<String> history() {
        return LogKeyAdmin.history(path.toAbsolutePath().getParent());
    }

    /** Returns the officers who may authorise key changes, from {@code officers.vkey}; empty if the file is missing. */
    public String officers() throws IOException {
        Path file = path.resolveSibling("officers.vkey");
        return Files.exists(file) ? Files.readString(file) : "";
    }
}
