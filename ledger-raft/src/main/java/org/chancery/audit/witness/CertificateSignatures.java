package org.chancery.audit.witness;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.bouncycastle.math.ec.rfc8032.Ed25519;
import org.chancery.audit.attestation.CaseCertificateNote;
import org.chancery.ledger.verify.SignatureAlgorithm;
import org.chancery.ledger.verify.SignedNote;
import org.chancery.ledger.verify.VerifierKey;

/**
 * Gives the answers of {@link CaseCertificateNote#isSignedBy} several times faster, for a node that checks every case.
 *
 * <p>Bouncy Castle checks the cofactored equation of RFC 8032 §5.1.7, and so accepts more than the JDK in the offline
 * verifier. The two agree if the key and R have prime order; every other case is left to the JDK.
 */
final class CertificateSignatures {

    private CertificateSignatures() {}

    static boolean isSignedByAny(CaseCertificateNote certificate, List<VerifierKey> keys) {
        return keys.stream().anyMatch(key -> isSignedBy(certificate, key));
    }

    static boolean isSignedBy(CaseCertificateNote certificate, VerifierKey key) {
        return isValidWithPrimeOrder(certificate.note(), key) || certificate.isSignedBy(key);
    }

    private static boolean isValidWithPrimeOrder(SignedNote note, VerifierKey key) {
        List<SignedNote.Signature> lines = note.signatures();
        if (key.algorithm() != SignatureAlgorithm.ED25519 || lines.size() != 1 || !key.matches(lines.getFirst())) {
            return false;
        }
        byte[] signature = lines.getFirst().bytes();
        byte[] message = note.text().getBytes(StandardCharsets.UTF_8);
        Ed25519.PublicPoint point = Ed25519.validatePublicKeyFullExport(key.publicKey(), 0);
        return point != null
                && signature.length == Ed25519.SIGNATURE_SIZE
                && Ed25519.validatePublicKeyFull(signature, 0) // R is encoded like a key
                && Ed25519.verify(signature, 0, point, message, 0, message.length);
    }
}
