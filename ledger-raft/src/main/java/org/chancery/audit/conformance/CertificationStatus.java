package org.chancery.audit.conformance;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The witness signatures on an ended case, and whether they make it <em>certified</em>. That requires enough witnesses
 * of the certification policy to state, for a tree that includes the case's last entry, that it followed its model or
 * that two people recorded each deviation. None of them may state that it deviated.
 *
 * @param required number of signatures required; 0 if there is no policy, in which case nothing is certified
 * @param signatures each policy witness's latest certificate that covers the case's last entry
 * @param rejected later or sole certificates of policy witnesses that do not count; each retracts that witness's
 *     earlier certificate
 * @param missing names of the policy witnesses that have not signed
 * @param reasons one English sentence per policy witness whose response does not count, by name
 * @param since time of the last required signature; empty if the case is not certified
 * @param policyError why the policy is unusable, with the remedy
 */
public record CertificationStatus(
        int required,
        List<Signature> signatures,
        List<Signature> rejected,
        List<String> missing,
        Map<String, String> reasons,
        Optional<Instant> since,
        Optional<String> policyError) {

    /** A witness's verdict on a case. */
    public enum Verdict {
        /** Every step was checked and conforms to the model. */
        FOLLOWED,
        /** The case deviated, and two people recorded each deviation with a reason. */
        RECORDED,
        /** The case deviated. */
        DEVIATED,
        /** The public records are insufficient to check the case. */
        NOT_JUDGED;

        /** Returns whether this verdict allows the case to be certified. */
        public boolean allowsCertification() {
            return this == FOLLOWED || this == RECORDED;
        }
    }

    /**
     * One witness's certificate.
     *
     * @param witness its name in the policy
     * @param at signing time
     * @param size size of the tree it covers
     */
    public record Signature(String witness, Instant at, long size, Verdict verdict) {}

    public CertificationStatus {
        signatures = List.copyOf(signatures);
        rejected = List.copyOf(rejected);
        missing = List.copyOf(missing);
        reasons = Map.copyOf(reasons);
    }

    /** Returns the uncertified status used when there is no policy. */
    public static CertificationStatus noPolicy() {
        return new CertificationStatus(
                0, List.of(), List.of(), List.of(), Map.of(), Optional.empty(), Optional.empty());
    }

    /** Returns the uncertified status used when the policy is invalid. */
    public static CertificationStatus invalidPolicy(String policyError) {
        return new CertificationStatus(
                0, List.of(), List.of(), List.of(), Map.of(), Optional.empty(), Optional.of(policyError));
    }

    /** Returns a copy with the reasons why witness responses do not count. */
    public CertificationStatus withReasons(Map<String, String> newReasons) {
        return new CertificationStatus(required, signatures, rejected, missing, newReasons, since, policyError);
    }

    /** Returns a copy with the given certification time; empty means not certified. */
    public CertificationStatus withSince(Optional<Instant> at) {
        return new CertificationStatus(required, signatures, rejected, missing, reasons, at, policyError);
    }

    /** Finds the rejected certificate that retracts this witness's earlier one. */
    public Optional<Signature> findRetraction(String witness) {
        return rejected.stream().filter(one -> one.witness().equals(witness)).findFirst();
    }

    /** Returns whether the signature counts towards certification. */
    public boolean isCounted(Signature one) {
        return one.verdict().allowsCertification()
                && findRetraction(one.witness()).isEmpty();
    }

    /** Returns whether any policy witness states that the case deviated, which vetoes certification. */
    public boolean isDisputed() {
        return Stream.concat(signatures.stream(), rejected.stream())
                .anyMatch(signature -> signature.verdict() == Verdict.DEVIATED);
    }

    public boolean isCertified() {
        return since.isPresent();
    }
}
