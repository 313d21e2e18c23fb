package org.chancery.ledger.raft;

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
import org.chancery.ledger.log.LogKey;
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
record KeyFiles(Path data, SignatureAlgorithm line) {

    private static final String TOKEN = "token:";

    /**
     * The next key of a rotation in progress.
     *
     * @param theft when the previous key was compromised, if this node created the key for that reason
     */
    record Next(String file, VerifierKey before, Optional<Instant> theft) {

        Next(String file, VerifierKey before) {
            this(file, before, Optional.empty());
        }
    }

    static KeyFiles main(Path data) {
        return new KeyFiles(data, SignatureAlgorithm.ED25519);
    }

    /** Returns the value used instead of a file name for a key in a token. */
    static String inToken(String label) {
        return TOKEN + label;
    }

    private String prefix() {
        return line == SignatureAlgorithm.ED25519 ? "log" : "log." + line.label();
    }

    private String first() {
        return prefix() + ".p12";
    }

    private Path currentFile() {
        return data.resolve(prefix() + ".current");
    }

    private Path nextFile() {
        return data.resolve(prefix() + ".next");
    }

    Path officers() {
        return data.resolve("officers.vkey");
    }

    /** Returns the name of the active key file. */
    String current() {
        return lines(currentFile()).findFirst().orElse(first());
    }

    boolean isInToken() {
        return isInToken(current());
    }

    /** Returns whether the location refers to a token rather than a file. */
    static boolean isInToken(String place) {
        return place.startsWith(TOKEN);
    }

    Optional<Next> next() {
        List<String> lines = lines(nextFile()).toList();
        Optional<Instant> theft = lines.stream().skip(2).findFirst().map(Instant::parse);
        return lines.stream().findFirst().map(file -> new Next(file, key(lines.get(1)), theft));
    }

    /** Returns whether the pending key is already active. */
    boolean isInUse(Next next) {
        return current().equals(next.file());
    }

    /**
     * Returns the algorithms whose active key must not sign because a rotation is incomplete. Either the new key is
     * active but no receipt announces it, so its signatures would look forged, or the old key is still active although
     * a receipt revokes it.
     */
    static Set<SignatureAlgorithm> unannounced(Path data) {
        return Stream.of(SignatureAlgorithm.values())
                .map(line -> new KeyFiles(data, line))
                .filter(files -> files.next()
                        .filter(next -> files.isInUse(next) ? !files.hasAdded(next) : files.hasEnded(next.before()))
                        .isPresent())
                .map(KeyFiles::line)
                .collect(Collectors.toSet());
    }

    private boolean hasAdded(Next next) {
        return history().events(next.before().name()).stream()
                .anyMatch(event -> event instanceof KeyEvent.Added(VerifierKey key, VerifierKey after)
                        && key.algorithm() == line
                        && after.equals(next.before()));
    }

    /** Returns whether a receipt marks the key as retired or compromised. */
    boolean hasEnded(VerifierKey key) {
        return history().events(key.name()).stream()
                .anyMatch(event ->
                        !(event instanceof KeyEvent.Added) && event.key().equals(key));
    }

    /** Returns a unique key file name. */
    String fresh() {
        return prefix() + "-" + UUID.randomUUID() + ".p12";
    }

    /** @param before the key that endorses the new one */
    Next begin(VoterFolder voter, String file, VerifierKey before) {
        return begin(voter, new Next(file, before));
    }

    /** Durably records the pending key, before the key itself is written. */
    Next begin(VoterFolder voter, Next next) {
        voter.create();
        String theft = next.theft().map(since -> since + "\n").orElse("");
        VoterFolder.writeDurably(
                nextFile(), bytes(next.file() + "\n" + next.before().text() + "\n" + theft));
        return next;
    }

    /** Discards the pending key; its file is deleted when the next rotation finishes. */
    void giveUp() {
        try {
            Files.deleteIfExists(nextFile());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the last active key according to these files; its private key may be lost. */
    Optional<VerifierKey> known() {
        Optional<VerifierKey> kept = lines(currentFile()).skip(1).findFirst().map(KeyFiles::key);
        return kept.or(this::published);
    }

    /** Returns this algorithm's key from {@code log.vkey}. */
    Optional<VerifierKey> published() {
        return lines(data.resolve("log.vkey"))
                .flatMap(text -> parsed(text).stream())
                .filter(key -> key.algorithm() == line)
                .findFirst();
    }

    /** Like {@link #known}, but fails if there is no key. */
    VerifierKey present() {
        return known().orElseThrow(() -> new LedgerException.Unavailable(
                "The key was not changed: " + data.resolve("log.vkey") + " must contain the current key (" + line.label()
                        + "). Put the file back, or write the log's verifier key into it.",
                null));
    }

    /** Records the active key of an additional algorithm. */
    void keep(String file, VerifierKey key) {
        String told = file + "\n" + key.text() + "\n";
        if (!VoterFolder.read(currentFile()).map(KeyFiles::text).equals(Optional.of(told))) {
            VoterFolder.writeDurably(currentFile(), bytes(told));
        }
    }

    /**
     * Activates the new key and updates the local witness policy to match. The key comes first: a node does not start
     * with it until it is announced, so it never runs with a policy that names another key.
     */
    void use(Next next, VerifierKey key) {
        if (line == SignatureAlgorithm.ED25519) {
            VoterFolder.writeDurably(currentFile(), bytes(next.file() + "\n"));
        } else {
            keep(next.file(), key);
        }
        Path policy = data.resolve("witnesses.policy");
        VoterFolder.read(policy)
                .map(KeyFiles::text)
                .filter(text -> text.contains(next.before().text()))
                .ifPresent(text -> VoterFolder.writePublic(
                        policy, bytes(text.replace(next.before().text(), key.text()))));
    }

    /** Deletes all other keys of this algorithm, so that they cannot be stolen. */
    void finish(Next next, List<VoterFolder> voters) {
        try {
            remove(name -> isOfLine(name) && !name.startsWith(next.file()), voters);
            Files.deleteIfExists(nextFile());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Switches a cluster node to the new key after an entry retired the old one. If interrupted, the node is left with
     * no key or the new one, never the old one.
     */
    void succeed(Next next, VerifierKey key, VoterFolder voter) {
        try {
            Files.deleteIfExists(nextFile());
            remove(name -> isOfLine(name) && !name.startsWith(next.file()), List.of(voter));
            use(next, key);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Finds the name of the voter's file that holds the key. */
    Optional<String> fileOf(VerifierKey key, VoterFolder voter) {
        try (Stream<Path> all = Files.list(voter.keys())) {
            return all.filter(file -> isOfLine(file.getFileName().toString()) && holds(file, key))
                    .map(file -> file.getFileName().toString())
                    .findFirst();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Tests with a signature, since a sender could pair the right certificate with another private key. */
    private static boolean holds(Path file, VerifierKey key) {
        byte[] trial = bytes("chancery key trial v1");
        try {
            return file.toString().endsWith(".p12")
                    && key.algorithm()
                            .verifies(
                                    key.publicKey(),
                                    trial,
                                    LogKey.further(file, key.name(), key.algorithm())
                                            .sign(trial));
        } catch (LedgerException.Unavailable unusable) {
            return false;
        }
    }

    /**
     * Removes an additional algorithm and its keys. Updates {@code log.vkey} first, which would otherwise revive it.
     */
    void forget(List<VoterFolder> voters) {
        try {
            Path all = data.resolve("log.vkey");
            String others = lines(all)
                    .filter(text ->
                            parsed(text).filter(key -> key.algorithm() == line).isEmpty())
                    .map(text -> text + "\n")
                    .collect(Collectors.joining());
            VoterFolder.writePublic(all, bytes(others));
            remove(this::isOfLine, voters);
            Files.deleteIfExists(currentFile());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void remove(Predicate<String> which, List<VoterFolder> voters) throws IOException {
        for (VoterFolder voter : voters) {
            try (var old = Files.newDirectoryStream(
                    voter.keys(), file -> which.test(file.getFileName().toString()))) {
                for (Path file : old) {
                    Files.delete(file);
                }
            }
        }
    }

    /** Returns whether a file of this name in a voter's {@code keys} belongs to this algorithm. */
    boolean isOfLine(String name) {
        return name.startsWith(first()) || name.startsWith(prefix() + "-");
    }

    /** Reads the node's witness policy; empty if there is none. */
    Optional<WitnessPolicy> policy() {
        Path file = data.resolve("witnesses.policy");
        try {
            Optional<byte[]> policy = VoterFolder.read(file);
            return policy.isPresent() ? Optional.of(WitnessPolicy.parse(text(policy.get()))) : Optional.empty();
        } catch (MalformedTextException e) {
            throw new LedgerException.Unavailable(file + " cannot be read (line " + e.line() + "): fix it first.", e);
        }
    }

    KeyHistory history() {
        try {
            Optional<byte[]> file = VoterFolder.read(data.resolve("log.keys"));
            return file.isPresent() ? KeyHistory.parse(text(file.get())) : KeyHistory.NONE;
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
    static Optional<String> told(Path data) {
        Optional<String> file = VoterFolder.read(data.resolve("log.keys")).map(KeyFiles::text);
        boolean changed = Stream.of(SignatureAlgorithm.values())
                .map(line -> new KeyFiles(data, line))
                .anyMatch(files -> !files.isInToken() && !files.current().equals(files.first()));
        return file.isPresent() || changed ? file : Optional.of(KeyHistory.NONE.text());
    }

    void history(KeyHistory history) {
        VoterFolder.writePublic(data.resolve("log.keys"), bytes(history.text()));
    }

    private static Stream<String> lines(Path file) {
        return VoterFolder.read(file).map(KeyFiles::text).stream()
                .flatMap(String::lines)
                .map(String::strip)
                .filter(line -> !line.isEmpty());
    }

    private static VerifierKey key(String text) {
        return parsed(text).orElseThrow(() -> new LedgerException.Unavailable("Not a verifier key: " + text, null));
    }

    private static Optional<VerifierKey> parsed(String text) {
        try {
            return Optional.of(VerifierKey.parse(text));
        } catch (MalformedTextException e) {
            return Optional.empty();
        }
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
