package org.chancery.ledger.witness;

import java.util.List;
import java.util.Optional;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.verify.MerkleProofVerifier;
import org.chancery.ledger.verify.SignedNote;
import org.chancery.ledger.verify.VerifierKey;

/** Decides whether a checkpoint may be cosigned, by the rules of C2SP tlog-witness "add-checkpoint" in their order. */
final class CheckpointValidator {

    private CheckpointValidator() {}

    /** Returns a rejection reason unless a trusted log key signed the note. Untrusted signatures are ignored. */
    static Optional<AddCheckpointResponse.Reason> checkSignature(SignedNote note, List<VerifierKey> trusted) {
        boolean signed = false;
        for (VerifierKey key : trusted) {
            for (SignedNote.Signature line : note.signatures()) {
                if (key.matches(line)) {
                    if (!key.verify(note, line)) {
                        return Optional.of(AddCheckpointResponse.Reason.FORGED);
                    }
                    signed = true;
                }
            }
        }
        return signed ? Optional.empty() : Optional.of(AddCheckpointResponse.Reason.NOT_SIGNED);
    }

    /**
     * Checks that a signed checkpoint extends the last cosigned one.
     *
     * @param last {@link TreeHead#EMPTY} if this log was never cosigned
     * @return the error response, if any
     */
    static Optional<AddCheckpointResponse> checkConsistency(AddCheckpointRequest request, TreeHead last) {
        TreeHead head = request.head();
        if (request.oldSize() > head.size()) {
            return reject(AddCheckpointResponse.Reason.OLD_BEYOND_NEW);
        }
        if (request.oldSize() != last.size()) {
            return Optional.of(new AddCheckpointResponse.Conflict(last.size()));
        }
        if (head.size() == 0 && !head.root().equals(TreeHead.EMPTY.root())) {
            return reject(AddCheckpointResponse.Reason.FALSE_EMPTY_ROOT);
        }
        if (last.size() == 0) {
            // Every tree extends the empty one, a case that MerkleProofVerifier rejects.
            return request.proof().isEmpty() ? Optional.empty() : reject(AddCheckpointResponse.Reason.NOT_CONSISTENT);
        }
        if (isSplitView(head, last)) {
            return reject(AddCheckpointResponse.Reason.SPLIT_VIEW);
        }
        return MerkleProofVerifier.verifyConsistency(last, head, request.proof())
                ? Optional.empty()
                : reject(AddCheckpointResponse.Reason.NOT_CONSISTENT);
    }

    /** Returns whether the heads have the same size but different roots, which proves a fork. */
    static boolean isSplitView(TreeHead head, TreeHead last) {
        return head.size() == last.size() && !head.root().equals(last.root());
    }

    private static Optional<AddCheckpointResponse> reject(AddCheckpointResponse.Reason reason) {
        return Optional.of(new AddCheckpointResponse.Rejected(reason));
    }
}
