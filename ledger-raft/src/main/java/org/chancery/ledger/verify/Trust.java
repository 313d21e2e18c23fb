package org.chancery.ledger.verify;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A receipt verifier's trust settings, and the keys derived from them.
 *
 * @param given the directly trusted log keys; a log may have several
 * @param history the history of those keys
 * @param policy the required witness cosignatures
 * @param required algorithms with which a trusted log key must have signed
 * @param officers the officers who must authorise key events; if empty, the log's signature suffices
 * @param logs the trusted keys after applying the history
 * @param limits the validity limits of revoked keys
 */
public record Trust(
        List<VerifierKey> given,
        KeyHistory history,
        WitnessPolicy policy,
        Set<SignatureAlgorithm> required,
        Optional<Officers> officers,
        List<VerifierKey> logs,
        KeyLimits limits) {

    private static final WitnessPolicy NOBODY =
            new WitnessPolicy(List.of(), List.of(), new WitnessPolicy.Quorum.None());

    public Trust {
        given = List.copyOf(given);
        required = Set.copyOf(required);
        logs = List.copyOf(logs);
    }

    /** Trusts these logs, without checking cosignatures. */
    public static Trust in(List<VerifierKey> logs) {
        return in(logs, NOBODY);
    }

    /** Trusts these logs, subject to the witness policy. */
    public static Trust in(List<VerifierKey> logs, WitnessPolicy policy) {
        return new Trust(logs, KeyHistory.NONE, policy, Set.of(), Optional.empty(), logs, KeyLimits.NONE);
    }

    /** Returns a copy that requires signatures with all these algorithms. */
    public Trust demanding(Set<SignatureAlgorithm> algorithms) {
        return new Trust(given, history, policy, algorithms, officers, given, KeyLimits.NONE).settled();
    }

    /** Returns a copy that accepts only key events authorised by these officers. */
    public Trust orderedBy(Officers asked) {
        return new Trust(given, history, policy, required, Optional.of(asked), given, KeyLimits.NONE).settled();
    }

    /** Returns a copy that also applies this key history. */
    public Trust inTheLightOf(KeyHistory more) {
        return new Trust(given, history.and(more), policy, required, officers, given, KeyLimits.NONE).settled();
    }

    /** Returns whether a key with exactly this log's name is trusted. */
    boolean names(String origin) {
        return logs.stream().anyMatch(key -> key.name().equals(origin));
    }

    /** Returns the trusted keys; for a shard without its own, also the main ledger's keys under the shard's name. */
    List<VerifierKey> keysFor(String origin) {
        return Siblings.keys(logs, origin);
    }

    /** Returns the trusted keys equal to this one, under its own name or its main ledger's. */
    Stream<VerifierKey> sourcesOf(VerifierKey key) {
        return logs.stream()
                .filter(known -> Siblings.covers(known.name(), key.name())
                        && known.named(key.name()).equals(key));
    }

    private Trust settled() {
        return history.applied(this);
    }

    Trust with(List<VerifierKey> keys, KeyLimits newLimits) {
        return new Trust(given, history, policy, required, officers, keys, newLimits);
    }

    /** Returns a copy that recognises the witnesses but requires no cosignatures or extra algorithms. */
    Trust withoutWitnesses() {
        WitnessPolicy any = new WitnessPolicy(policy.logs(), policy.witnesses(), NOBODY.quorum());
        return new Trust(given, history, any, Set.of(), officers, logs, limits);
    }
}
