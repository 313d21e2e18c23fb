package org.chancery.ledger.witness;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.verify.Canonical;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.SignedNote;
import org.chancery.ledger.verify.WitnessKey;

/**
 * A C2SP tlog-witness HTTP client for an external witness.
 *
 * @param prefix its submission prefix
 */
record RemoteWitness(Web web, URI prefix, WitnessKey key) implements OtherWitness {

    private static final int MAX_ANSWER = 128 * 1024;
    private static final int OK = 200;
    private static final int CONFLICT = 409;

    @Override
    public Answer ask(AddCheckpoint request) {
        try {
            Web.Reply reply = web.post(URI.create(address("/add-checkpoint")), request.render(), MAX_ANSWER);
            String body = new String(reply.body(), StandardCharsets.UTF_8);
            return switch (reply.status()) {
                case OK -> new Answer.Cosigned(line(request, key, body));
                case CONFLICT ->
                    new Answer.Conflict(Canonical.number(body.strip())
                            .orElseThrow(() -> new IOException("it returned 409 without a size")));
                default -> throw new IOException("it returned " + reply.status() + ": " + firstLine(body));
            };
        } catch (IOException e) {
            throw new LedgerException.Unavailable(prefix + " did not cosign: " + e.getMessage(), e);
        }
    }

    private String address(String path) {
        return prefix.toString().replaceAll("/+$", "") + path;
    }

    @Override
    public Optional<byte[]> read(String path, int maxBytes) throws IOException {
        return web.find(address(path), maxBytes);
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
    static SignedNote.Signature line(AddCheckpoint request, WitnessKey key, String body) {
        try {
            return SignedNote.parse(request.note().text() + "\n" + body).signatures().stream()
                    .filter(line -> line.name().equals(key.name()) && line.keyId() == key.keyId())
                    .findFirst()
                    .orElseThrow(() -> new LedgerException.Unavailable(
                            key.name() + " did not cosign: its response has no signature by " + key.text(), null));
        } catch (MalformedTextException e) {
            throw new LedgerException.Unavailable(key.name() + " did not cosign: its response is not a signature line", e);
        }
    }

    private static String firstLine(String body) {
        String line = body.lines().findFirst().orElse("");
        return line.substring(0, Math.min(line.length(), 200));
    }

    @Override
    public Optional<Witness> local() {
        return Optional.empty();
    }
}
