package org.chancery.ledger.verify;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of verifying a checkpoint's log signatures. Other algorithms supplement Ed25519 and never replace it: if
 * an Ed25519 key of the log is trusted, one must have signed. A verifier that trusts only the SM2 key requires only
 * that signature.
 *
 * @param signers the trusted keys that signed, the primary one first
 * @param rejection the reason the checkpoint is rejected, if any
 */
record LogSignatureCheck(List<VerifierKey> signers, Optional<ReceiptVerdict> rejection) {

    static LogSignatureCheck of(CheckpointNote checkpoint, VerifierTrust trust) {
        SignedNote note = checkpoint.note();
        List<VerifierKey> trusted = trust.keysFor(checkpoint.origin());
        List<VerifierKey> named = trusted.stream()
                .filter(key -> note.signatures().stream().anyMatch(key::matches))
                .toList();
        // C2SP signed-note: an invalid signature from any known key invalidates the note
        boolean forged = named.stream()
                .anyMatch(key ->
                        note.signatures().stream().anyMatch(line -> key.matches(line) && !key.verify(note, line)));
        if (forged) {
            return rejected(new ReceiptVerdict.Altered(ReceiptVerdict.Part.CHECKPOINT));
        }
        boolean foreign =
                !named.isEmpty() && named.stream().noneMatch(key -> key.name().equals(checkpoint.origin()));
        if (foreign) {
            return rejected(new ReceiptVerdict.Altered(ReceiptVerdict.Part.CHECKPOINT));
        }
        List<VerifierKey> signed = ofLog(checkpoint.origin(), named);
        List<VerifierKey> unrevoked = signed.stream()
                .filter(key -> checkRevoked(key, checkpoint, trust).isEmpty())
                .toList();
        Optional<ReceiptVerdict> revocation =
                ed25519(unrevoked).or(() -> main(signed)).flatMap(key -> checkRevoked(key, checkpoint, trust));
        if (revocation.isPresent()) {
            return rejected(revocation.get());
        }
        Optional<VerifierKey> primary = main(unrevoked);
        boolean ed25519Required = ed25519(ofLog(checkpoint.origin(), trusted)).isPresent();
        if (primary.isEmpty() || ed25519Required && primary.get().algorithm() != SignatureAlgorithm.ED25519) {
            return rejected(trust.revocations()
                    .unauthorizedVerdict(checkpoint)
                    .orElseGet(() -> new ReceiptVerdict.UnknownSigner(
                            note.signatures().getFirst().name())));
        }
        List<String> missing = trust.required().stream()
                .filter(algorithm -> unrevoked.stream().noneMatch(key -> key.algorithm() == algorithm))
                .map(SignatureAlgorithm::label)
                .sorted()
                .toList();
        return missing.isEmpty()
                ? new LogSignatureCheck(primaryFirst(primary.get(), unrevoked), Optional.empty())
                : rejected(new ReceiptVerdict.NotSigned(missing));
    }

    private static Optional<ReceiptVerdict> checkRevoked(
            VerifierKey key, CheckpointNote checkpoint, VerifierTrust trust) {
        return trust.sourcesOf(key)
                .flatMap(known -> trust.revocations().checkRevoked(known, checkpoint, trust.policy()).stream())
                .findFirst();
    }

    /** Selects the primary key: Ed25519 if present, otherwise the first. */
    private static Optional<VerifierKey> main(List<VerifierKey> keys) {
        return ed25519(keys).or(() -> keys.stream().findFirst());
    }

    private static Optional<VerifierKey> ed25519(List<VerifierKey> keys) {
        return keys.stream()
                .filter(key -> key.algorithm() == SignatureAlgorithm.ED25519)
                .findFirst();
    }

    private static List<VerifierKey> ofLog(String origin, List<VerifierKey> keys) {
        return keys.stream().filter(key -> key.name().equals(origin)).toList();
    }

    private static List<VerifierKey> primaryFirst(VerifierKey primary, List<VerifierKey> all) {
        return Stream.concat(Stream.of(primary), all.stream().filter(key -> !key.equals(primary)))
                .toList();
    }

    private static LogSignatureCheck rejected(ReceiptVerdict reason) {
        return new LogSignatureCheck(List.of(), Optional.of(reason));
    }
}
