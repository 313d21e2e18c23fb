package org.chancery.ledger.witness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.chancery.ledger.Hash;
import org.chancery.ledger.Head;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.verify.CheckpointText;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.ProofVerifier;
import org.chancery.ledger.verify.SignedNote;

/**
 * Compares a peer witness's cosigned checkpoint with this witness's. Neither alone can detect a log that serves each a
 * different history, but the log has signed both. The peer is not trusted: only the log's signature counts.
 */
final class PeerComparison {

    private static final int MAX_CHECKPOINT = 128 * 1024;

    private final Witness witness;
    private final Web web;
    private final URI peer;

    /** @param peer submission prefix of the other witness, C2SP tlog-witness */
    PeerComparison(Witness witness, Web web, URI peer) {
        this.witness = witness;
        this.web = web;
        this.peer = peer;
    }

    /** The result of a comparison. */
    sealed interface Found {

        URI peer();

        /** Returns whether a comparison took place; otherwise agreement is unknown. */
        default boolean isCompared() {
            return this instanceof Same || this instanceof Contradiction;
        }

        /** The histories match up to the smaller size. */
        record Same(URI peer, long size) implements Found {}

        /** One of the witnesses has cosigned nothing yet. */
        record Nothing(URI peer) implements Found {}

        /** The log has signed two histories; both checkpoints are stored as evidence. */
        record Contradiction(URI peer, long theirs, long ours) implements Found {}

        /** The peer serves no checkpoint signed by the log. This proves nothing against the log. */
        record Worthless(URI peer, String why) implements Found {}

        /** The comparison failed temporarily. */
        record Unreadable(URI peer, String why) implements Found {}
    }

    /**
     * @param origin the log's name
     * @param log the log as served to this witness
     */
    Found compare(String origin, RemoteLog log) {
        try {
            Optional<SignedNote> shown = shown(origin);
            Optional<SignedNote> own = witness.newest(origin);
            if (shown.isEmpty() || own.isEmpty()) {
                return new Found.Nothing(peer);
            }
            Optional<Answer.Reason> objection = witness.objection(origin, shown.get());
            if (objection.isPresent()) {
                return new Found.Worthless(peer, objection.get().text());
            }
            CheckpointText text = CheckpointText.of(shown.get());
            return text.origin().equals(origin)
                    ? compare(text, shown.get(), CheckpointText.of(own.get()).head(), log)
                    : new Found.Worthless(peer, "it is about another log");
        } catch (MalformedTextException e) {
            return new Found.Worthless(peer, e.getMessage());
        } catch (IOException e) {
            return new Found.Unreadable(peer, e.toString());
        } catch (UncheckedIOException e) {
            return new Found.Unreadable(peer, e.getCause().toString());
        } catch (LedgerException e) {
            return new Found.Unreadable(peer, String.valueOf(e.getMessage()));
        }
    }

    private Optional<SignedNote> shown(String origin) throws IOException, MalformedTextException {
        String address = peer.toString().replaceAll("/+$", "") + "/" + Witness.originHash(origin) + "/checkpoint";
        Optional<byte[]> body = web.find(address, MAX_CHECKPOINT);
        return body.isEmpty()
                ? Optional.empty()
                : Optional.of(SignedNote.parse(new String(body.get(), StandardCharsets.UTF_8)));
    }

    private Found compare(CheckpointText shown, SignedNote note, Head own, RemoteLog log) {
        Head theirs = shown.head();
        if (theirs.size() == 0 || own.size() == 0) {
            return new Found.Nothing(peer);
        }
        if (CheckpointRules.isSplit(theirs, own)) {
            witness.add(new AddCheckpoint(own.size(), List.of(), note, shown)); // stores both as evidence
            return new Found.Contradiction(peer, theirs.size(), own.size());
        }
        if (!theirs.equals(own) && !joined(theirs, own, log)) {
            witness.keepInconsistent(shown.origin(), note);
            return new Found.Contradiction(peer, theirs.size(), own.size());
        }
        return new Found.Same(peer, Math.min(theirs.size(), own.size()));
    }

    private static boolean joined(Head theirs, Head own, RemoteLog log) {
        Head smaller = theirs.size() < own.size() ? theirs : own;
        Head larger = theirs.size() < own.size() ? own : theirs;
        List<Hash> proof = log.at(larger.size()).consistencyProof(smaller.size(), larger.size());
        return ProofVerifier.consistent(smaller, larger, proof);
    }
}
