package org.chancery.ledger.raft.subjectkeys;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.chancery.ledger.raft.transport.LeafTransfer;

/**
 * Compares this voter's subject keys with one peer's, a slice at a time. A lying leader can give two voters different keys
 * for one subject, and Raft does not notice that. Not thread-safe.
 *
 * <p>Request: padding that tells it from the other requests, and the first subject in UTF-16. Response: the applied Raft index (8
 * bytes) and the slice's digest.
 */
public final class SubjectKeyComparator {

    private static final int SLICE_SUBJECTS = 2_000;
    private static final ByteString PADDING = ByteString.copyFrom(new byte[SubjectKeyTransfer.REQUEST_BYTES + 1]);

    private final SubjectKeyTable table;
    private final LeafTransfer.Source source;
    private final ByteString peer;

    private String from = "";
    private boolean differs;

    /** The applied index at which the current pass over the table began, and at which the last complete one did. */
    private long passBegun;

    private long passCompleted = -1;

    public SubjectKeyComparator(SubjectKeyTable table, LeafTransfer.Source source, String peer) {
        this.table = table;
        this.source = source;
        this.peer = ByteString.copyFromUtf8(peer);
    }

    static boolean isRequest(ByteString request) {
        return request.size() >= PADDING.size();
    }

    static ByteString handle(ByteString request, SubjectKeyTable table) {
        return encode(table.slice(
                request.substring(PADDING.size())
                        .asReadOnlyByteBuffer()
                        .asCharBuffer()
                        .toString(),
                SLICE_SUBJECTS));
    }

    private static ByteString encode(SubjectKeyTable.Slice slice) {
        return ByteString.copyFrom(
                        ByteBuffer.allocate(Long.BYTES).putLong(slice.applied()).flip())
                .concat(ByteString.copyFrom(slice.digest().bytes()));
    }

    /**
     * Compares the next slice, if both voters have applied the same entries. A slice that differs is compared again.
     *
     * @return whether the latest comparison has found a difference
     */
    public boolean compareNext() throws IOException {
        if (table.applied().getIndex() == passCompleted) {
            return false;
        }
        SubjectKeyTable.Slice own = table.slice(from, SLICE_SUBJECTS);
        ByteString response = source.request(peer, PADDING.concat(ByteString.copyFrom(SubjectKeyCodec.toBytes(from))));
        if (response.startsWith(encode(own).substring(0, Long.BYTES))) {
            differs = !response.equals(encode(own));
            if (!differs) {
                passBegun = from.isEmpty() ? own.applied() : passBegun;
                from = own.next();
                passCompleted = from.isEmpty() ? passBegun : passCompleted;
            }
        }
        return differs;
    }
}
