package org.chancery.ledger.witness;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.verify.CanonicalParser;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.SignedNote;
import org.chancery.ledger.verify.WitnessKey;

/**
 * A C2SP tlog-witness HTTP client for an external witness.
 *
 * @param prefix its submission prefix
 */
public record HttpWitnessClient(BoundedHttpClient http, URI prefix, WitnessKey key) implements RemoteWitnessClient {

    private static final int MAX_RESPONSE_BYTES = 128 * 1024;
    private static final int OK = 200;
    private static final int CONFLICT = 409;

    @Override
    public AddCheckpointResponse addCheckpoint(AddCheckpointRequest request) {
        try {
            BoundedHttpClient.Response reply =
                    http.post(URI.create(url("/add-checkpoint")), request.render(), MAX_RESPONSE_BYTES);
            String body = new String(reply.body(), StandardCharsets.UTF_8);
            return switch (reply.status()) {
                case OK -> new AddCheckpointResponse.Cosigned(extractSignature(request, key, body));
                case CONFLICT ->
                    new AddCheckpointResponse.Conflict(CanonicalParser.number(body.strip())
                            .orElseThrow(() -> new IOException("it returned 409 without a size")));
                default -> throw new IOException("it returned " + reply.status() + ": " + firstLine(body));
            };
        } catch (IOException e) {
            throw new LedgerException.Unavailable(prefix + " did not cosign: " + e.getMessage(), e);
        }
    }

    private String url(String path) {
        return prefix.toString().replaceAll("/+$", "") + path;
    }

    @Override
    public Optional<byte[]> read(String path, int maxBytes) throws IOException {
        return http.find(url(path), maxBytes);
    }

    @Override
    public boolean isMember() {
        return false;
    }

    /**
     * Extracts the witness's signature from its response, ignoring those of other keys.
     *
     * @throws LedgerException.Unavailable if there is none
     */
    static SignedNote.Signature extractSignature(AddCheckpointRequest request, WitnessKey key, String body) {
        try {
            return SignedNote.parse(request.note().text() + "\n" + body).signatures().stream()
                    .filter(line -> line.name().equals(key.name()) && line.keyId() == key.keyId())
                    .findFirst()
                    .orElseThrow(() -> new LedgerException.Unavailable(
                            key.name() + " did not cosign: its response has no signature by " + key.text()));
        } catch (MalformedTextException e) {
            throw new LedgerException.Unavailable(
                    key.name() + " did not cosign: its response is not a signature line", e);
        }
    }

    private static String firstLine(String body) {
        String line = body.lines().findFirst().orElse("");
        return line.substring(0, Math.min(line.length(), 200));
    }
}
