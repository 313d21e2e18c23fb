package org.chancery.ledger.log;

import java.nio.ByteBuffer;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;

/** Encodes public parts as a C2SP tlog-tiles entry bundle: each is prefixed with its big-endian u16 length. */
final class EntryBundle {

    private EntryBundle() {}

    static byte[] encode(byte[] publicPart) {
        return ByteBuffer.allocate(2 + publicPart.length)
                .putShort((short) publicPart.length)
                .put(publicPart)
                .array();
    }

    static byte[] join(List<byte[]> encoded) {
        ByteBuffer out = ByteBuffer.allocate(
                encoded.stream().mapToInt(entry -> entry.length).sum());
        encoded.forEach(out::put);
        return out.array();
    }

    /**
     * @return a view that copies entries on access, since most readers need only one of the 256
     * @throws MalformedBundleException if the bytes are not exactly {@link TiledMerkleTree#WIDTH} entries
     */
    static List<byte[]> decode(byte[] bundle) throws MalformedBundleException {
        ByteBuffer in = ByteBuffer.wrap(bundle);
        int[] starts = new int[TiledMerkleTree.WIDTH + 1];
        int entries = 0;
        while (in.hasRemaining()) {
            int length = in.remaining() < 2 ? -1 : Short.toUnsignedInt(in.getShort());
            if (length < 0 || length > in.remaining() || entries == TiledMerkleTree.WIDTH) {
                throw new MalformedBundleException(starts[entries]);
            }
            starts[++entries] = in.position(in.position() + length).position();
        }
        if (entries != TiledMerkleTree.WIDTH) {
            throw new MalformedBundleException(in.position());
        }
        return new AbstractList<>() {
            @Override
            public byte[] get(int index) {
                return Arrays.copyOfRange(bundle, starts[index] + 2, starts[index + 1]);
            }

            @Override
            public int size() {
                return TiledMerkleTree.WIDTH;
            }
        };
    }

    /** Reports the byte offset at which a bundle is malformed. */
    static final class MalformedBundleException extends Exception {
        final long offset;

        MalformedBundleException(long offset) {
            super("malformed at byte " + offset);
            this.offset = offset;
        }
    }
}
