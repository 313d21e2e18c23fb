package org.chancery.ledger.raft.consensus;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/**
 * Encodes the payload of a Raft log entry: one {@link EntryProposal}, or several concurrent ones that share its cost.
 *
 * <p>Batch format: version (1), then each proposal prefixed with its length (4, big-endian).
 */
final class ProposalBatch {

    /** Differs from the first byte of a single proposal. */
    private static final byte VERSION = 2;

    private ProposalBatch() {}

    static ByteString encode(List<EntryProposal> proposals) {
        if (proposals.size() == 1) {
            return proposals.getFirst().encode();
        }
        List<ByteString> encoded = proposals.stream().map(EntryProposal::encode).toList();
        ByteBuffer out = ByteBuffer.allocate(
                1 + encoded.stream().mapToInt(one -> Integer.BYTES + one.size()).sum());
        out.put(VERSION);
        for (ByteString one : encoded) {
            out.putInt(one.size());
            one.copyTo(out);
        }
        return UnsafeByteOperations.unsafeWrap(out.array());
    }

    /** @throws IllegalArgumentException if the bytes are malformed or of an unknown version */
    static List<EntryProposal> decode(ByteString message) {
        if (message.isEmpty() || message.byteAt(0) != VERSION) {
            return List.of(EntryProposal.decode(message));
        }
        List<EntryProposal> proposals = new ArrayList<>();
        ByteBuffer in = message.asReadOnlyByteBuffer().position(1);
        while (in.hasRemaining()) {
            int length = in.remaining() < Integer.BYTES ? -1 : in.getInt();
            if (length < 0 || length > in.remaining()) {
                throw new IllegalArgumentException("a proposal of " + length + " bytes does not fit");
            }
            proposals.add(EntryProposal.decode(message.substring(in.position(), in.position() + length)));
            in.position(in.position() + length);
        }
        if (proposals.isEmpty()) {
            throw new IllegalArgumentException("an entry without a proposal");
        }
        return proposals;
    }
}
