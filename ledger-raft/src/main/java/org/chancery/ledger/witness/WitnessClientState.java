package org.chancery.ledger.witness;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.chancery.ledger.CheckerFailure;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.WitnessStatus;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.SignedNote;
import org.chancery.ledger.verify.WitnessKey;

/** Tracks a log's position at one witness and requests cosignatures from there. */
final class WitnessClientState {

    /** Another node may have advanced the witness, which then replies with its current size. */
    private static final int MAX_ATTEMPTS = 3;

    private final WitnessClient client;
    private volatile TreeHead head = TreeHead.EMPTY;
    private volatile Optional<Instant> cosignedAt = Optional.empty();
    private volatile Optional<String> failure = Optional.empty();

    WitnessClientState(WitnessClient client) {
        this.client = client;
    }

    WitnessClient client() {
        return client;
    }

    /** Requests a cosignature. On failure, records the reason and returns empty. */
    synchronized Optional<SignedNote.Signature> cosign(SignedNote checkpoint, TreeHead target, LogView log) {
        try {
            long from = head.size();
            for (int i = 0; i < MAX_ATTEMPTS; i++) {
                if (from > target.size()) {
                    return onWitnessAhead(from, log.size());
                }
                AddCheckpointResponse response = client.addCheckpoint(
                        AddCheckpointRequest.of(from, log.consistencyProof(from, target.size()), checkpoint));
                switch (response) {
                    case AddCheckpointResponse.Cosigned(SignedNote.Signature line) -> {
                        return accept(line, checkpoint, target);
                    }
                    case AddCheckpointResponse.Conflict(long size) -> {
                        if (size == from) {
                            return onConflict(size, target);
                        }
                        from = size;
                    }
                    case AddCheckpointResponse.Rejected(AddCheckpointResponse.Reason reason) -> {
                        return fail("It rejected the request: " + reason.text());
                    }
                }
            }
            return fail("It advanced during the request; retrying with the next checkpoint");
        } catch (LedgerException | MalformedTextException e) {
            return fail(e.getMessage());
        } catch (RuntimeException e) {
            return fail("The request failed: " + e);
        }
    }

    private Optional<SignedNote.Signature> accept(SignedNote.Signature line, SignedNote checkpoint, TreeHead target) {
        WitnessKey.CosignatureStatus status = client.key().verify(new SignedNote(checkpoint.text(), List.of(line)));
        if (status instanceof WitnessKey.CosignatureStatus.Cosigned(Instant when)) {
            head = target;
            cosignedAt = Optional.of(when);
            failure = Optional.empty();
            return Optional.of(line);
        }
        return fail("Its response does not verify with its configured key");
    }

    /** Handles a witness that is ahead: either the checkpoint is old or this log has lost entries. */
    private Optional<SignedNote.Signature> onWitnessAhead(long cosigned, long logSize) {
        if (cosigned > logSize) {
            return fail("It has cosigned " + cosigned + " entries, more than the " + logSize
                    + " that this log has. If this log was restored from a backup, entries are lost");
        }
        failure = Optional.empty();
        return Optional.empty();
    }

    /** Handles a conflict at the requested old size: the witness has another root or violates the protocol. */
    private Optional<SignedNote.Signature> onConflict(long size, TreeHead target) {
        return fail(
                size == target.size()
                        ? "It has cosigned another root for " + size + " entries of this log: there are two histories"
                        : "It says that it has cosigned " + size + " entries, but rejects a request that starts there");
    }

    private Optional<SignedNote.Signature> fail(String message) {
        failure = Optional.of(message);
        return Optional.empty();
    }

    /** @param checkerFailure its checker's failure, if known */
    WitnessStatus status(String origin, Optional<CheckerFailure> checkerFailure) {
        int splitViews =
                client.local().map(witness -> witness.splitViews(origin)).orElse(0);
        return new WitnessStatus(
                client.key().name(), client.key().text(), head, cosignedAt, splitViews, failure, checkerFailure);
    }
}
