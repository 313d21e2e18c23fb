package org.chancery.audit;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.chancery.audit.attestation.CaseCertificateNote;
import org.chancery.audit.attestation.CertificationPolicy;
import org.chancery.audit.conformance.CertificationStatus;
import org.chancery.ledger.verify.FormatError;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.SignedNote;

/**
 * Verifies a case's certificate file ({@link CaseCertificateNote}) offline against a certification policy: the signers,
 * that all concern one case, and whether they certify it.
 */
public final class CaseCertificateVerifier {

    private final CertificationPolicy policy;

    public CaseCertificateVerifier(CertificationPolicy policy) {
        this.policy = policy;
    }

    /** The result of the verification. */
    public sealed interface Outcome {

        /**
         * Every certificate was signed by a witness in the policy.
         *
         * @param certificates in file order
         * @param last index of the case's last entry, according to the latest certificate
         * @param status the resulting status, which may or may not be certified
         */
        record Genuine(List<Certificate> certificates, long last, CertificationStatus status) implements Outcome {}

        /** A certificate was altered after this witness signed it. */
        record Altered(String signer) implements Outcome {}

        /** A certificate's signer is not in the policy, or it concerns another log. */
        record UnknownSigner(String name) implements Outcome {}

        /** The certificates concern different cases or histories, or a witness appears twice. */
        record Mixed() implements Outcome {}

        record Malformed(int line, FormatError error) implements Outcome {}
    }

    /** @param witness the signer's name in the policy */
    public record Certificate(String witness, CaseCertificateNote note) {}

    /** Verifies the file. One certificate from a signer outside the policy invalidates it all. */
    public Outcome verify(byte[] file) {
        List<CaseCertificateNote> notes;
        try {
            notes = CaseCertificateNote.parseFile(file);
        } catch (MalformedTextException e) {
            return new Outcome.Malformed(e.line(), e.error());
        }
        CaseCertificateNote first = notes.getFirst();
        CertificationPolicy logPolicy = policy.forLog(first.origin());
        List<Certificate> certificates = new ArrayList<>();
        Set<String> signers = new HashSet<>();
        for (CaseCertificateNote one : notes) {
            Optional<String> signer = logPolicy.signer(one);
            if (signer.isEmpty()) {
                return classifyUntrusted(one);
            }
            if (!signers.add(signer.get()) || !one.caseName().equals(first.caseName())) {
                return new Outcome.Mixed();
            }
            certificates.add(new Certificate(signer.get(), one));
        }
        long last = notes.stream().mapToLong(CaseCertificateNote::last).max().orElseThrow();
        boolean oneHistory = notes.stream()
                .filter(one -> one.head().size() > last)
                .allMatch(one -> one.last() == last && one.model().equals(first.model()));
        return oneHistory
                ? new Outcome.Genuine(certificates, last, logPolicy.evaluate(first.caseName(), last, notes))
                : new Outcome.Mixed();
    }

    /** A known witness's authentic certificate for another log counts as unknown, not as altered. */
    private Outcome classifyUntrusted(CaseCertificateNote certificate) {
        SignedNote.Signature line = certificate.note().signatures().getFirst();
        boolean known = policy.witnessKeys().values().stream().anyMatch(key -> key.matches(line));
        boolean genuine = policy.witnessKeys().values().stream().anyMatch(certificate::isSignedBy);
        return known && !genuine ? new Outcome.Altered(line.name()) : new Outcome.UnknownSigner(line.name());
    }
}
