package org.chancery.ledger.verify;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.chancery.ledger.Hash;

/** Verifies receipts against the keys of trusted logs. Immutable and thread-safe. */
public final class ReceiptVerifier {

    private final Trust trust;

    /** Trusts these logs, without requiring or checking cosignatures. */
    public ReceiptVerifier(List<VerifierKey> logs) {
        this(Trust.in(logs));
    }

    /** Trusts these logs, and accepts only checkpoints that meet the witness policy. */
    public ReceiptVerifier(List<VerifierKey> logs, WitnessPolicy policy) {
        this(Trust.in(logs, policy));
    }

    public ReceiptVerifier(Trust trust) {
        this.trust = trust;
    }

    /** Returns a verifier that also applies the key history. */
    ReceiptVerifier inTheLightOf(KeyHistory history) {
        return history.receipts().isEmpty() ? this : new ReceiptVerifier(trust.inTheLightOf(history));
    }

    /** Verifies a {@code .receipt} file or a case's proof page. */
    public Verdict verify(byte[] file) {
        if (PageText.looksLike(file)) {
            return new PageVerifier(this).verify(file);
        }
        try {
            if (ReadingReceiptText.begins(file)) {
                ReadingReceiptText receipt = ReadingReceiptText.parse(file);
                Verdict entry = side(receipt.entry());
                return entry instanceof Verdict.Anchored valid ? receipt.under(valid) : entry;
            }
            return SideReceiptText.begins(file) ? side(SideReceiptText.parse(file)) : verify(read(file));
        } catch (MalformedTextException e) {
            return new Verdict.Malformed(e.line(), e.flaw());
        }
    }

    /** Verifies the anchor in the main ledger, then the record in the side ledger. */
    private Verdict side(SideReceiptText receipt) {
        Verdict anchored = verify(receipt.anchored());
        if (!(anchored instanceof Verdict.Valid valid)) {
            return anchored;
        }
        // Only the main ledger's anchors are checked by every member: a shard's leader could write any.
        return trust.names(valid.origin())
                ? receipt.under(valid)
                : new Verdict.Altered(Verdict.Part.ANCHOR, receipt.log());
    }

    /** Parses a receipt in canonical form, without verifying it. */
    static ReceiptText read(byte[] file) throws MalformedTextException {
        ReceiptText receipt = ReceiptText.parse(file);
        if (!Arrays.equals(receipt.render().getBytes(StandardCharsets.UTF_8), file)) {
            throw new MalformedTextException(1, Flaw.NOT_A_RECEIPT);
        }
        return receipt;
    }

    /**
     * Verifies a file, taking other records into account.
     *
     * @param others valid receipts; if one shows a later change of the case's status, this receipt or page is revoked
     */
    public Verdict verify(byte[] file, List<Verdict.Valid> others) {
        return LaterStatus.of(verify(file), others);
    }

    private Verdict verify(ReceiptText receipt) {
        CheckpointNote checkpoint = receipt.checkpoint();
        LogSignatures log = LogSignatures.of(checkpoint, trust);
        if (log.objection().isPresent()) {
            return log.objection().get();
        }
        WitnessPolicy.Standing standing = trust.policy().on(checkpoint.note());
        if (!standing.forged().isEmpty()) {
            return new Verdict.Altered(Verdict.Part.COSIGNATURE, String.join(", ", standing.forged()));
        }
        Hash leaf = new Hash(Rfc6962.leaf(receipt.record().getBytes(StandardCharsets.UTF_8)));
        if (!ProofVerifier.includes(receipt.index(), leaf, receipt.proof(), checkpoint.head())) {
            return new Verdict.Altered(Verdict.Part.RECORD_OR_PROOF);
        }
        if (NodeSignature.isForged(receipt.record())) {
            return new Verdict.Altered(Verdict.Part.NODE);
        }
        // A receipt lists either all values or none.
        Optional<Verdict.Altered> problem = receipt.values().isEmpty()
                ? Optional.empty()
                : CommitmentCheck.of(receipt.record()).problem(receipt.values());
        if (problem.isPresent()) {
            return problem.get();
        }
        return standing.met()
                ? valid(receipt, new Verdict.Witnesses(standing.signed(), unchecked(checkpoint.note(), log)))
                : new Verdict.NotWitnessed(standing.missing());
    }

    /**
     * Returns whether this is the primary key that signed a valid receipt. If no Ed25519 key of the log is trusted, it
     * is enough that the key signed. For a shard, the key has the main ledger's name.
     */
    boolean isSigner(String receipt, String key) throws MalformedTextException {
        ReceiptText text = ReceiptText.parse(receipt.getBytes(StandardCharsets.UTF_8));
        Optional<VerifierKey> counts = signers(text).stream().findFirst();
        if (counts.stream().flatMap(trust::sourcesOf).map(VerifierKey::text).anyMatch(key::equals)) {
            return true;
        }
        try {
            return counts.filter(known -> known.algorithm() != SignatureAlgorithm.ED25519)
                            .isPresent()
                    && Siblings.keys(
                                    List.of(VerifierKey.parse(key)),
                                    text.checkpoint().origin())
                            .stream()
                            .anyMatch(text.checkpoint()::signedBy);
        } catch (MalformedTextException e) {
            return false;
        }
    }

    /** Returns the trusted log keys that signed the receipt, the primary one first; none if it is rejected. */
    List<VerifierKey> signers(ReceiptText receipt) {
        return LogSignatures.of(receipt.checkpoint(), trust).signers();
    }

    private List<String> unchecked(SignedNote note, LogSignatures log) {
        return note.signatures().stream()
                .filter(line -> log.signers().stream().noneMatch(key -> key.made(line))
                        && trust.policy().witnesses().stream()
                                .noneMatch(witness -> witness.key().made(line)))
                .map(SignedNote.Signature::name)
                .toList();
    }

    private static Verdict valid(ReceiptText receipt, Verdict.Witnesses witnesses) {
        CheckpointNote checkpoint = receipt.checkpoint();
        return new Verdict.Valid(
                checkpoint.signedAt(),
                checkpoint.origin(),
                receipt.index(),
                checkpoint.head().size(),
                receipt.record(),
                receipt.values(),
                witnesses);
    }
}
