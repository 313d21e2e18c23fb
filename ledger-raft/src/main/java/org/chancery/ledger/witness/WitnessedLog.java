package org.chancery.ledger.witness;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.chancery.ledger.Head;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.verify.SignedNote;
import org.chancery.ledger.verify.VerifierKey;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A witness's state for one log. Checking against the last checkpoint and replacing it is atomic; otherwise concurrent
 * requests could roll it back.
 */
final class WitnessedLog {

    private static final Logger LOG = LoggerFactory.getLogger(WitnessedLog.class);

    private final String origin;
    private volatile List<VerifierKey> keys;
    private final WitnessSigner signer;
    private final WitnessFiles files;
    private volatile Optional<WitnessFiles.Kept> newest;

    /** @param keys the keys trusted for this log, all named after its origin */
    WitnessedLog(String origin, List<VerifierKey> keys, WitnessSigner signer, WitnessFiles files) throws IOException {
        this.origin = origin;
        this.keys = List.copyOf(keys);
        this.signer = signer;
        this.files = files;
        this.newest = files.newest(signer.publicKey());
    }

    void signedWith(List<VerifierKey> present) {
        keys = List.copyOf(present);
    }

    String origin() {
        return origin;
    }

    /** The last checkpoint it cosigned. */
    Optional<SignedNote> newest() {
        return newest.map(WitnessFiles.Kept::note);
    }

    /** Returns the last cosigned head, or the empty head if there is none. */
    Head head() {
        return newest.map(WitnessFiles.Kept::head).orElse(CheckpointRules.NOTHING);
    }

    /** Returns a rejection reason unless a trusted log key signed the note. */
    Optional<Answer.Reason> objection(SignedNote note) {
        return CheckpointRules.signed(note, keys);
    }

    /** Lists the directories of checkpoint pairs with the same size and different roots. */
    List<Path> splitViews() {
        return folders(WitnessFiles.Contradiction.SPLIT_VIEW);
    }

    private List<Path> folders(WitnessFiles.Contradiction kind) {
        try {
            return files.kept(kind);
        } catch (IOException e) {
            throw new LedgerException.Unavailable("The stored fork evidence of " + origin + " cannot be read", e);
        }
    }

    /** Lists the directories of checkpoint pairs that the log could not prove consistent. */
    List<Path> inconsistencies() {
        return folders(WitnessFiles.Contradiction.INCONSISTENT);
    }

    synchronized void keepInconsistent(SignedNote note) {
        if (objection(note).isPresent() || newest.isEmpty()) {
            return;
        }
        try {
            files.keep(WitnessFiles.Contradiction.INCONSISTENT, newest.get().note(), logOnly(note));
        } catch (IOException e) {
            throw new LedgerException.Unavailable("The witness cannot write to its directory", e);
        }
    }

    /** @throws LedgerException.Unavailable if the checkpoint cannot be persisted; nothing was signed */
    synchronized Answer add(AddCheckpoint request) {
        Optional<Answer.Reason> unsigned = objection(request.note());
        if (unsigned.isPresent()) {
            return new Answer.Refused(unsigned.get());
        }
        try {
            keepIfSplit(request);
            Optional<Answer> objection = CheckpointRules.extended(request, head());
            return objection.isPresent() ? objection.get() : cosign(request);
        } catch (IOException e) {
            throw new LedgerException.Unavailable(
                    "The witness cannot write to its directory, so it did not sign; try again once it can", e);
        }
    }

    /** Stores evidence regardless of the request's old size: the log's signature on a second root is the proof. */
    private void keepIfSplit(AddCheckpoint request) throws IOException {
        if (newest.isPresent() && CheckpointRules.isSplit(request.head(), head())) {
            LOG.error(
                    "{} signed two different logs of {} entries: both checkpoints are kept as proof",
                    origin,
                    request.head().size());
            files.keep(WitnessFiles.Contradiction.SPLIT_VIEW, newest.get().note(), logOnly(request.note()));
        }
    }

    private Answer cosign(AddCheckpoint request) throws IOException {
        SignedNote note = logOnly(request.note());
        SignedNote.Signature line = signer.cosign(note);
        List<SignedNote.Signature> lines = new ArrayList<>(note.signatures());
        lines.add(line);
        SignedNote cosigned = new SignedNote(note.text(), lines);
        files.keep(cosigned);
        newest = Optional.of(new WitnessFiles.Kept(cosigned, request.head()));
        return new Answer.Cosigned(line);
    }

    /** Drops the signatures that this witness has not verified. */
    private SignedNote logOnly(SignedNote note) {
        return new SignedNote(
                note.text(),
                note.signatures().stream()
                        .filter(line -> keys.stream().anyMatch(key -> key.made(line)))
                        .toList());
    }
}
