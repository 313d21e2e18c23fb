package org.chancery.ledger.witness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import org.chancery.ledger.Hash;
import org.chancery.ledger.Head;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.verify.CheckpointText;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.SignedNote;

/**
 * Polls a remote log's latest checkpoint, builds the consistency proof from its tiles and submits both to the witness,
 * which applies the same rules as for a pushed checkpoint.
 */
final class LogFollower {

    private final RemoteLog log;
    private final Witness witness;

    LogFollower(RemoteLog log, Witness witness) {
        this.log = log;
        this.witness = witness;
    }

    /** The result of one poll. */
    sealed interface Look {

        /** The log has not changed. */
        record NothingNew(String origin, long size) implements Look {}

        /** The log is now cosigned up to this size. */
        record Cosigned(String origin, long size) implements Look {}

        /** The log serves fewer entries than were cosigned: a stale copy or, if it persists, a rollback. */
        record WentBack(String origin, long size, long cosigned) implements Look {}

        /** The log serves a checkpoint that cannot be cosigned. */
        record Refused(Answer.Reason reason) implements Look {}

        /** The log could not be read. */
        record Unreadable(String why) implements Look {}

        /** The witness's directory is not writable. */
        record Unable(String why) implements Look {}
    }

    Look look() {
        try {
            SignedNote note = SignedNote.parse(log.checkpoint());
            CheckpointText shown = CheckpointText.of(note);
            // Verify the signature before relying on the content.
            Optional<Answer.Reason> unsigned = witness.objection(shown.origin(), note);
            if (unsigned.isPresent()) {
                return new Look.Refused(unsigned.get());
            }
            Optional<SignedNote> cosigned = witness.newest(shown.origin());
            Head last = cosigned.isPresent() ? CheckpointText.of(cosigned.get()).head() : CheckpointRules.NOTHING;
            if (cosigned.isPresent() && last.equals(shown.head())) {
                return new Look.NothingNew(shown.origin(), last.size());
            }
            if (shown.head().size() < last.size()) {
                return new Look.WentBack(shown.origin(), shown.head().size(), last.size());
            }
            return decide(note, shown, last);
        } catch (UncheckedIOException e) {
            return new Look.Unreadable(e.getCause().toString());
        } catch (IOException e) {
            return new Look.Unreadable(e.toString());
        } catch (MalformedTextException e) {
            return new Look.Unreadable("its checkpoint is malformed: " + e.getMessage());
        } catch (LedgerException.Unavailable e) {
            return new Look.Unable(e.getMessage());
        }
    }

    private Look decide(SignedNote note, CheckpointText shown, Head last) {
        List<Hash> proof = log.at(shown.head().size())
                .consistencyProof(last.size(), shown.head().size());
        return switch (witness.add(new AddCheckpoint(last.size(), proof, note, shown))) {
            case Answer.Cosigned one ->
                new Look.Cosigned(shown.origin(), shown.head().size());
            case Answer.Refused(Answer.Reason reason) -> {
                if (reason == Answer.Reason.NOT_CONSISTENT) {
                    // The proof comes from the log's own tiles, so the log itself is inconsistent.
                    witness.keepInconsistent(shown.origin(), note);
                }
                yield new Look.Refused(reason);
            }
            case Answer.Conflict(long size) -> new Look.NothingNew(shown.origin(), size);
        };
    }
}
