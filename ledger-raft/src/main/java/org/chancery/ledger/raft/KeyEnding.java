package org.chancery.ledger.raft;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.verify.KeyEvent;
import org.chancery.ledger.verify.VerifierKey;

/**
 * The events to record when one key replaces another.
 *
 * @param added names the new key and the retired one
 * @param theft when the retired key was compromised, if it was
 */
record KeyEnding(KeyEvent.Added added, Optional<Instant> theft) {

    /**
     * Returns the records in order. A compromise comes first, so that nodes stop using the key at once.
     *
     * @param told the log's key events so far
     */
    List<List<KeyEvent>> records(List<KeyEvent> told) {
        return theft.isPresent() ? List.of(ends(told), List.of(added)) : List.of(List.of(added), ends(told));
    }

    /**
     * Retires the old key and any successors announced by abandoned rotations, which verifiers would otherwise trust
     * and nodes would use. They were stored with the old key, so they are compromised if it is.
     */
    List<KeyEvent> ends(List<KeyEvent> told) {
        List<KeyEvent> ends = new ArrayList<>();
        Stream.concat(Stream.of(added.after()), KeySuccession.namedAfter(told, added.after()).stream())
                .filter(key -> !key.equals(added.key()))
                .distinct()
                .forEach(key -> {
                    ends.add(new KeyEvent.Retired(key));
                    theft.ifPresent(since -> ends.add(new KeyEvent.Compromised(key, since)));
                });
        return ends;
    }

    /** Returns the compromise events for an already retired key and for its unused successors. */
    static List<KeyEvent> foundStolen(VerifierKey lost, Instant since, List<KeyEvent> told) {
        Stream<VerifierKey> unused = KeySuccession.namedAfter(told, lost).stream()
                .filter(key -> told.contains(new KeyEvent.Retired(key)))
                .filter(key -> KeySuccession.namedAfter(told, key).isEmpty());
        return Stream.concat(Stream.of(lost), unused)
                .distinct()
                .<KeyEvent>map(key -> new KeyEvent.Compromised(key, since))
                .toList();
    }

    /**
     * Finds the event that added the current key, if it was added in response to this compromise. A compromise recorded
     * after that event does not count.
     */
    static Optional<KeyEvent.Added> recorded(KeyFiles line, List<KeyEvent> told, Instant since) {
        Optional<VerifierKey> present = KeySuccession.due(line, told);
        for (int i = 0; i < told.size(); i++) {
            if (told.get(i) instanceof KeyEvent.Added added
                    && present.equals(Optional.of(added.key()))
                    && added.after().algorithm() == line.line()) {
                boolean stolen = told.subList(0, i).contains(new KeyEvent.Compromised(added.after(), since));
                return stolen ? Optional.of(added) : Optional.empty();
            }
        }
        return Optional.empty();
    }

    /**
     * Repeating the rotation would mark the new key as compromised before its creation, voiding its receipts for good.
     */
    static LedgerException.Unavailable recordedAlready(Instant since) {
        return new LedgerException.Unavailable(
                "The key was not changed: the theft since " + since + " is already in the log, and the current key was"
                        + " created after it. Nothing is lost: start the node. If the current key may also be compromised,"
                        + " give the time of that compromise.",
                null);
    }
}
