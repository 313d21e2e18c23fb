package org.chancery.ledger.witness;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import org.chancery.ledger.ClusterMessaging;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.verify.CanonicalParser;
import org.chancery.ledger.verify.WitnessKey;

/**
 * A client for another cluster node's witness, over the group's connections. It follows C2SP tlog-witness: the request
 * is a body or a path, and the response is the status, a line feed and the body.
 *
 * @param member the node that runs the witness
 */
record ClusterWitnessClient(ClusterMessaging messaging, String member, WitnessKey key) implements RemoteWitnessClient {

    private static final String TOPIC = "add-checkpoint";
    private static final String FILE_TOPIC = "witness-file";
    private static final String NOT_FOUND = "404\n";
    private static final String OK = "200\n";
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** Exposes the local witness to the other nodes. */
    static void serve(ClusterMessaging messaging, Witness witness) {
        WitnessResources files = new WitnessResources(witness);
        messaging.registerHandler(TOPIC, body -> handle(witness, body).getBytes(StandardCharsets.UTF_8));
        messaging.registerHandler(
                FILE_TOPIC,
                path -> files.read(new String(path, StandardCharsets.UTF_8))
                        .map(OK::concat)
                        .orElse(NOT_FOUND)
                        .getBytes(StandardCharsets.UTF_8));
    }

    private static String handle(Witness witness, byte[] body) {
        return switch (witness.addCheckpoint(body)) {
            case AddCheckpointResponse.Cosigned(var signature) -> OK + signature.line();
            case AddCheckpointResponse.Conflict(long size) -> "409\n" + size;
            case AddCheckpointResponse.Rejected(var reason) -> reason.status() + "\n" + reason.text();
        };
    }

    @Override
    public AddCheckpointResponse addCheckpoint(AddCheckpointRequest request) {
        String response =
                new String(messaging.request(member, TOPIC, request.render(), TIMEOUT), StandardCharsets.UTF_8);
        int end = response.indexOf('\n');
        String status = response.substring(0, Math.max(0, end));
        String body = response.substring(end + 1);
        return switch (status) {
            case "200" -> new AddCheckpointResponse.Cosigned(HttpWitnessClient.extractSignature(request, key, body));
            case "409" ->
                new AddCheckpointResponse.Conflict(CanonicalParser.number(body)
                        .orElseThrow(() -> new LedgerException.Unavailable(member + " returned 409 without a size")));
            default ->
                throw new LedgerException.Unavailable(
                        "The witness of " + member + " did not cosign: " + status + " " + body);
        };
    }

    @Override
    public Optional<byte[]> read(String path, int maxBytes) throws IOException {
        byte[] response = requestFile(path);
        String status = new String(response, 0, Math.min(response.length, OK.length()), StandardCharsets.UTF_8);
        if (status.equals(NOT_FOUND)) {
            return Optional.empty();
        }
        if (!status.equals(OK) || response.length > maxBytes + OK.length()) {
            throw new BoundedHttpClient.BadResponseException("the witness of " + member + " sent an invalid response");
        }
        return Optional.of(Arrays.copyOfRange(response, OK.length(), response.length));
    }

    private byte[] requestFile(String path) throws IOException {
        try {
            return messaging.request(member, FILE_TOPIC, path.getBytes(StandardCharsets.UTF_8), TIMEOUT);
        } catch (LedgerException.Unavailable e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public boolean isMember() {
        return true;
    }
}
