package org.chancery.audit.attestation;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.chancery.audit.conformance.ConformanceFinding;
import org.chancery.audit.conformance.FindingKey;
import org.chancery.ledger.ByzantineQuorum;
import org.chancery.ledger.Hash;
import org.chancery.ledger.RecordOpening;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.verify.CanonicalParser;
import org.chancery.ledger.verify.MerkleHasher;
import org.chancery.ledger.verify.MerkleProofVerifier;
import org.chancery.ledger.verify.VerifierKey;

/**
 * Shows that a quorum of witnesses has cosigned a record, and has checked its case up to that record without a finding.
 * Of 3f+1 independent witnesses the quorum is 2f+1. Even if the leader and f witnesses lie, an honest one has then checked
 * the case, and no two proofs belong to different histories. See {@code docs/reference/finality.md}.
 *
 * @param leaf the record's index
 * @param record its public part
 * @param opening the {@linkplain RecordOpening#text text} that opens what the reader needs of a confidential record
 */
public record FinalityProof(long leaf, String record, String opening, List<Confirmation> confirmations) {

    private static final int MAX_CONFIRMATIONS = 100;

    /**
     * One witness's part of the proof.
     *
     * @param statement its {@link ConformanceStatementNote}, which it signs only for a tree that it has cosigned
     * @param findings the list that belongs to the statement
     * @param inclusion the RFC 9162 §2.1.3 proof of the record in that tree, in base64
     */
    public record Confirmation(String statement, String findings, List<String> inclusion) {}

    public FinalityProof {
        opening = Objects.requireNonNullElse(opening, ""); // release 1.0.0 wrote none
    }

    /** Creates a proof that opens nothing. */
    public FinalityProof(long leaf, String record, List<Confirmation> confirmations) {
        this(leaf, record, "", confirmations);
    }

    public FinalityProof withOpening(RecordOpening opened) {
        return new FinalityProof(leaf, record, opened.text(), confirmations);
    }

    /** Returns the record, merged with the opening; empty if that is false, or missing for a confidential record. */
    public Optional<String> openedRecord() {
        return RecordOpening.isConfidential(utf8(record))
                ? RecordOpening.parse(opening).verify(record)
                : Optional.of(record);
    }

    /**
     * Verifies the proof offline. A malformed confirmation does not count.
     *
     * @param policy the verifier's own list of witnesses; its {@code needed} line does not apply
     * @param findingKey that of the record's case
     */
    public boolean isValid(CertificationPolicy policy, FindingKey findingKey) {
        List<VerifierKey> keys = List.copyOf(policy.witnessKeys().values());
        long confirming = confirmations.stream()
                .limit(MAX_CONFIRMATIONS)
                .flatMap(confirmation -> verify(confirmation, keys, policy.origin(), findingKey).stream())
                .distinct()
                .count();
        return confirming
                >= ByzantineQuorum.size(
                        (int) keys.stream().map(VerifierKey::name).distinct().count());
    }

    /** Returns the name of the witness if the confirmation counts. */
    private Optional<String> verify(
            Confirmation confirmation, List<VerifierKey> keys, String origin, FindingKey findingKey) {
        return new ConformanceStatementVerifier(keys)
                                        .verify(
                                                utf8(confirmation.statement()),
                                                Optional.of(utf8(confirmation.findings())))
                                instanceof ConformanceStatementVerifier.Outcome.Genuine genuine
                        && genuine.note().origin().equals(origin)
                        && isIncluded(confirmation, genuine.note().head())
                        && !hasObjection(genuine.findings().orElseThrow(), findingKey, leaf)
                ? Optional.of(genuine.signer().name())
                : Optional.empty();
    }

    private boolean isIncluded(Confirmation confirmation, TreeHead tree) {
        List<Hash> path = confirmation.inclusion().stream()
                .flatMap(hash -> CanonicalParser.hash(hash).stream())
                .toList();
        return MerkleProofVerifier.verifyInclusion(leaf, new Hash(MerkleHasher.leaf(utf8(record))), path, tree);
    }

    /**
     * Returns whether the record is unchecked, or whether it or the case before it has a deviation. Recording a deviation
     * helps only for a declared move or migration; any other shows that the node itself has broken the rules. A witness
     * lists a record with an irreversible event as unchecked if an earlier step of its case is.
     */
    public static boolean hasObjection(List<ConformanceFinding> findings, FindingKey findingKey, long leaf) {
        return findings.stream().anyMatch(finding -> switch (finding) {
            case ConformanceFinding.Unchecked unchecked -> unchecked.leaf() == leaf;
            case ConformanceFinding.Deviation deviation ->
                (deviation.leaf() == leaf || deviation.leaf() < leaf && findingKey.matches(deviation))
                        && findings.stream()
                                .noneMatch(other -> other instanceof ConformanceFinding.Recorded recorded
                                        && recorded.intervention()
                                        && recorded.covers(deviation));
            default -> false;
        });
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
