package org.chancery.ledger.witness;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.chancery.ledger.Hash;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.verify.CanonicalParser;
import org.chancery.ledger.verify.CheckpointText;
import org.chancery.ledger.verify.FormatError;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.SignedNote;

/**
 * A request for a cosignature, C2SP tlog-witness "add-checkpoint".
 *
 * @param oldSize the size that the client believes the witness cosigned last
 * @param proof consistency proof from that size to the checkpoint, RFC 6962 §2.1.2
 * @param note the checkpoint with its signatures
 * @param checkpoint the note's parsed text
 */
record AddCheckpointRequest(long oldSize, List<Hash> proof, SignedNote note, CheckpointText checkpoint) {

    /** Longest request in bytes: 63 hashes and a checkpoint with many long signatures. */
    static final int MAX_BYTES = 256 * 1024;

    private static final String OLD = "old ";
    private static final int MAX_PROOF = 63;

    AddCheckpointRequest {
        proof = List.copyOf(proof);
    }

    static AddCheckpointRequest of(long oldSize, List<Hash> proof, SignedNote note) throws MalformedTextException {
        return new AddCheckpointRequest(oldSize, proof, note, CheckpointText.of(note));
    }

    static AddCheckpointRequest parse(byte[] body) throws MalformedTextException {
        String text = CanonicalParser.text(body, MAX_BYTES);
        int end = text.indexOf("\n\n");
        if (end < 0) {
            throw new MalformedTextException(1, FormatError.NO_EMPTY_LINE);
        }
        // not lines(), which also splits at a lone carriage return
        List<String> lines = List.of(text.substring(0, end).split("\n", -1));
        OptionalLong oldSize = !lines.getFirst().startsWith(OLD)
                ? OptionalLong.empty()
                : CanonicalParser.number(lines.getFirst().substring(OLD.length()));
        if (oldSize.isEmpty()) {
            throw new MalformedTextException(1, FormatError.BAD_SIZE);
        }
        if (lines.size() - 1 > MAX_PROOF) {
            throw new MalformedTextException(MAX_PROOF + 2, FormatError.BAD_HASH);
        }
        List<Hash> proof = new ArrayList<>();
        for (int i = 1; i < lines.size(); i++) {
            int line = i + 1;
            proof.add(CanonicalParser.hash(lines.get(i))
                    .orElseThrow(() -> new MalformedTextException(line, FormatError.BAD_HASH)));
        }
        return of(oldSize.getAsLong(), proof, SignedNote.parse(text.substring(end + 2)));
    }

    TreeHead head() {
        return checkpoint.head();
    }

    /** The request's body, as {@link #parse} reads it. */
    byte[] render() {
        StringBuilder body = new StringBuilder(OLD).append(oldSize).append('\n');
        proof.forEach(hash -> body.append(hash.base64()).append('\n'));
        return body.append('\n').append(note.render()).toString().getBytes(StandardCharsets.UTF_8);
    }
}
