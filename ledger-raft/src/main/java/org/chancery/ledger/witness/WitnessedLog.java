package org.chancery.ledger.witness;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.verify.SignedNote;
import org.chancery.ledger.verify.VerifierKey;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A witness's state for one log. Checking against the last checkpoint and replacing it is atomic; otherwise concurrent
 * requests could roll it back.
 */
public final class WitnessedLog {

    private static final Logger LOG = LoggerFactory.getLogger(WitnessedLog.class);

    private final String origin;
    private volatile List<VerifierKey> keys;
    private final WitnessSigner signer;
    private final WitnessCheckpointStore store;
    private volatile Optional<WitnessCheckpointStore.StoredCheckpoint> latest;

    /** @param keys the keys trusted for this log, all named after its origin */
    WitnessedLog(String origin, List<VerifierKey> keys, WitnessSigner signer, WitnessCheckpointStore store)
            throws IOException {
        this.origin = origin;
        this.keys = List.copyOf(keys);
        this.signer = signer;
        this.store = store;
        this.latest = store.load(signer.publicKey());
    }

    void setKeys(List<VerifierKey> current) {
        keys = List.copyOf(current);
    }

    String origin() {
        return origin;
    }

    /** The last checkpoint it cosigned. */
    Optional<SignedNote> latest() {
        return latest.map(WitnessCheckpointStore.StoredCheckpoint::note);
    }

    /** Returns the last cosigned head, or the empty head if there is none. */
    TreeHead head() {
        return latest.map(WitnessCheckpointStore.StoredCheckpoint::head).orElse(TreeHead.EMPTY);
    }

    /** Returns a rejection reason unless a trusted log key signed the note. */
    Optional<AddCheckpointResponse.Reason> checkSignature(SignedNote note) {
        return CheckpointValidator.checkSignature(note, keys);
    }

    /** Lists the directories of checkpoint pairs with the same size and different roots. */
    public List<Path> splitViews() {
        return listEvidence(WitnessCheckpointStore.ForkType.SPLIT_VIEW);
    }

    private List<Path> listEvidence(WitnessCheckpointStore.ForkType kind) {
        try {
            return store.listEvidence(kind);
        } catch (IOException e) {
            throw new LedgerException.Unavailable("The stored fork evidence of " + origin + " cannot be read", e);
        }
    }

    /** Lists the directories of checkpoint pairs that the log could not prove consistent. */
    List<Path> inconsistencies() {
        return listEvidence(WitnessCheckpointStore.ForkType.INCONSISTENT);
    }

    synchronized void saveInconsistent(SignedNote note) {
        if (checkSignature(note).isPresent() || latest.isEmpty()) {
            return;
        }
        try {
            store.saveEvidence(
                    WitnessCheckpointStore.ForkType.INCONSISTENT, latest.get().note(), withLogSignaturesOnly(note));
        } catch (IOException e) {
            throw new LedgerException.Unavailable("The witness cannot write to its directory", e);
        }
    }

    /** @throws LedgerException.Unavailable if the checkpoint cannot be persisted; nothing was signed */
    synchronized AddCheckpointResponse add(AddCheckpointRequest request) {
        Optional<AddCheckpointResponse.Reason> unsigned = checkSignature(request.note());
        if (unsigned.isPresent()) {
            return new AddCheckpointResponse.Rejected(unsigned.get());
        }
        try {
            saveIfSplitView(request);
            Optional<AddCheckpointResponse> rejection = CheckpointValidator.checkConsistency(request, head());
            return rejection.isPresent() ? rejection.get() : cosign(request);
        } catch (IOException e) {
            throw new LedgerException.Unavailable(
                    "The witness cannot write to its directory, so it did not sign; try again once it can", e);
        }
    }

    /** Stores evidence regardless of the request's old size: the log's signature on a second root is the proof. */
    private void saveIfSplitView(AddCheckpointRequest request) throws IOException {
        if (latest.isPresent() && CheckpointValidator.isSplitView(request.head(), head())) {
            LOG.error(
                    "{} signed two different logs of {} entries: both checkpoints are kept as proof",
                    origin,
                    request.head().size());
            store.saveEvidence(
                    WitnessCheckpointStore.ForkType.SPLIT_VIEW,
                    latest.get().note(),
                    withLogSignaturesOnly(request.note()));
        }
    }

    private AddCheckpointResponse cosign(AddCheckpointRequest request) throws IOException {
        SignedNote note = withLogSignaturesOnly(request.note());
        SignedNote.Signature line = signer.cosign(note);
        List<SignedNote.Signature> lines = new ArrayList<>(note.signatures());
        lines.add(line);
        SignedNote cosigned = new SignedNote(note.text(), lines);
        store.save(cosigned);
        latest = Optional.of(new WitnessCheckpointStore.StoredCheckpoint(cosigned, request.head()));
        return new AddCheckpointResponse.Cosigned(line);
    }

    /** Drops the signatures that this witness has not verified. */
    private SignedNote withLogSignaturesOnly(SignedNote note) {
        return new SignedNote(
                note.text(),
                note.signatures().stream()
                        .filter(line -> keys.stream().anyMatch(key -> key.matches(line)))
                        .toList());
    }
}
