package org.chancery.audit;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.chancery.audit.attestation.CertificationPolicy;
import org.chancery.audit.attestation.FinalityProof;
import org.chancery.audit.conformance.ConformanceFinding;
import org.chancery.audit.conformance.ConformanceService;
import org.chancery.audit.conformance.ConformanceStatement;
import org.chancery.audit.conformance.FindingKey;
import org.chancery.ledger.ByzantineQuorum;
import org.chancery.ledger.Hash;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.verify.MalformedTextException;

/** Builds {@link FinalityProof}s from the statements that the witnesses had signed when it was created. */
public final class FinalityProver {

    private final Ledger ledger;
    private final Optional<CertificationPolicy> policy;
    private final List<ConformanceStatement> statements;

    public FinalityProver(Ledger ledger) {
        this.ledger = ledger;
        this.policy = findPolicy(ledger);
        this.statements = ConformanceService.of(ledger.witnesses()).conformanceStatements();
    }

    /** Returns this node's list of witnesses; empty if it has no usable one, in which case nothing becomes final. */
    public static Optional<CertificationPolicy> findPolicy(Ledger ledger) {
        Optional<String> text = ConformanceService.of(ledger.witnesses()).certificationPolicy();
        try {
            return text.isEmpty() ? Optional.empty() : Optional.of(CertificationPolicy.parse(text.get()));
        } catch (MalformedTextException e) {
            throw new IllegalStateException("the witnesses returned a malformed policy", e);
        }
    }

    /** Returns whether {@link #prove} succeeds. */
    public boolean isFinal(String caseName, List<Long> leaves) {
        return prove(caseName, leaves).isPresent();
    }

    /**
     * Proves that the last of these records is final.
     *
     * @param caseName the case's pseudonym
     * @param leaves the case's records up to that one, in ascending order
     * @return empty while too few witnesses have checked them without a finding
     */
    public Optional<FinalityProof> prove(String caseName, List<Long> leaves) {
        long leaf = leaves.getLast();
        List<FinalityProof.Confirmation> confirmations = statements.stream()
                .filter(statement -> statement.head().size() > leaf)
                .filter(statement -> !hasObjection(statement, caseName, leaves))
                .map(statement -> new FinalityProof.Confirmation(
                        statement.note(),
                        statement.findingsText(),
                        ledger.inclusionProof(leaf, statement.head().size()).stream()
                                .map(Hash::base64)
                                .toList()))
                .toList();
        if (policy.isEmpty() || confirmations.isEmpty()) {
            return Optional.empty();
        }
        String record = new String(ledger.leaf(leaf).publicPart(), StandardCharsets.UTF_8);
        return Optional.of(new FinalityProof(leaf, record, confirmations))
                .filter(proof -> proof.isValid(policy.get(), FindingKey.of(caseName)));
    }

    /**
     * Returns whether so many witnesses object to the last of these records that waiting cannot make it final.
     *
     * @param latest the case's latest record; a witness that has not reached it may still withdraw its objection
     */
    public boolean isDisputed(String caseName, List<Long> leaves, long latest) {
        long objecting = statements.stream()
                .filter(statement -> statement.head().size() > latest && hasObjection(statement, caseName, leaves))
                .count();
        return policy.map(known -> known.witnessKeys().size())
                .filter(witnesses -> witnesses - objecting < ByzantineQuorum.size(witnesses))
                .isPresent();
    }

    private static boolean hasObjection(ConformanceStatement statement, String caseName, List<Long> leaves) {
        return FinalityProof.hasObjection(statement.findings(), FindingKey.of(caseName), leaves.getLast())
                || statement.findings().stream()
                        .anyMatch(finding -> finding instanceof ConformanceFinding.Unchecked unchecked
                                && leaves.contains(unchecked.leaf()));
    }
}
