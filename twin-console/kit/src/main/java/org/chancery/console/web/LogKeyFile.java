package org.chancery.console.web;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.ledger.LedgerException;

/**
 * The file with the log's public verifier keys, one per line, Ed25519 first.
 *
 * @param historyReader reads the published key history from a data directory
 */
public record LogKeyFile(Path path, Function<Path, Optional<String>> historyReader) {

    /** Returns the key history ({@code log.keys}), or empty if it has been lost. */
    public Optional<String> history() {
        return historyReader.apply(path.toAbsolutePath().getParent());
    }

    /** Returns the officers who may authorise key changes, from {@code officers.vkey}; empty if the file is missing. */
    public String officers() throws IOException {
        Path file = path.resolveSibling("officers.vkey");
        return Files.exists(file) ? Files.readString(file) : "";
    }

    /**
     * Returns the policy for verifiers (C2SP tlog-policy): the log's current keys, then the witnesses and quorum of
     * {@code witnesses.policy}. Comments and witness URLs are left out, since they may be internal.
     *
     * @throws LedgerException.Unavailable if a file cannot be read
     */
    public String policy() {
        try {
            Stream<String> logs = Files.readAllLines(path).stream()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map("log "::concat);
            Stream<String> witnesses = Files.readAllLines(path.resolveSibling("witnesses.policy")).stream()
                    .map(String::strip)
                    .filter(line -> line.matches("(witness|group|quorum)\\s.*"))
                    .map(line -> line.replaceFirst("^(witness\\s+\\S+\\s+\\S+).*", "$1"));
            return Stream.concat(logs, witnesses).collect(Collectors.joining("\n", "", "\n"));
        } catch (IOException e) {
            throw new LedgerException.Unavailable("The witness policy cannot be read: " + e, e);
        }
    }
}
