package org.chancery.ledger.witness;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.Members;
import org.chancery.ledger.verify.Canonical;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.WitnessKey;

/**
 * A client for another cluster node's witness, over the group's connections. It follows C2SP tlog-witness: the request
 * is a body or a path, and the response is the status, a line feed and the body.
 *
 * @param member the node that runs the witness
 */
record MemberWitness(Members members, String member, WitnessKey key) implements OtherWitness {

    private static final String TOPIC = "add-checkpoint";
    private static final String FILES = "witness-file";
    private static final String NOTHING = "404\n";
    private static final String HERE = "200\n";
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    /** Exposes the local witness to the other nodes. */
    static void serve(Members members, Witness witness) {
        PublishedFiles files = new PublishedFiles(witness);
        members.answer(TOPIC, body -> answer(witness, body).getBytes(StandardCharsets.UTF_8));
        members.answer(
                FILES,
                path -> files.read(new String(path, StandardCharsets.UTF_8))
                        .map(HERE::concat)
                        .orElse(NOTHING)
                        .getBytes(StandardCharsets.UTF_8));
    }

    private static String answer(Witness witness, byte[] body) {
        try {
            return switch (witness.add(AddCheckpoint.parse(body))) {
                case Answer.Cosigned cosigned -> "200\n" + cosigned.line().line();
                case Answer.Conflict conflict -> "409\n" + conflict.size();
                case Answer.Refused refused ->
                    refused.reason().status() + "\n" + refused.reason().text();
            };
        } catch (MalformedTextException e) {
            return Answer.Reason.MALFORMED.status() + "\n" + Answer.Reason.MALFORMED.text();
        }
    }

    @Override
    public Answer ask(AddCheckpoint request) {
        String answer = new String(members.ask(member, TOPIC, request.render(), PATIENCE), StandardCharsets.UTF_8);
        int end = answer.indexOf('\n');
        String status = answer.substring(0, Math.max(0, end));
        String body = answer.substring(end + 1);
        return switch (status) {
            case "200" -> new Answer.Cosigned(RemoteWitness.line(request, key, body));
            case "409" ->
                new Answer.Conflict(Canonical.number(body)
                        .orElseThrow(
                                () -> new LedgerException.Unavailable(member + " returned 409 without a size", null)));
            default ->
                throw new LedgerException.Unavailable(
                        "The witness of " + member + " did not cosign: " + status + " " + body, null);
        };
    }

    @Override
    public Optional<byte[]> read(String path, int maxBytes) throws IOException {
        byte[] answer = ask(path);
        String status = new String(answer, 0, Math.min(answer.length, HERE.length()), StandardCharsets.UTF_8);
        if (status.equals(NOTHING)) {
            return Optional.empty();
        }
        if (!status.equals(HERE) || answer.length > maxBytes + HERE.length()) {
            throw new Web.BadAnswer("the witness of " + member + " sent an invalid response");
        }
        return Optional.of(Arrays.copyOfRange(answer, HERE.length(), answer.length));
    }

    private byte[] ask(String path) throws IOException {
        try {
            return members.ask(member, FILES, path.getBytes(StandardCharsets.UTF_8), PATIENCE);
        } catch (LedgerException.Unavailable e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public boolean isMember() {
        return true;
    }

    @Override
    public Optional<Witness> local() {
        return Optional.empty();
    }
}
