package org.chancery.ledger.witness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.chancery.ledger.Hash;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.verify.CheckpointText;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.MerkleProofVerifier;
import org.chancery.ledger.verify.SignedNote;

/**
 * Compares a peer witness's cosigned checkpoint with this witness's. Neither alone can detect a log that serves each a
 * different history, but the log has signed both. The peer is not trusted: only the log's signature counts.
 */
public final class SplitViewDetector {

    private static final int MAX_CHECKPOINT_BYTES = 128 * 1024;

    private final Witness witness;
    private final BoundedHttpClient http;
    private final URI peer;

    /** @param peer submission prefix of the other witness, C2SP tlog-witness */
    public SplitViewDetector(Witness witness, BoundedHttpClient http, URI peer) {
        this.witness = witness;
        this.http = http;
        this.peer = peer;
    }

    /** The result of a comparison. */
    public sealed interface Result {

        URI peer();

        /** Returns whether a comparison took place; otherwise agreement is unknown. */
        default boolean isCompared() {
            return this instanceof Consistent || this instanceof Fork;
        }

        /** The histories match up to the smaller size. */
        record Consistent(URI peer, long size) implements Result {}

        /** One of the witnesses has cosigned nothing yet. */
        record NoCheckpoint(URI peer) implements Result {}

        /** The log has signed two histories; both checkpoints are stored as evidence. */
        record Fork(URI peer, long theirs, long ours) implements Result {}

        /** The peer serves no checkpoint signed by the log. This proves nothing against the log. */
        record Invalid(URI peer, String reason) implements Result {}

        /** The comparison failed temporarily. */
        record Unreadable(URI peer, String reason) implements Result {}
    }

    /**
     * @param origin the log's name
     * @param log the log as served to this witness
     */
    public Result compare(String origin, TiledLogClient log) {
        try {
            Optional<SignedNote> remote = fetchCheckpoint(origin);
            Optional<TreeHead> own = witness.cosignedHead(origin);
            if (remote.isEmpty() || own.isEmpty()) {
                return new Result.NoCheckpoint(peer);
            }
            Optional<AddCheckpointResponse.Reason> rejection = witness.checkSignature(origin, remote.get());
            if (rejection.isPresent()) {
                return new Result.Invalid(peer, rejection.get().text());
            }
            CheckpointText text = CheckpointText.of(remote.get());
            return text.origin().equals(origin)
                    ? compare(text, remote.get(), own.get(), log)
                    : new Result.Invalid(peer, "it is about another log");
        } catch (MalformedTextException e) {
            return new Result.Invalid(peer, e.getMessage());
        } catch (IOException e) {
            return new Result.Unreadable(peer, e.toString());
        } catch (UncheckedIOException e) {
            return new Result.Unreadable(peer, e.getCause().toString());
        } catch (LedgerException e) {
            return new Result.Unreadable(peer, String.valueOf(e.getMessage()));
        }
    }

    private Optional<SignedNote> fetchCheckpoint(String origin) throws IOException, MalformedTextException {
        String url = peer.toString().replaceAll("/+$", "") + "/" + Witness.originHash(origin) + "/checkpoint";
        Optional<byte[]> body = http.find(url, MAX_CHECKPOINT_BYTES);
        return body.isEmpty()
                ? Optional.empty()
                : Optional.of(SignedNote.parse(new String(body.get(), StandardCharsets.UTF_8)));
    }

    private Result compare(CheckpointText remote, SignedNote note, TreeHead own, TiledLogClient log) {
        TreeHead theirs = remote.head();
        if (theirs.size() == 0 || own.size() == 0) {
            return new Result.NoCheckpoint(peer);
        }
        if (CheckpointValidator.isSplitView(theirs, own)) {
            witness.addCheckpoint(
                    new AddCheckpointRequest(own.size(), List.of(), note, remote)); // stores both as evidence
            return new Result.Fork(peer, theirs.size(), own.size());
        }
        if (!theirs.equals(own) && !isConsistent(theirs, own, log)) {
            witness.saveInconsistent(remote.origin(), note);
            return new Result.Fork(peer, theirs.size(), own.size());
        }
        return new Result.Consistent(peer, Math.min(theirs.size(), own.size()));
    }

    private static boolean isConsistent(TreeHead theirs, TreeHead own, TiledLogClient log) {
        TreeHead smaller = theirs.size() < own.size() ? theirs : own;
        TreeHead larger = theirs.size() < own.size() ? own : theirs;
        List<Hash> proof = log.viewAt(larger.size()).consistencyProof(smaller.size(), larger.size());
        return MerkleProofVerifier.verifyConsistency(smaller, larger, proof);
    }
}
