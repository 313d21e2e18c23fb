package org.chancery.ledger.verify;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A receipt verifier's trust settings, and the keys derived from them.
 *
 * @param rootKeys the directly trusted log keys; a log may have several
 * @param history the history of those keys
 * @param policy the required witness cosignatures
 * @param required algorithms with which a trusted log key must have signed
 * @param officers the officers who must authorise key events; if empty, the log's signature suffices
 * @param logs the trusted keys after applying the history
 * @param revocations the validity limits of revoked keys
 */
public record VerifierTrust(
        List<VerifierKey> rootKeys,
        KeyHistory history,
        WitnessPolicy policy,
        Set<SignatureAlgorithm> required,
        Optional<KeyOfficers> officers,
        List<VerifierKey> logs,
        KeyRevocations revocations) {

    private static final WitnessPolicy NO_WITNESSES =
            new WitnessPolicy(List.of(), List.of(), new WitnessPolicy.Quorum.None());

    public VerifierTrust {
        rootKeys = List.copyOf(rootKeys);
        required = Set.copyOf(required);
        logs = List.copyOf(logs);
    }

    /** Trusts these logs, without checking cosignatures. */
    public static VerifierTrust of(List<VerifierKey> logs) {
        return of(logs, NO_WITNESSES);
    }

    /** Trusts these logs, subject to the witness policy. */
    public static VerifierTrust of(List<VerifierKey> logs, WitnessPolicy policy) {
        return new VerifierTrust(logs, KeyHistory.NONE, policy, Set.of(), Optional.empty(), logs, KeyRevocations.NONE);
    }

    /** Returns a copy that requires signatures with all these algorithms. */
    public VerifierTrust withRequiredAlgorithms(Set<SignatureAlgorithm> algorithms) {
        return new VerifierTrust(rootKeys, history, policy, algorithms, officers, rootKeys, KeyRevocations.NONE)
                .resolve();
    }

    /** Returns a copy that accepts only key events authorised by these officers. */
    public VerifierTrust withOfficers(KeyOfficers trustedOfficers) {
        return new VerifierTrust(
                        rootKeys,
                        history,
                        policy,
                        required,
                        Optional.of(trustedOfficers),
                        rootKeys,
                        KeyRevocations.NONE)
                .resolve();
    }

    /** Returns a copy that also applies this key history. */
    public VerifierTrust withHistory(KeyHistory more) {
        return new VerifierTrust(
                        rootKeys, history.merge(more), policy, required, officers, rootKeys, KeyRevocations.NONE)
                .resolve();
    }

    /** Returns whether a key with exactly this log's name is trusted. */
    boolean hasKeyFor(String origin) {
        return logs.stream().anyMatch(key -> key.name().equals(origin));
    }

    /** Returns the trusted keys; for a shard without its own, also the main ledger's keys under the shard's name. */
    List<VerifierKey> keysFor(String origin) {
        return SiblingLogs.keys(logs, origin);
    }

    /** Returns the trusted keys equal to this one, under its own name or its main ledger's. */
    Stream<VerifierKey> sourcesOf(VerifierKey key) {
        return logs.stream()
                .filter(known -> SiblingLogs.isSameOrSibling(known.name(), key.name())
                        && known.withName(key.name()).equals(key));
    }

    private VerifierTrust resolve() {
        return history.applyTo(this);
    }

    VerifierTrust with(List<VerifierKey> keys, KeyRevocations newRevocations) {
        return new VerifierTrust(rootKeys, history, policy, required, officers, keys, newRevocations);
    }

    /** Returns a copy that recognises the witnesses but requires no cosignatures or extra algorithms. */
    VerifierTrust withoutWitnesses() {
        WitnessPolicy any = new WitnessPolicy(policy.logs(), policy.witnesses(), NO_WITNESSES.quorum());
        return new VerifierTrust(rootKeys, history, any, Set.of(), officers, logs, revocations);
    }
}
