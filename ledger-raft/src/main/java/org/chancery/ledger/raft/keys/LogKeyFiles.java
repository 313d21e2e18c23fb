package org.chancery.ledger.raft.keys;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.log.LogSigningKeys;
import org.chancery.ledger.raft.storage.DataFiles;
import org.chancery.ledger.raft.storage.VoterDirectory;
import org.chancery.ledger.verify.KeyEvent;
import org.chancery.ledger.verify.KeyHistory;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.SignatureAlgorithm;
import org.chancery.ledger.verify.VerifierKey;
import org.chancery.ledger.verify.WitnessPolicy;

/**
 * The files in the data directory that track the log's key for one algorithm. They are named {@code log.…} for Ed25519,
 * and {@code log.p-256.…} or {@code log.sm2.…} for additional algorithms.
 *
 * <ul>
 *   <li>{@code log.current}: name of the active file in each voter's {@code keys} (default {@code log.p12}), or
 *       {@code token:} and a label. Always present for an additional algorithm, with the verifier key on a second line
 *       so that the key is never regenerated
 *   <li>{@code log.next}: during a rotation, the new key's file name, the old verifier key and, after a compromise, its
 *       time; one per line
 *   <li>{@code log.keys}: public receipts of all key events ({@link KeyHistory}); shared by all algorithms
 *   <li>{@code officers.vkey}: the officers who may authorise changes, maintained by the operator; shared by all
 *       algorithms
 * </ul>
 */
public record LogKeyFiles(Path data, SignatureAlgorithm algorithm) {

    private static final String TOKEN_PREFIX = "token:";

    /**
     * The next key of a rotation in progress.
     *
     * @param compromisedSince when the previous key was compromised, if this node created the key for that reason
     */
    public record PendingKey(String file, VerifierKey previous, Optional<Instant> compromisedSince) {

        public PendingKey(String file, VerifierKey previous) {
            this(file, previous, Optional.empty());
        }
    }

    /** Returns the files of the Ed25519 key. */
    public static LogKeyFiles main(Path data) {
        return new LogKeyFiles(data, SignatureAlgorithm.ED25519);
    }

    /** Returns the value used instead of a file name for a key in a token. */
    public static String tokenLocation(String label) {
        return TOKEN_PREFIX + label;
    }

    private String prefix() {
        return algorithm == SignatureAlgorithm.ED25519 ? "log" : "log." + algorithm.label();
    }

    private String defaultFileName() {
        return prefix() + ".p12";
    }

    private Path currentFile() {
        return data.resolve(prefix() + ".current");
    }

    private Path nextFile() {
        return data.resolve(prefix() + ".next");
    }

    public Path officersFile() {
        return data.resolve("officers.vkey");
    }

    /** Returns the name of the active key file. */
    public String current() {
        return lines(currentFile()).findFirst().orElse(defaultFileName());
    }

    /** Returns whether the current key is in a PKCS#11 token. */
    public boolean isInToken() {
        return isInToken(current());
    }

    /** Returns whether the location refers to a token rather than a file. */
    public static boolean isInToken(String location) {
        return location.startsWith(TOKEN_PREFIX);
    }

    /** Returns the new key of an incomplete change. */
    public Optional<PendingKey> pending() {
        List<String> lines = lines(nextFile()).toList();
        Optional<Instant> compromisedSince = lines.stream().skip(2).findFirst().map(Instant::parse);
        return lines.stream().findFirst().map(file -> new PendingKey(file, parseKey(lines.get(1)), compromisedSince));
    }

    /** Returns whether the pending key is already active. */
    public boolean isInUse(PendingKey pending) {
        return current().equals(pending.file());
    }

    /**
     * Returns the algorithms whose active key must not sign because a rotation is incomplete. Either the new key is
     * active but no receipt announces it, so its signatures would look forged, or the old key is still active although
     * a receipt revokes it.
     */
    public static Set<SignatureAlgorithm> unannounced(Path data) {
        return Stream.of(SignatureAlgorithm.values())
                .map(line -> new LogKeyFiles(data, line))
                .filter(files -> files.pending()
                        .filter(pending ->
                                files.isInUse(pending) ? !files.hasAdded(pending) : files.isRevoked(pending.previous()))
                        .isPresent())
                .map(LogKeyFiles::algorithm)
                .collect(Collectors.toSet());
    }

    private boolean hasAdded(PendingKey pending) {
        return history().events(pending.previous().name()).stream()
                .anyMatch(event -> event instanceof KeyEvent.Added(VerifierKey key, VerifierKey after)
                        && key.algorithm() == algorithm
                        && after.equals(pending.previous()));
    }

    /** Returns whether a receipt marks the key as retired or compromised. */
    public boolean isRevoked(VerifierKey key) {
        return history().events(key.name()).stream()
                .anyMatch(event ->
                        !(event instanceof KeyEvent.Added) && event.key().equals(key));
    }

    /** Returns a unique key file name. */
    public String newFileName() {
        return prefix() + "-" + UUID.randomUUID() + ".p12";
    }

    /** @param previous the key that endorses the new one */
    public PendingKey writePending(VoterDirectory voter, String file, VerifierKey previous) {
        return writePending(voter, new PendingKey(file, previous));
    }

    /** Durably records the pending key, before the key itself is written. */
    public PendingKey writePending(VoterDirectory voter, PendingKey pending) {
        voter.create();
        String compromisedSince =
                pending.compromisedSince().map(since -> since + "\n").orElse("");
        DataFiles.writeDurably(
                nextFile(), bytes(pending.file() + "\n" + pending.previous().text() + "\n" + compromisedSince));
        return pending;
    }

    /** Discards the pending key; its file is deleted when the next rotation finishes. */
    public void clearPending() {
        DataFiles.deleteIfExists(nextFile());
    }

    /** Returns the last active key according to these files; its private key may be lost. */
    public Optional<VerifierKey> findCurrentKey() {
        Optional<VerifierKey> stored = lines(currentFile()).skip(1).findFirst().map(LogKeyFiles::parseKey);
        return stored.or(this::publishedKey);
    }

    /** Returns this algorithm's key from {@code log.vkey}. */
    public Optional<VerifierKey> publishedKey() {
        return lines(data.resolve("log.vkey"))
                .flatMap(text -> VerifierKey.tryParse(text).stream())
                .filter(key -> key.algorithm() == algorithm)
                .findFirst();
    }

    /** Like {@link #findCurrentKey}, but fails if there is no key. */
    public VerifierKey currentKey() {
        return findCurrentKey()
                .orElseThrow(() -> new LedgerException.Unavailable("The key was not changed: "
                        + data.resolve("log.vkey") + " must contain the current key (" + algorithm.label()
                        + "). Put the file back, or write the log's verifier key into it."));
    }

    /** Records the active key of an additional algorithm. */
    public void writeCurrent(String file, VerifierKey key) {
        String content = file + "\n" + key.text() + "\n";
        if (!DataFiles.readText(currentFile()).equals(Optional.of(content))) {
            DataFiles.writeDurably(currentFile(), bytes(content));
        }
    }

    /**
     * Activates the new key and updates the local witness policy to match. The key comes first: a node does not start
     * with it until it is announced, so it never runs with a policy that names another key.
     */
    public void activate(PendingKey pending, VerifierKey key) {
        if (algorithm == SignatureAlgorithm.ED25519) {
            DataFiles.writeDurably(currentFile(), bytes(pending.file() + "\n"));
        } else {
            writeCurrent(pending.file(), key);
        }
        Path policy = data.resolve("witnesses.policy");
        DataFiles.readText(policy)
                .filter(text -> text.contains(pending.previous().text()))
                .ifPresent(text -> DataFiles.writePublic(
                        policy, bytes(text.replace(pending.previous().text(), key.text()))));
    }

    /** Deletes all other keys of this algorithm, so that they cannot be stolen. */
    public void finish(PendingKey pending, List<VoterDirectory> voters) {
        remove(name -> isKeyFile(name) && !name.startsWith(pending.file()), voters);
        clearPending();
    }

    /**
     * Switches a cluster node to the new key after an entry retired the old one. If interrupted, the node is left with
     * no key or the new one, never the old one.
     */
    public void switchTo(PendingKey pending, VerifierKey key, VoterDirectory voter) {
        clearPending();
        remove(name -> isKeyFile(name) && !name.startsWith(pending.file()), List.of(voter));
        activate(pending, key);
    }

    /** Finds the name of the voter's file that holds the key. */
    public Optional<String> findFile(VerifierKey key, VoterDirectory voter) {
        return DataFiles.list(voter.keys())
                .filter(file -> isKeyFile(file.getFileName().toString()) && containsKey(file, key))
                .map(file -> file.getFileName().toString())
                .findFirst();
    }

    /** Tests with a signature, since a sender could pair the right certificate with another private key. */
    private static boolean containsKey(Path file, VerifierKey key) {
        byte[] challenge = bytes("chancery key trial v1");
        try {
            return file.toString().endsWith(".p12")
                    && key.algorithm()
                            .verify(
                                    key.publicKey(),
                                    challenge,
                                    LogSigningKeys.openAdditional(file, key.name(), key.algorithm())
                                            .sign(challenge));
        } catch (LedgerException.Unavailable unusable) {
            return false;
        }
    }

    /**
     * Removes an additional algorithm and its keys. Updates {@code log.vkey} first, which would otherwise revive it.
     */
    public void removeAlgorithm(List<VoterDirectory> voters) {
        Path all = data.resolve("log.vkey");
        String others = lines(all)
                .filter(text -> VerifierKey.tryParse(text)
                        .filter(key -> key.algorithm() == algorithm)
                        .isEmpty())
                .map(text -> text + "\n")
                .collect(Collectors.joining());
        DataFiles.writePublic(all, bytes(others));
        remove(this::isKeyFile, voters);
        DataFiles.deleteIfExists(currentFile());
    }

    private static void remove(Predicate<String> filter, List<VoterDirectory> voters) {
        for (VoterDirectory voter :
                voters) { // a directory that cannot be listed must fail, or it would keep its old keys
            try (var old = Files.newDirectoryStream(
                    voter.keys(), file -> filter.test(file.getFileName().toString()))) {
                old.forEach(DataFiles::deleteIfExists);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Returns whether a file of this name in a voter's {@code keys} belongs to this algorithm. */
    public boolean isKeyFile(String name) {
        return name.startsWith(defaultFileName()) || name.startsWith(prefix() + "-");
    }

    /** Reads the node's witness policy; empty if there is none. */
    public Optional<WitnessPolicy> policy() {
        Path file = data.resolve("witnesses.policy");
        try {
            Optional<String> policy = DataFiles.readText(file);
            return policy.isPresent() ? Optional.of(WitnessPolicy.parse(policy.get())) : Optional.empty();
        } catch (MalformedTextException e) {
            throw new LedgerException.Unavailable(file + " cannot be read (line " + e.line() + "): fix it first.", e);
        }
    }

    /** Reads {@code log.keys}; a missing file is an empty history. */
    public KeyHistory history() {
        try {
            Optional<String> file = DataFiles.readText(data.resolve("log.keys"));
            return file.isPresent() ? KeyHistory.parse(file.get()) : KeyHistory.NONE;
        } catch (MalformedTextException e) {
            throw new LedgerException.Unavailable(
                    data.resolve("log.keys") + " is damaged (line " + e.line()
                            + "). Restore it from a backup or from anyone who downloaded it: every copy is self-verifying."
                            + " Without it, the history of the log's earlier keys cannot be proven.",
                    e);
        }
    }

    /**
     * Returns the content of {@code log.keys}. Empty if the file is missing after a key change, so that an empty
     * history is never wrongly published.
     */
    public static Optional<String> publishedHistory(Path data) {
        Optional<String> file = DataFiles.readText(data.resolve("log.keys"));
        boolean changed = Stream.of(SignatureAlgorithm.values())
                .map(line -> new LogKeyFiles(data, line))
                .anyMatch(files -> !files.isInToken() && !files.current().equals(files.defaultFileName()));
        return file.isPresent() || changed ? file : Optional.of(KeyHistory.NONE.text());
    }

    /** Replaces {@code log.keys}. */
    public void writeHistory(KeyHistory history) {
        DataFiles.writePublic(data.resolve("log.keys"), bytes(history.text()));
    }

    private static Stream<String> lines(Path file) {
        return DataFiles.readText(file).stream()
                .flatMap(String::lines)
                .map(String::strip)
                .filter(line -> !line.isEmpty());
    }

    private static VerifierKey parseKey(String text) {
        return VerifierKey.tryParse(text)
                .orElseThrow(() -> new LedgerException.Unavailable("Not a verifier key: " + text));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
