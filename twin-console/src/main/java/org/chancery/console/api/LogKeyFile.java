package org.chancery.console.api;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;

/**
 * The file with the log's public verifier keys, one per line, Ed25519 first.
 *
 * @param historyReader reads the published key history from a data directory
 */
public record LogKeyFile(Path path, Function<Path, Optional<String>> historyReader) {

    /** Returns the Ed25519 key, which signs every receipt. */
    public String main() throws IOException {
        try (var lines = Files.lines(path)) {
            return lines.findFirst().orElse("").strip();
        }
    }

    /** Returns the key history ({@code log.keys}), or empty if it has been lost. */
    public Optional<String> history() {
        return historyReader.apply(path.toAbsolutePath().getParent());
    }

    /** Returns the officers who may authorise key changes, from {@code officers.vkey}; empty if the file is missing. */
    public String officers() throws IOException {
        Path file = path.resolveSibling("officers.vkey");
        return Files.exists(file) ? Files.readString(file) : "";
    }
}
