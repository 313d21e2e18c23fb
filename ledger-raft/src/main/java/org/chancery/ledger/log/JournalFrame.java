package org.chancery.ledger.log;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.chancery.ledger.Hash;
import org.chancery.ledger.LedgerException;

/**
 * A journal frame: {@code u32 length, u32 CRC32C of length and body, body}; big-endian. The first byte of the body is
 * the frame type.
 */
sealed interface JournalFrame {

    /** Bytes before the body. */
    int PREFIX = 8;

    /** The last applied Raft position when the frame was written. */
    LogStore.RaftPosition applied();

    byte[] body();

    /**
     * The first frame of a journal, describing the finalised tiles that precede it.
     *
     * @param base number of leaves in tiles, a multiple of 256
     * @param root root over those leaves
     * @param edges for each level from 1, the hashes that do not yet fill a tile
     */
    record Header(LogStore.RaftPosition applied, long base, Hash root, List<List<byte[]>> edges)
            implements JournalFrame {
        static final byte KIND = 0;

        private static final int VERSION = 3;
        private static final long MAGIC = 0x6368616e6365L;

        @Override
        public byte[] body() {
            int hashes = edges.stream().mapToInt(List::size).sum();
            ByteBuffer out = ByteBuffer.allocate(1 + 8 * 4 + Hash.LENGTH + 1 + 2 * edges.size() + Hash.LENGTH * hashes);
            out.put(KIND)
                    .putLong(MAGIC << 16 | VERSION)
                    .putLong(applied.term())
                    .putLong(applied.index())
                    .putLong(base);
            out.put(root.bytes()).put((byte) edges.size());
            for (List<byte[]> edge : edges) {
                out.putShort((short) edge.size());
                edge.forEach(out::put);
            }
            return out.array();
        }

        private static void requireSupportedVersion(long version) {
            if (version != VERSION) {
                throw new LedgerException.Unavailable(
                        "The ledger was written by another version of Chancery: its journal has format " + version
                                + ", this version reads " + VERSION
                                + ". Nothing is damaged and nothing was changed; use the version that wrote it.");
            }
        }

        private static Header parse(ByteBuffer in) {
            long magic = in.getLong();
            if (magic >>> 16 != MAGIC) {
                throw new MalformedFrameException("not a journal");
            }
            requireSupportedVersion(magic & 0xffff);
            LogStore.RaftPosition applied = new LogStore.RaftPosition(in.getLong(), in.getLong());
            long base = in.getLong();
            Hash root = new Hash(readBytes(in, Hash.LENGTH));
            List<List<byte[]>> edges = new ArrayList<>();
            for (int level = in.get(); level > 0; level--) {
                List<byte[]> edge = new ArrayList<>();
                for (int hash = in.getShort(); hash > 0; hash--) {
                    edge.add(readBytes(in, Hash.LENGTH));
                }
                edges.add(edge);
            }
            return new Header(applied, base, root, edges);
        }
    }

    /**
     * An appended leaf.
     *
     * @param applied the Raft entry that produced it, or the previous position if it was copied from a peer
     * @param term Raft term of the entry that produced it
     */
    record LeafAdded(
            LogStore.RaftPosition applied, long term, long index, UUID id, byte[] publicPart, byte[] privatePart)
            implements JournalFrame {
        static final byte KIND = 1;

        /** Bytes between the frame type and the length of the public part. */
        static final int FIXED_BYTES = 8 * 6;

        @Override
        public byte[] body() {
            return ByteBuffer.allocate(1 + FIXED_BYTES + 4 + publicPart.length + privatePart.length)
                    .put(KIND)
                    .putLong(applied.term())
                    .putLong(applied.index())
                    .putLong(term)
                    .putLong(index)
                    .putLong(id.getMostSignificantBits())
                    .putLong(id.getLeastSignificantBits())
                    .putInt(publicPart.length)
                    .put(publicPart)
                    .put(privatePart)
                    .array();
        }

        private static LeafAdded parse(ByteBuffer in) {
            LogStore.RaftPosition applied = new LogStore.RaftPosition(in.getLong(), in.getLong());
            long term = in.getLong();
            long index = in.getLong();
            UUID id = new UUID(in.getLong(), in.getLong());
            byte[] publicPart = readBytes(in, in.getInt());
            return new LeafAdded(applied, term, index, id, publicPart, readBytes(in, in.remaining()));
        }
    }

    /** A Raft entry that produced no leaf. */
    record NoLeaf(LogStore.RaftPosition applied) implements JournalFrame {
        static final byte KIND = 2;

        @Override
        public byte[] body() {
            return ByteBuffer.allocate(17)
                    .put(KIND)
                    .putLong(applied.term())
                    .putLong(applied.index())
                    .array();
        }
    }

    /** Encodes the frame, including its prefix. */
    default byte[] encode() {
        byte[] body = body();
        return ByteBuffer.allocate(PREFIX + body.length)
                .putInt(body.length)
                .putInt(checksum(body.length, body))
                .put(body)
                .array();
    }

    /**
     * Decodes a frame; empty if length or checksum do not match (torn, unwritten or altered).
     *
     * @throws MalformedFrameException if they match but the body is invalid
     */
    static Optional<JournalFrame> decode(int length, int checksum, byte[] body) {
        if (length < 1 || length != body.length || checksum(length, body) != checksum) {
            return Optional.empty();
        }
        ByteBuffer in = ByteBuffer.wrap(body);
        JournalFrame frame = parse(in);
        if (in.hasRemaining()) {
            throw new MalformedFrameException("a journal frame with " + in.remaining() + " bytes too many");
        }
        return Optional.of(frame);
    }

    private static JournalFrame parse(ByteBuffer in) {
        try {
            byte kind = in.get();
            return switch (kind) {
                case Header.KIND -> Header.parse(in);
                case LeafAdded.KIND -> LeafAdded.parse(in);
                case NoLeaf.KIND -> new NoLeaf(new LogStore.RaftPosition(in.getLong(), in.getLong()));
                default -> throw new MalformedFrameException("a journal frame of unknown kind " + kind);
            };
        } catch (BufferUnderflowException e) {
            throw new MalformedFrameException("a journal frame that ends too early");
        }
    }

    /** A frame has a valid checksum but invalid content. */
    final class MalformedFrameException extends RuntimeException {

        MalformedFrameException(String message) {
            super(message);
        }
    }

    private static int checksum(int length, byte[] body) {
        CRC32C crc = new CRC32C();
        crc.update(ByteBuffer.allocate(4).putInt(0, length));
        crc.update(body);
        return (int) crc.getValue();
    }

    private static byte[] readBytes(ByteBuffer in, int length) {
        if (length < 0 || length > in.remaining()) {
            throw new MalformedFrameException("a journal frame with a part of " + length + " bytes");
        }
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }
}
