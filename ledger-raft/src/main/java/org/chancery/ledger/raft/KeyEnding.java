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
 * What the log is to say when one key gives way to another.
 *
 * @param added names the new key, and the one that ends
 * @param theft since when that one was stolen, if it was
 */
record KeyEnding(KeyEvent.Added added, Optional<Instant> theft) {

    /**
     * The records, in their order: a theft first, so that nobody signs with the stolen key a moment longer.
     *
     * @param told what the log says of its keys so far
     */
    List<List<KeyEvent>> records(List<KeyEvent> told) {
        return theft.isPresent() ? List.of(ends(told), List.of(added)) : List.of(List.of(added), ends(told));
    }

    /**
     * With the old key end all others that were named to follow it, by changes that came to nothing: readers would trust
     * them, and nodes that have one would sign with it. They lay beside the old key, so its thief has them too.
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

    /** The record of a key that had ended before its theft was known, and of those that lay beside it and never signed. */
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
     * What named the line's present key, if that came because of this very theft. A theft that was recorded of an earlier
     * key afterwards says nothing of the present one.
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

    /** Done once more, it would call the new key stolen since before it was made, and void its receipts for ever. */
    static LedgerException.Unavailable recordedAlready(Instant since) {
        return new LedgerException.Unavailable(
                "The key was not changed: the theft since " + since + " is already in the log, and the current key was"
                        + " created after it. Nothing is lost: start the node. If the current key may also be compromised,"
                        + " give the time of that compromise.",
                null);
    }
}
