package org.chancery.ledger.log;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.chancery.ledger.Checkpoint;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.verify.CheckpointNote;
import org.chancery.ledger.verify.SignatureAlgorithm;
import org.chancery.ledger.verify.SignedNote;
import org.chancery.ledger.verify.VerifierKey;

/**
 * The keys that sign a log's checkpoints, all named after its origin: one Ed25519 key per Raft group, which signs
 * first, and optional keys of other algorithms, each adding a signature line. See {@link FileSigningKey} and
 * {@link Pkcs11SigningKey} for storage and access. Thread-safe.
 */
public final class LogSigningKeys {

    private static final String ROLE = "log";

    private final FileSigningKey primary;
    private final List<Signer> signers;

    private record Signer(NoteSigner key, VerifierKey verifierKey) {

        Signer(NoteSigner key) {
            this(key, key.name());
        }

        Signer(NoteSigner key, String name) {
            this(key, new VerifierKey(name, key.algorithm(), key.publicKey()));
        }

        SignedNote.Signature sign(String text) {
            return new SignedNote.Signature(
                    verifierKey.name(), verifierKey.keyId(), key.sign(text.getBytes(StandardCharsets.UTF_8)));
        }
    }

    private LogSigningKeys(FileSigningKey primary, List<Signer> signers) {
        this.primary = primary;
        this.signers = List.copyOf(signers);
    }

    /**
     * Loads the Ed25519 key from the file, creating it if missing.
     *
     * @param origin the name of the log and of the key
     * @throws LedgerException.Unavailable if the file is unreadable, belongs to another log, or is readable by others
     */
    public static LogSigningKeys open(Path file, String origin) {
        FileSigningKey primary = FileSigningKey.open(file, ROLE, origin);
        return new LogSigningKeys(primary, List.of(new Signer(primary)));
    }

    /**
     * Loads an additional key from the file, creating it if missing.
     *
     * @throws LedgerException.Unavailable as {@link #open(Path, String)}
     */
    public static FileSigningKey openAdditional(Path file, String origin, SignatureAlgorithm algorithm) {
        return FileSigningKey.open(file, ROLE, origin, algorithm);
    }

    /**
     * Returns a copy with one more key.
     *
     * @throws IllegalArgumentException if its name differs or its algorithm is already present
     */
    public LogSigningKeys withKey(NoteSigner additional) {
        if (!additional.name().equals(verifierKey().name())
                || signers.stream().anyMatch(one -> one.key().algorithm() == additional.algorithm())) {
            throw new IllegalArgumentException("a log has one key per algorithm, all named after the log");
        }
        List<Signer> all = new ArrayList<>(signers);
        all.add(new Signer(additional));
        return new LogSigningKeys(primary, all);
    }

    /**
     * Returns the same keys for another log of the same members. Both the signed text and the key name contain the
     * origin, so a signature for one log is never valid for the other.
     */
    public LogSigningKeys forOrigin(String origin) {
        return new LogSigningKeys(
                primary,
                signers.stream().map(one -> new Signer(one.key(), origin)).toList());
    }

    /**
     * Copies the Ed25519 key for another member, with the same kind of password protection.
     *
     * @throws LedgerException.Unavailable if the files cannot be written or a key already exists
     */
    public void copyTo(Path file) {
        primary.copyTo(file);
    }

    /** Returns the Ed25519 public key. */
    public VerifierKey verifierKey() {
        return signers.getFirst().verifierKey();
    }

    /** Returns all public keys, Ed25519 first, as listed one per line in {@code log.vkey}. */
    public List<VerifierKey> verifierKeys() {
        return signers.stream().map(Signer::verifierKey).toList();
    }

    /**
     * Signs a checkpoint with every key; the time is truncated to milliseconds.
     *
     * @throws LedgerException.Unavailable if a token fails to sign; nothing is signed
     */
    public Checkpoint sign(TreeHead head, Instant at) {
        Instant signedAt = at.truncatedTo(ChronoUnit.MILLIS);
        String origin = verifierKey().name();
        String text = CheckpointNote.text(origin, head, signedAt);
        List<SignedNote.Signature> lines =
                signers.stream().map(signer -> signer.sign(text)).toList();
        return new Checkpoint(origin, head, signedAt, new SignedNote(text, lines).render());
    }
}
