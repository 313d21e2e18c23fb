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
 * What the data folder says of the keys of one line under a log's checkpoints. Files of a further line are named {@code
 * log.p-256.…} or {@code log.sm2.…} where those of the Ed25519 one are {@code log.…}.
 *
 * <ul>
 *   <li>{@code log.current}: name of the file in each voter's {@code keys} that signs; {@code log.p12} if there is none.
 *       Of a further line always, and in a second line its verifier key: it was signed with, and must not be made anew.
 *       {@code token:} and a label if the key lies in a token
 *   <li>{@code log.next}: while a key is changed, that of the new one and the old one's verifier key, two lines; in a
 *       third one since when the old key was stolen, if the new one was made for that
 *   <li>{@code log.keys}: receipts of what became of the keys ({@link KeyHistory}), for everybody; of all lines
 *   <li>{@code officers.vkey}: who may order changes, the operator's; of all lines
 * </ul>
 */
record KeyFiles(Path data, SignatureAlgorithm line) {

    private static final String TOKEN = "token:";

    /**
     * The key that is to come.
     *
     * @param theft since when the key of before was stolen, if this one was made here because of that
     */
    record Next(String file, VerifierKey before, Optional<Instant> theft) {

        Next(String file, VerifierKey before) {
            this(file, before, Optional.empty());
        }
    }

    static KeyFiles main(Path data) {
        return new KeyFiles(data, SignatureAlgorithm.ED25519);
    }

    /** What stands in the place of a file for a key in a token. */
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

    /** Name of the file that signs. */
    String current() {
        return lines(currentFile()).findFirst().orElse(first());
    }

    boolean isInToken() {
        return isInToken(current());
    }

    /** Whether this stands in the place of a file for a key in a token. */
    static boolean isInToken(String place) {
        return place.startsWith(TOKEN);
    }

    Optional<Next> next() {
        List<String> lines = lines(nextFile()).toList();
        Optional<Instant> theft = lines.stream().skip(2).findFirst().map(Instant::parse);
        return lines.stream().findFirst().map(file -> new Next(file, key(lines.get(1)), theft));
    }

    /** Whether the key that is to come signs already. */
    boolean isInUse(Next next) {
        return current().equals(next.file());
    }

    /**
     * Lines of which a change is under way and whose key must not sign. The new one signs already, and no receipt of an
     * entry tells of it: whoever knows the key of before would take what it signs for a forger's. Or the old one still
     * does, and a receipt says that it was stolen.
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

    /** Whether a receipt says that the key signs nothing any more, or that somebody else has it. */
    boolean hasEnded(VerifierKey key) {
        return history().events(key.name()).stream()
                .anyMatch(event ->
                        !(event instanceof KeyEvent.Added) && event.key().equals(key));
    }

    /** A name that no key had. */
    String fresh() {
        return prefix() + "-" + UUID.randomUUID() + ".p12";
    }

    /** @param before the key that vouches for the new one */
    Next begin(VoterFolder voter, String file, VerifierKey before) {
        return begin(voter, new Next(file, before));
    }

    /** Names the new key, on the disk before the key is. */
    Next begin(VoterFolder voter, Next next) {
        voter.create();
        String theft = next.theft().map(since -> since + "\n").orElse("");
        VoterFolder.writeDurably(
                nextFile(), bytes(next.file() + "\n" + next.before().text() + "\n" + theft));
        return next;
    }

    /** Forgets which key was to come; its file goes when the next change ends. */
    void giveUp() {
        try {
            Files.deleteIfExists(nextFile());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The key that signed last, as far as the folder tells; the private half may be gone. */
    Optional<VerifierKey> known() {
        Optional<VerifierKey> kept = lines(currentFile()).skip(1).findFirst().map(KeyFiles::key);
        return kept.or(this::published);
    }

    /** The line's key in {@code log.vkey}. */
    Optional<VerifierKey> published() {
        return lines(data.resolve("log.vkey"))
                .flatMap(text -> parsed(text).stream())
                .filter(key -> key.algorithm() == line)
                .findFirst();
    }

    /** As {@link #known}. */
    VerifierKey present() {
        return known().orElseThrow(() -> new LedgerException.Unavailable(
                "The key was not changed: " + data.resolve("log.vkey") + " must contain the current key (" + line.label()
                        + "). Put the file back, or write the log's verifier key into it.",
                null));
    }

    /** Keeps in mind that this key of a further line signs. */
    void keep(String file, VerifierKey key) {
        String told = file + "\n" + key.text() + "\n";
        if (!VoterFolder.read(currentFile()).map(KeyFiles::text).equals(Optional.of(told))) {
            VoterFolder.writeDurably(currentFile(), bytes(told));
        }
    }

    /**
     * From now on the new key signs; whoever is trusted by a policy of this folder is trusted under it. The key first:
     * a node does not start under it before an entry tells of it, and never under a policy that names another one.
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

    /** Removes every other key that ever signed: what is not there cannot be stolen. */
    void finish(Next next, List<VoterFolder> voters) {
        try {
            remove(name -> isOfLine(name) && !name.startsWith(next.file()), voters);
            Files.deleteIfExists(nextFile());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * On a cluster's node, where an entry ended the key of before already: broken off anywhere, the node has no key, or the
     * new one, and never that of before.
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

    /** Name of the file in this voter's folder that holds the key; empty if none does. */
    Optional<String> fileOf(VerifierKey key, VoterFolder voter) {
        try (Stream<Path> all = Files.list(voter.keys())) {
            return all.filter(file -> isOfLine(file.getFileName().toString()) && holds(file, key))
                    .map(file -> file.getFileName().toString())
                    .findFirst();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** By a signature: whoever sent the file could have put the right certificate beside another private key. */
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

    /** Removes a further line that ended, with its keys. {@code log.vkey} first: it would tell of the line once more. */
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

    /** Whether a file of this name in a voter's {@code keys} belongs to this line. */
    boolean isOfLine(String name) {
        return name.startsWith(first()) || name.startsWith(prefix() + "-");
    }

    /** Whom this folder's readers trust; empty if there is no such file. */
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
     * {@code log.keys} as it lies there; empty if it is gone though a key of this folder was changed, so that nobody is
     * told that nothing became of it.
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
