package org.chancery.ledger.witness;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.chancery.ledger.Lawfulness;
import org.chancery.ledger.verify.LawfulnessNote;
import org.chancery.ledger.verify.StatementVerifier;
import org.chancery.ledger.verify.StatementVerifier.Outcome;
import org.chancery.ledger.verify.VerifierKey;

/**
 * Fetches a remote witness's conformance statement for this log. It is accepted only if it is signed with the trusted
 * key, matches this log's history and comes with its signed findings.
 */
final class RemoteStatements {

    private final String origin;

    RemoteStatements(String origin) {
        this.origin = origin;
    }

    /** Limited to protect the node, which serves a quorum. Longer lists must be read at the witness. */
    private static final int MAX_FINDINGS = 4 * 1024 * 1024;

    /**
     * Fetches the witness's latest statement; empty if it is the known one.
     *
     * @param keys its conformance keys; several during a rotation
     * @throws Trouble if it has no acceptable statement
     */
    Optional<Lawfulness> newer(OtherWitness witness, List<VerifierKey> keys, Optional<Lawfulness> known, ShownLog shown)
            throws Trouble {
        String path = PublishedFiles.about(origin, "/lawfulness");
        byte[] statement = get(witness, path, StatementVerifier.MAX_BYTES)
                .orElseThrow(() -> new Trouble("it has issued no statement for this log yet"));
        if (known.filter(said -> said.note().equals(new String(statement, StandardCharsets.UTF_8)))
                .isPresent()) {
            return Optional.empty();
        }
        LawfulnessNote note = genuine(keys, statement, Optional.empty()).note();
        if (!note.origin().equals(origin)) {
            throw new Trouble("it returned a statement about another log, " + note.origin());
        }
        shown.requireHistory(note.head());
        if (known.filter(said -> isOlder(note, said)).isPresent()) {
            throw new Trouble(
                    "it returned an older statement than before, of " + note.head().size() + " entries");
        }
        byte[] list = get(witness, path + "/" + note.findings().hex(), MAX_FINDINGS)
                .orElseThrow(() -> new Trouble("it does not serve the list of its statement"));
        Outcome.Genuine whole = genuine(keys, statement, Optional.of(list));
        return Optional.of(new Lawfulness(
                whole.signer().name(),
                whole.signer().text(),
                note.head(),
                note.at(),
                whole.findings().orElseThrow(),
                note.note().render()));
    }

    /** Detects a replayed statement, which could hide later findings. */
    private static boolean isOlder(LawfulnessNote note, Lawfulness known) {
        long more = note.head().size() - known.head().size();
        return more < 0 || more == 0 && note.at().isBefore(known.at());
    }

    /** Returns whether the witness serves any statement for this log; many only cosign. */
    boolean anyBy(OtherWitness witness) throws Trouble {
        return get(witness, PublishedFiles.about(origin, "/lawfulness"), StatementVerifier.MAX_BYTES)
                .isPresent();
    }

    private static Outcome.Genuine genuine(List<VerifierKey> keys, byte[] statement, Optional<byte[]> list)
            throws Trouble {
        return switch (new StatementVerifier(keys).verify(statement, list)) {
            case Outcome.Genuine genuine -> genuine;
            case Outcome.UnknownSigner(String name) ->
                throw new Trouble("its statement is signed by " + name + ", not by the key that is trusted for it");
            case Outcome.Altered altered -> throw new Trouble("its statement's signature is invalid");
            case Outcome.OtherList other ->
                throw new Trouble("its list is not the one that its statement was signed with");
            case Outcome.Malformed malformed -> throw new Trouble("its response is not a statement");
        };
    }

    private static Optional<byte[]> get(OtherWitness witness, String path, int maxBytes) throws Trouble {
        try {
            return witness.read(path, maxBytes);
        } catch (Web.BadAnswer e) {
            throw new Trouble("its statement cannot be fetched: " + e.getMessage());
        } catch (IOException e) {
            throw new Trouble.Unreachable("it is unreachable: " + e.getMessage());
        }
    }
}
