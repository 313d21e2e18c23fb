package org.chancery.ledger.verify;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The validity limits of a log's revoked keys, and its key events. The maps are keyed by the key's text form.
 *
 * @param largest the largest checkpoint that each retired key may have signed
 * @param retired the recorded retirement time, used for shards, to which the main log's size does not apply
 * @param stolen the time from which each key may have been compromised
 * @param acts the key events in log order, including unauthorised ones, which confer no trust
 */
public record KeyLimits(
        Map<String, Long> largest, Map<String, Instant> retired, Map<String, Instant> stolen, List<KeyAct> acts) {

    /** No revocations. */
    public static final KeyLimits NONE = new KeyLimits(Map.of(), Map.of(), Map.of(), List.of());

    /**
     * Grace period for shards, which use the old key until every node has read its retirement; also covers clock skew.
     */
    private static final Duration SPREADING = Duration.ofMinutes(5);

    public KeyLimits {
        largest = Map.copyOf(largest);
        retired = Map.copyOf(retired);
        stolen = Map.copyOf(stolen);
        acts = List.copyOf(acts);
    }

    /** Returns a copy with the event at this index applied; the stricter of two limits wins. */
    KeyLimits with(KeyEvent event, long index) {
        Map<String, Long> sizes = new TreeMap<>(largest);
        Map<String, Instant> thefts = new TreeMap<>(stolen);
        switch (event) {
            case KeyEvent.Retired(VerifierKey key) -> sizes.merge(key.text(), index, Math::min);
            case KeyEvent.Compromised(VerifierKey key, Instant since) ->
                thefts.merge(key.text(), since, (one, other) -> one.isBefore(other) ? one : other);
            case KeyEvent.Added added -> {}
        }
        return new KeyLimits(sizes, retired, thefts, acts);
    }

    /**
     * Returns a copy with the record's time as the key's retirement time. Without one, the key is invalid for all
     * shards.
     */
    KeyLimits retiring(VerifierKey key, String record) {
        Instant at = JsonText.object(record)
                .flatMap(members -> Canonical.instant(String.valueOf(members.get("time"))))
                .orElse(Instant.EPOCH);
        Map<String, Instant> moments = new TreeMap<>(retired);
        moments.merge(key.text(), at, (one, other) -> one.isBefore(other) ? one : other);
        return new KeyLimits(largest, moments, stolen, acts);
    }

    KeyLimits telling(Collection<KeyAct> all) {
        return new KeyLimits(
                largest,
                retired,
                stolen,
                all.stream().sorted(Comparator.comparingLong(KeyAct::index)).toList());
    }

    /** Returns why the key's signature is not accepted on this checkpoint; empty if it is. */
    Optional<Verdict> end(VerifierKey key, CheckpointNote checkpoint, WitnessPolicy policy) {
        Optional<Verdict> doubt = doubts().filter(act -> act.event().key().equals(key))
                .findFirst()
                .map(KeyLimits::notOrdered);
        if (doubt.isPresent()) {
            return doubt;
        }
        Optional<Instant> theft = Optional.ofNullable(stolen.get(key.text()));
        if (theft.isPresent()
                && witnessed(checkpoint, policy).filter(theft.get()::isAfter).isEmpty()) {
            return Optional.of(new Verdict.KeyEnded(key.text(), theft));
        }
        return wasRetired(key, checkpoint, policy)
                ? Optional.of(new Verdict.KeyEnded(key.text(), Optional.empty()))
                : Optional.empty();
    }

    private boolean wasRetired(VerifierKey key, CheckpointNote checkpoint, WitnessPolicy policy) {
        if (key.name().equals(checkpoint.origin())) {
            return checkpoint.head().size() > largest.getOrDefault(key.text(), Long.MAX_VALUE);
        }
        Instant end = retired.get(key.text());
        return end != null
                && !Stream.concat(Stream.of(checkpoint.signedAt()), witnessed(checkpoint, policy).stream())
                        .allMatch(end.plus(SPREADING)::isAfter);
    }

    /** Explains an untrusted signer whose key appears in an unauthorised entry. */
    Optional<Verdict> notOrdered(CheckpointNote checkpoint) {
        return doubts().filter(act -> checkpoint.note().signatures().stream()
                        .anyMatch(line -> act.event().key().made(line)))
                .findFirst()
                .map(KeyLimits::notOrdered);
    }

    /** Returns the unauthorised events that no authorised entry repeats. */
    private Stream<KeyAct> doubts() {
        return acts.stream()
                .filter(act -> !act.isOrdered()
                        && acts.stream()
                                .noneMatch(other ->
                                        other.isOrdered() && other.event().equals(act.event())));
    }

    private static Verdict notOrdered(KeyAct act) {
        return new Verdict.KeyNotOrdered(
                act.event().key().text(), act.index(), (KeyAuthority.NotOrdered) act.authority());
    }

    /** Returns when the checkpoint had the cosignatures that the policy requires, and at least one. */
    private static Optional<Instant> witnessed(CheckpointNote checkpoint, WitnessPolicy policy) {
        WitnessPolicy.Standing standing = policy.on(checkpoint.note());
        if (!standing.met()) {
            return Optional.empty();
        }
        return standing.since().or(() -> standing.signed().values().stream().min(Instant::compareTo));
    }
}
