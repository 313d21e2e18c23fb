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
 * @param maxTreeSize the largest checkpoint that each retired key may have signed
 * @param retiredAt the recorded retirement time, used for shards, to which the main log's size does not apply
 * @param compromisedSince the time from which each key may have been compromised
 * @param events the key events in log order, including unauthorised ones, which confer no trust
 */
public record KeyRevocations(
        Map<String, Long> maxTreeSize,
        Map<String, Instant> retiredAt,
        Map<String, Instant> compromisedSince,
        List<RecordedKeyEvent> events) {

    /** No revocations. */
    public static final KeyRevocations NONE = new KeyRevocations(Map.of(), Map.of(), Map.of(), List.of());

    /**
     * Grace period for shards, which use the old key until every node has read its retirement; also covers clock skew.
     */
    private static final Duration PROPAGATION_GRACE = Duration.ofMinutes(5);

    public KeyRevocations {
        maxTreeSize = Map.copyOf(maxTreeSize);
        retiredAt = Map.copyOf(retiredAt);
        compromisedSince = Map.copyOf(compromisedSince);
        events = List.copyOf(events);
    }

    /** Returns a copy with the event at this index applied; the stricter of two limits wins. */
    KeyRevocations with(KeyEvent event, long index) {
        Map<String, Long> sizes = new TreeMap<>(maxTreeSize);
        Map<String, Instant> compromises = new TreeMap<>(compromisedSince);
        switch (event) {
            case KeyEvent.Retired(VerifierKey key) -> sizes.merge(key.text(), index, Math::min);
            case KeyEvent.Compromised(VerifierKey key, Instant since) ->
                compromises.merge(key.text(), since, (one, other) -> one.isBefore(other) ? one : other);
            case KeyEvent.Added added -> {}
        }
        return new KeyRevocations(sizes, retiredAt, compromises, events);
    }

    /**
     * Returns a copy with the record's time as the key's retirement time. Without one, the key is invalid for all
     * shards.
     */
    KeyRevocations withRetirementTime(VerifierKey key, String record) {
        Instant at = StrictJson.parseObject(record)
                .flatMap(fields -> CanonicalParser.instant(String.valueOf(fields.get("time"))))
                .orElse(Instant.EPOCH);
        Map<String, Instant> times = new TreeMap<>(retiredAt);
        times.merge(key.text(), at, (one, other) -> one.isBefore(other) ? one : other);
        return new KeyRevocations(maxTreeSize, times, compromisedSince, events);
    }

    KeyRevocations withEvents(Collection<RecordedKeyEvent> all) {
        return new KeyRevocations(
                maxTreeSize,
                retiredAt,
                compromisedSince,
                all.stream()
                        .sorted(Comparator.comparingLong(RecordedKeyEvent::index))
                        .toList());
    }

    /** Returns why the key's signature is not accepted on this checkpoint; empty if it is. */
    Optional<ReceiptVerdict> checkRevoked(VerifierKey key, CheckpointNote checkpoint, WitnessPolicy policy) {
        Optional<ReceiptVerdict> unauthorized = unauthorizedEvents()
                .filter(recorded -> recorded.event().key().equals(key))
                .findFirst()
                .map(KeyRevocations::unauthorizedVerdict);
        if (unauthorized.isPresent()) {
            return unauthorized;
        }
        Optional<Instant> compromise = Optional.ofNullable(compromisedSince.get(key.text()));
        if (compromise.isPresent()
                && witnessedAt(checkpoint, policy)
                        .filter(compromise.get()::isAfter)
                        .isEmpty()) {
            return Optional.of(new ReceiptVerdict.KeyRevoked(key.text(), compromise));
        }
        return wasRetired(key, checkpoint, policy)
                ? Optional.of(new ReceiptVerdict.KeyRevoked(key.text(), Optional.empty()))
                : Optional.empty();
    }

    private boolean wasRetired(VerifierKey key, CheckpointNote checkpoint, WitnessPolicy policy) {
        if (key.name().equals(checkpoint.origin())) {
            return checkpoint.head().size() > maxTreeSize.getOrDefault(key.text(), Long.MAX_VALUE);
        }
        Instant end = retiredAt.get(key.text());
        return end != null
                && !Stream.concat(Stream.of(checkpoint.signedAt()), witnessedAt(checkpoint, policy).stream())
                        .allMatch(end.plus(PROPAGATION_GRACE)::isAfter);
    }

    /** Explains an untrusted signer whose key appears in an unauthorised entry. */
    Optional<ReceiptVerdict> unauthorizedVerdict(CheckpointNote checkpoint) {
        return unauthorizedEvents()
                .filter(recorded -> checkpoint.note().signatures().stream()
                        .anyMatch(line -> recorded.event().key().matches(line)))
                .findFirst()
                .map(KeyRevocations::unauthorizedVerdict);
    }

    /** Returns the unauthorised events that no authorised entry repeats. */
    private Stream<RecordedKeyEvent> unauthorizedEvents() {
        return events.stream()
                .filter(recorded -> !recorded.isAuthorized()
                        && events.stream()
                                .noneMatch(other ->
                                        other.isAuthorized() && other.event().equals(recorded.event())));
    }

    private static ReceiptVerdict unauthorizedVerdict(RecordedKeyEvent recorded) {
        return new ReceiptVerdict.KeyUnauthorized(
                recorded.event().key().text(), recorded.index(), (KeyAuthority.Unauthorized) recorded.authority());
    }

    /** Returns when the checkpoint had the cosignatures that the policy requires, and at least one. */
    private static Optional<Instant> witnessedAt(CheckpointNote checkpoint, WitnessPolicy policy) {
        WitnessPolicy.Evaluation status = policy.evaluate(checkpoint.note());
        if (!status.met()) {
            return Optional.empty();
        }
        return status.since().or(() -> status.signed().values().stream().min(Instant::compareTo));
    }
}
