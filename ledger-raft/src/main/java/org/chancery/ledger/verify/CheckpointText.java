package org.chancery.ledger.verify;

import java.util.List;
import java.util.OptionalLong;
import org.chancery.ledger.Hash;
import org.chancery.ledger.TreeHead;

/**
 * The text of any log's checkpoint, C2SP tlog-checkpoint "Note text". Root and size are not checked against each other:
 * size 0 with a root other than {@link MerkleHasher#empty} is well formed but false.
 *
 * @param origin the log's name
 * @param head size (below 10^18) and root
 * @param extensions additional non-empty lines
 */
public record CheckpointText(String origin, TreeHead head, List<String> extensions) {

    /** One-based line number of the first extension. */
    static final int FIRST_EXTENSION = 4;

    public CheckpointText {
        extensions = List.copyOf(extensions);
    }

    /** Parses a note's text, without verifying its signatures. */
    public static CheckpointText of(SignedNote note) throws MalformedTextException {
        List<String> lines = note.text().lines().toList();
        if (lines.size() < FIRST_EXTENSION - 1) {
            throw new MalformedTextException(lines.size() + 1, FormatError.BAD_CHECKPOINT);
        }
        int empty = lines.indexOf("");
        if (empty >= 0) {
            throw new MalformedTextException(empty + 1, FormatError.BAD_CHECKPOINT);
        }
        OptionalLong size = CanonicalParser.number(lines.get(1));
        if (size.isEmpty()) {
            throw new MalformedTextException(2, FormatError.BAD_SIZE);
        }
        Hash root = CanonicalParser.hash(lines.get(2))
                .orElseThrow(() -> new MalformedTextException(3, FormatError.BAD_HASH));
        return new CheckpointText(
                lines.getFirst(),
                new TreeHead(size.getAsLong(), root),
                lines.subList(FIRST_EXTENSION - 1, lines.size()));
    }
}
