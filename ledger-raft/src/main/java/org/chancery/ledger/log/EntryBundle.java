package org.chancery.ledger.log;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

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
     * @return the byte offset of each entry, followed by the length of the bundle
     * @throws MalformedBundleException if the bytes are not exactly {@link TiledMerkleTree#WIDTH} entries
     */
    static int[] offsets(byte[] bundle) throws MalformedBundleException {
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
        return starts;
    }

    /**
     * Returns the public parts at positions {@code [from, to)}.
     *
     * @param bytes a section of the bundle that contains them
     * @param start the byte offset of that section
     */
    static List<byte[]> decode(byte[] bytes, int start, int[] offsets, int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(i -> Arrays.copyOfRange(bytes, offsets[i] - start + 2, offsets[i + 1] - start))
                .toList();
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
