package org.chancery.ledger.witness;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.chancery.ledger.Head;
import org.chancery.ledger.JudgeSilence;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.WitnessStatus;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.SignedNote;
import org.chancery.ledger.verify.WitnessKey;

/** Tracks a log's position at one witness and requests cosignatures from there. */
final class Correspondent {

    /** Another node may have advanced the witness, which then replies with its current size. */
    private static final int TRIES = 3;

    private final WitnessLink link;
    private volatile Head head = CheckpointRules.NOTHING;
    private volatile Optional<Instant> at = Optional.empty();
    private volatile Optional<String> trouble = Optional.empty();

    Correspondent(WitnessLink link) {
        this.link = link;
    }

    WitnessLink link() {
        return link;
    }

    /** Requests a cosignature. On failure, records the reason and returns empty. */
    synchronized Optional<SignedNote.Signature> cosign(SignedNote checkpoint, Head wanted, LogView log) {
        try {
            long from = head.size();
            for (int i = 0; i < TRIES; i++) {
                if (from > wanted.size()) {
                    return ahead(from, log.size());
                }
                Answer answer = link.ask(AddCheckpoint.of(from, log.consistencyProof(from, wanted.size()), checkpoint));
                switch (answer) {
                    case Answer.Cosigned(SignedNote.Signature line) -> {
                        return accepted(line, checkpoint, wanted);
                    }
                    case Answer.Conflict(long size) -> {
                        if (size == from) {
                            return contradicted(size, wanted);
                        }
                        from = size;
                    }
                    case Answer.Refused(Answer.Reason reason) -> {
                        return failed("It rejected the request: " + reason.text());
                    }
                }
            }
            return failed("It advanced during the request; retrying with the next checkpoint");
        } catch (LedgerException | MalformedTextException e) {
            return failed(e.getMessage());
        } catch (RuntimeException e) {
            return failed("The request failed: " + e);
        }
    }

    private Optional<SignedNote.Signature> accepted(SignedNote.Signature line, SignedNote checkpoint, Head wanted) {
        WitnessKey.Finding finding = link.key().on(new SignedNote(checkpoint.text(), List.of(line)));
        if (finding instanceof WitnessKey.Finding.Cosigned(Instant when)) {
            head = wanted;
            at = Optional.of(when);
            trouble = Optional.empty();
            return Optional.of(line);
        }
        return failed("Its response does not verify with its configured key");
    }

    /** Handles a witness that is ahead: either the checkpoint is old or this log has lost entries. */
    private Optional<SignedNote.Signature> ahead(long cosigned, long held) {
        if (cosigned > held) {
            return failed("It has cosigned " + cosigned + " entries, more than the " + held
                    + " that this log has. If this log was restored from a backup, entries are lost");
        }
        trouble = Optional.empty();
        return Optional.empty();
    }

    /** Handles a conflict at the requested old size: the witness has another root or violates the protocol. */
    private Optional<SignedNote.Signature> contradicted(long size, Head wanted) {
        return failed(
                size == wanted.size()
                        ? "It has cosigned another root for " + size + " entries of this log: there are two histories"
                        : "It says that it has cosigned " + size + " entries, but rejects a request that starts there");
    }

    private Optional<SignedNote.Signature> failed(String why) {
        trouble = Optional.of(why);
        return Optional.empty();
    }

    /** @param silence its conformance checker's failure, if known */
    WitnessStatus status(String origin, Optional<JudgeSilence> silence) {
        int splitViews = link.local().map(witness -> witness.splitViews(origin)).orElse(0);
        return new WitnessStatus(link.key().name(), link.key().text(), head, at, splitViews, trouble, silence);
    }
}
