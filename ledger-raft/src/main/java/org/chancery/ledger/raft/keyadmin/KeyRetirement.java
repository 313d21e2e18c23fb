package org.chancery.ledger.raft.keyadmin;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.raft.keys.ClusterLogKeyManager;
import org.chancery.ledger.raft.keys.LogKeyFiles;
import org.chancery.ledger.verify.KeyEvent;
import org.chancery.ledger.verify.VerifierKey;

/**
 * The events to record when one key replaces another.
 *
 * @param added names the new key and the retired one
 * @param compromisedSince when the retired key was compromised, if it was
 */
record KeyRetirement(KeyEvent.Added added, Optional<Instant> compromisedSince) {

    /**
     * Returns the records in order. A compromise comes first, so that nodes stop using the key at once.
     *
     * @param history the log's key events so far
     */
    List<List<KeyEvent>> records(List<KeyEvent> history) {
        return compromisedSince.isPresent()
                ? List.of(retirementEvents(history), List.of(added))
                : List.of(List.of(added), retirementEvents(history));
    }

    /**
     * Retires the old key and any successors announced by abandoned rotations, which verifiers would otherwise trust
     * and nodes would use. They were stored with the old key, so they are compromised if it is.
     */
    List<KeyEvent> retirementEvents(List<KeyEvent> history) {
        List<KeyEvent> events = new ArrayList<>();
        Stream.concat(Stream.of(added.after()), ClusterLogKeyManager.successorsOf(history, added.after()).stream())
                .filter(key -> !key.equals(added.key()))
                .distinct()
                .forEach(key -> {
                    events.add(new KeyEvent.Retired(key));
                    compromisedSince.ifPresent(since -> events.add(new KeyEvent.Compromised(key, since)));
                });
        return events;
    }

    /** Returns the compromise events for an already retired key and for its unused successors. */
    static List<KeyEvent> compromiseEvents(VerifierKey compromised, Instant since, List<KeyEvent> history) {
        Stream<VerifierKey> unused = ClusterLogKeyManager.successorsOf(history, compromised).stream()
                .filter(key -> history.contains(new KeyEvent.Retired(key)))
                .filter(key -> ClusterLogKeyManager.successorsOf(history, key).isEmpty());
        return Stream.concat(Stream.of(compromised), unused)
                .distinct()
                .<KeyEvent>map(key -> new KeyEvent.Compromised(key, since))
                .toList();
    }

    /**
     * Finds the event that added the current key, if it was added in response to this compromise. A compromise recorded
     * after that event does not count.
     */
    static Optional<KeyEvent.Added> findReplacement(LogKeyFiles files, List<KeyEvent> history, Instant since) {
        Optional<VerifierKey> current = ClusterLogKeyManager.expectedKey(files, history);
        for (int i = 0; i < history.size(); i++) {
            if (history.get(i) instanceof KeyEvent.Added added
                    && current.equals(Optional.of(added.key()))
                    && added.after().algorithm() == files.algorithm()) {
                boolean stolen = history.subList(0, i).contains(new KeyEvent.Compromised(added.after(), since));
                return stolen ? Optional.of(added) : Optional.empty();
            }
        }
        return Optional.empty();
    }

    /**
     * Repeating the rotation would mark the new key as compromised before its creation, voiding its receipts for good.
     */
    static LedgerException.Unavailable alreadyRecorded(Instant since) {
        return new LedgerException.Unavailable(
                "The key was not changed: the theft since " + since + " is already in the log, and the current key was"
                        + " created after it. Nothing is lost: start the node. If the current key may also be compromised,"
                        + " give the time of that compromise.");
    }
}
