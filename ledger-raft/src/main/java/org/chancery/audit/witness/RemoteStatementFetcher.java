package org.chancery.audit.witness;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.chancery.audit.attestation.ConformanceStatementFactory;
import org.chancery.audit.attestation.ConformanceStatementNote;
import org.chancery.audit.attestation.ConformanceStatementVerifier;
import org.chancery.audit.attestation.ConformanceStatementVerifier.Outcome;
import org.chancery.audit.conformance.ConformanceStatement;
import org.chancery.ledger.verify.VerifierKey;
import org.chancery.ledger.witness.BoundedHttpClient;
import org.chancery.ledger.witness.RemoteWitnessClient;
import org.chancery.ledger.witness.WitnessResources;

/**
 * Fetches a remote witness's conformance statement for this log. It is accepted only if it is signed with the trusted
 * key, matches this log's history and comes with its signed findings.
 */
final class RemoteStatementFetcher {

    private final String origin;

    RemoteStatementFetcher(String origin) {
        this.origin = origin;
    }

    /** Limited to protect the node, which serves a quorum. Longer lists must be read at the witness. */
    private static final int MAX_FINDINGS_BYTES = 4 * 1024 * 1024;

    /**
     * Fetches the witness's latest statement; empty if it is the known one.
     *
     * @param keys its conformance keys; several during a rotation
     * @throws RemoteWitnessException if it has no acceptable statement
     */
    Optional<ConformanceStatement> fetchNewer(
            RemoteWitnessClient witness,
            List<VerifierKey> keys,
            Optional<ConformanceStatement> known,
            PublishedLog published)
            throws RemoteWitnessException {
        String path = WitnessResources.pathFor(origin, "/lawfulness");
        byte[] statement = get(witness, path, ConformanceStatementVerifier.MAX_BYTES)
                .orElseThrow(() -> new RemoteWitnessException("it has issued no statement for this log yet"));
        if (known.filter(previous -> previous.note().equals(new String(statement, StandardCharsets.UTF_8)))
                .isPresent()) {
            return Optional.empty();
        }
        ConformanceStatementNote note =
                requireAuthentic(keys, statement, Optional.empty()).note();
        if (!note.origin().equals(origin)) {
            throw new RemoteWitnessException("it returned a statement about another log, " + note.origin());
        }
        published.requirePrefix(note.head());
        if (known.filter(previous -> isOlder(note, previous)).isPresent()) {
            throw new RemoteWitnessException("it returned an older statement than before, of "
                    + note.head().size() + " entries");
        }
        byte[] list = get(witness, path + "/" + note.findings().hex(), MAX_FINDINGS_BYTES)
                .orElseThrow(() -> new RemoteWitnessException("it does not serve the list of its statement"));
        Outcome.Genuine verified = requireAuthentic(keys, statement, Optional.of(list));
        return Optional.of(ConformanceStatementFactory.create(verified));
    }

    /** Detects a replayed statement, which could hide later findings. */
    private static boolean isOlder(ConformanceStatementNote note, ConformanceStatement known) {
        long growth = note.head().size() - known.head().size();
        return growth < 0 || growth == 0 && note.at().isBefore(known.at());
    }

    /** Returns whether the witness serves any statement for this log; many only cosign. */
    boolean hasStatement(RemoteWitnessClient witness) throws RemoteWitnessException {
        return get(witness, WitnessResources.pathFor(origin, "/lawfulness"), ConformanceStatementVerifier.MAX_BYTES)
                .isPresent();
    }

    private static Outcome.Genuine requireAuthentic(List<VerifierKey> keys, byte[] statement, Optional<byte[]> list)
            throws RemoteWitnessException {
        return switch (new ConformanceStatementVerifier(keys).verify(statement, list)) {
            case Outcome.Genuine genuine -> genuine;
            case Outcome.UnknownSigner(String name) ->
                throw new RemoteWitnessException(
                        "its statement is signed by " + name + ", not by the key that is trusted for it");
            case Outcome.Altered altered -> throw new RemoteWitnessException("its statement's signature is invalid");
            case Outcome.OtherList other ->
                throw new RemoteWitnessException("its list is not the one that its statement was signed with");
            case Outcome.Malformed malformed -> throw new RemoteWitnessException("its response is not a statement");
        };
    }

    private static Optional<byte[]> get(RemoteWitnessClient witness, String path, int maxBytes)
            throws RemoteWitnessException {
        try {
            return witness.read(path, maxBytes);
        } catch (BoundedHttpClient.BadResponseException e) {
            throw new RemoteWitnessException("its statement cannot be fetched: " + e.getMessage());
        } catch (IOException e) {
            throw new RemoteWitnessException.UnreachableException("it is unreachable: " + e.getMessage());
        }
    }
}
