package org.chancery.ledger.witness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import org.chancery.ledger.Hash;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.verify.CheckpointText;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.SignedNote;

/**
 * Polls a remote log's latest checkpoint, builds the consistency proof from its tiles and submits both to the witness,
 * which applies the same rules as for a pushed checkpoint.
 */
public final class CheckpointPoller {

    private final TiledLogClient log;
    private final Witness witness;

    public CheckpointPoller(TiledLogClient log, Witness witness) {
        this.log = log;
        this.witness = witness;
    }

    /** The result of one poll. */
    public sealed interface Result {

        /** The log has not changed. */
        record Unchanged(String origin, long size) implements Result {}

        /** The log is now cosigned up to this size. */
        record Cosigned(String origin, long size) implements Result {}

        /** The log serves fewer entries than were cosigned: a stale copy or, if it persists, a rollback. */
        record RolledBack(String origin, long size, long cosigned) implements Result {}

        /** The log serves a checkpoint that cannot be cosigned. */
        record Rejected(AddCheckpointResponse.Reason reason) implements Result {}

        /** The log could not be read. */
        record Unreadable(String reason) implements Result {}

        /** The witness's directory is not writable. */
        record WriteFailed(String reason) implements Result {}
    }

    public Result poll() {
        try {
            SignedNote note = SignedNote.parse(log.checkpoint());
            CheckpointText served = CheckpointText.of(note);
            // Verify the signature before relying on the content.
            Optional<AddCheckpointResponse.Reason> unsigned = witness.checkSignature(served.origin(), note);
            if (unsigned.isPresent()) {
                return new Result.Rejected(unsigned.get());
            }
            Optional<TreeHead> cosigned = witness.cosignedHead(served.origin());
            TreeHead last = cosigned.orElse(TreeHead.EMPTY);
            if (cosigned.isPresent() && last.equals(served.head())) {
                return new Result.Unchanged(served.origin(), last.size());
            }
            if (served.head().size() < last.size()) {
                return new Result.RolledBack(served.origin(), served.head().size(), last.size());
            }
            return cosign(note, served, last);
        } catch (UncheckedIOException e) {
            return new Result.Unreadable(e.getCause().toString());
        } catch (IOException e) {
            return new Result.Unreadable(e.toString());
        } catch (MalformedTextException e) {
            return new Result.Unreadable("its checkpoint is malformed: " + e.getMessage());
        } catch (LedgerException.Unavailable e) {
            return new Result.WriteFailed(e.getMessage());
        }
    }

    private Result cosign(SignedNote note, CheckpointText served, TreeHead last) {
        List<Hash> proof = log.viewAt(served.head().size())
                .consistencyProof(last.size(), served.head().size());
        return switch (witness.addCheckpoint(new AddCheckpointRequest(last.size(), proof, note, served))) {
            case AddCheckpointResponse.Cosigned one ->
                new Result.Cosigned(served.origin(), served.head().size());
            case AddCheckpointResponse.Rejected(AddCheckpointResponse.Reason reason) -> {
                if (reason == AddCheckpointResponse.Reason.NOT_CONSISTENT) {
                    // The proof comes from the log's own tiles, so the log itself is inconsistent.
                    witness.saveInconsistent(served.origin(), note);
                }
                yield new Result.Rejected(reason);
            }
            case AddCheckpointResponse.Conflict(long size) -> new Result.Unchanged(served.origin(), size);
        };
    }
}
