package org.chancery.ledger.raft.subjectkeys;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.chancery.ledger.raft.transport.LeafTransfer;

/**
 * Copies the leader's subject key table to a lagging voter in chunks, since it may exceed the message size.
 *
 * <p>Request: Raft index of the wanted snapshot, or -1 for the latest (8 bytes), and an offset (8). Response: the
 * snapshot's Raft index (8), its total length (8), and its bytes from the offset, or from the start if it is a
 * different snapshot.
 */
public final class SubjectKeyTransfer {

    public static final int REQUEST_BYTES = 2 * Long.BYTES;
    private static final int CHUNK_BYTES = 4 << 20;
    private static final long LATEST = -1;
    private static final byte[] NONE = {};

    private final SubjectKeyTable table;
    private byte[] snapshot = NONE;
    private long snapshotIndex = LATEST;

    /** Creates the serving side. */
    SubjectKeyTransfer(SubjectKeyTable table) {
        this.table = table;
    }

    synchronized ByteString handle(ByteBuffer request) {
        long index = request.getLong();
        long offset = request.getLong();
        if (index == LATEST || index != snapshotIndex) {
            wipe();
            snapshot = table.encode();
            snapshotIndex = SubjectKeyCodec.applied(snapshot).getIndex();
            offset = 0;
        }
        int from = (int) Math.min(offset, snapshot.length);
        int length = Math.min(CHUNK_BYTES, snapshot.length - from);
        ByteString response = ByteString.copyFrom(ByteBuffer.allocate(2 * Long.BYTES + length)
                .putLong(snapshotIndex)
                .putLong(snapshot.length)
                .put(snapshot, from, length)
                .flip());
        if (from + length == snapshot.length) {
            wipe(); // the copy is as large as the file
        }
        return response;
    }

    /** Zeroes the cached snapshot, so that an erased key does not survive in it. Transfers in progress restart. */
    synchronized void wipe() {
        Arrays.fill(snapshot, (byte) 0);
        snapshot = NONE;
        snapshotIndex = LATEST;
    }

    /** Fetches the whole table from the leader. */
    public static SubjectKeyTable fetch(LeafTransfer.Source source, ByteString leader) throws IOException {
        ByteArrayOutputStream received = new ByteArrayOutputStream();
        long index = LATEST;
        while (true) {
            ByteBuffer request =
                    ByteBuffer.allocate(REQUEST_BYTES).putLong(index).putLong(received.size());
            ByteBuffer response =
                    source.request(leader, ByteString.copyFrom(request.flip())).asReadOnlyByteBuffer();
            long responseIndex = response.getLong();
            if (responseIndex != index) {
                received.reset();
                index = responseIndex;
            }
            long length = response.getLong();
            byte[] chunk = new byte[response.remaining()];
            response.get(chunk);
            received.write(chunk);
            if (received.size() >= length) {
                return decodeTable(received.toByteArray());
            }
            if (chunk.length == 0) {
                throw new IOException("the leader says its table has " + length + " bytes and sent " + received.size());
            }
        }
    }

    private static SubjectKeyTable decodeTable(byte[] table) throws IOException {
        try {
            return SubjectKeyTable.decode(table);
        } catch (IllegalArgumentException e) {
            throw new IOException("the leader's subject key table is invalid: " + e.getMessage(), e);
        }
    }
}
