package org.chancery.ledger.raft.subjectkeys;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UTFDataFormatException;
import java.nio.ByteBuffer;
import java.security.DigestInputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.function.CheckedBiConsumer;
import org.chancery.ledger.Sha256;

/**
 * Reads and writes an encoded {@link SubjectKeyTable}, one block at a time.
 *
 * <p>Format: version (1 byte), Raft term (8) and index (8), blocks that each follow their length (4), a zero length, and
 * the SHA-256 of all that (32). A block lists subjects: id (2-byte length, modified UTF-8), key length (1: 32, or 0 if
 * erased) and key. Ids ascend through the whole table.
 */
final class SubjectKeyCodec {

    private static final int VERSION = 3;
    private static final int HEADER_BYTES = 1 + 2 * Long.BYTES;
    private static final int KEY_BYTES = 32;
    private static final int MAX_BLOCK_SUBJECTS = 128;
    private static final int MAX_BLOCK_BYTES = MAX_BLOCK_SUBJECTS * (2 + 65_535 + 1 + KEY_BYTES);

    private SubjectKeyCodec() {}

    /**
     * Passes on each block with its offset. The digest is checked last, so discard them if this method throws.
     *
     * @return the last Raft entry that the table includes
     * @throws IllegalArgumentException if the table is corrupt or of another version
     */
    static TermIndex read(InputStream source, CheckedBiConsumer<byte[], Long, IOException> blocks) throws IOException {
        MessageDigest digest = Sha256.newDigest();
        DataInputStream in = new DataInputStream(new DigestInputStream(source, digest));
        try {
            if (in.readByte() != VERSION) {
                throw new IllegalArgumentException("it is not a subject key table of version " + VERSION);
            }
            TermIndex applied = TermIndex.valueOf(in.readLong(), in.readLong());
            long offset = HEADER_BYTES;
            for (int length = in.readInt(); length > 0 && length <= MAX_BLOCK_BYTES; length = in.readInt()) {
                blocks.accept(in.readNBytes(length), offset + Integer.BYTES);
                offset += Integer.BYTES + length;
            }
            if (!Arrays.equals(digest.digest(), source.readNBytes(digest.getDigestLength() + 1))) {
                throw new IllegalArgumentException("its digest does not match, so it has been altered");
            }
            return applied;
        } catch (EOFException | UTFDataFormatException e) {
            throw new IllegalArgumentException("it is truncated or has been altered", e);
        }
    }

    /** Returns the last Raft entry that an encoded table includes. */
    static TermIndex applied(byte[] encoded) {
        ByteBuffer header = ByteBuffer.wrap(encoded, 1, 2 * Long.BYTES);
        return TermIndex.valueOf(header.getLong(), header.getLong());
    }

    static String firstSubject(byte[] block) throws IOException {
        return new DataInputStream(new ByteArrayInputStream(block)).readUTF();
    }

    static SortedMap<String, byte[]> decodeBlock(byte[] block) throws IOException {
        SortedMap<String, byte[]> keys = new TreeMap<>();
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(block));
        while (in.available() > 0) {
            String subject = readSubject(in);
            byte[] key = new byte[in.readUnsignedByte()];
            if (key.length != 0 && key.length != KEY_BYTES) {
                throw new IllegalArgumentException("it has a key of " + key.length + " bytes");
            }
            in.readFully(key);
            keys.put(subject, key);
        }
        return keys;
    }

    /** @throws IllegalArgumentException if the subject might not fit its length field when written */
    static String readSubject(DataInputStream in) throws IOException {
        String subject = in.readUTF();
        if (subject.length() > Character.MAX_VALUE / 3) {
            throw new IllegalArgumentException("it has an invalid subject of " + subject.length() + " characters");
        }
        return subject;
    }

    /** Returns a subject's characters, two bytes each. A charset would replace a lone surrogate. */
    static byte[] toBytes(String subject) {
        ByteBuffer bytes = ByteBuffer.allocate(Character.BYTES * subject.length());
        bytes.asCharBuffer().put(subject);
        return bytes.array();
    }

    /** Finds a key or tombstone in a valid block, without decoding the other subjects. */
    static Optional<byte[]> findKey(byte[] block, String subject) throws IOException {
        ByteArrayOutputStream encoded = new ByteArrayOutputStream();
        new DataOutputStream(encoded).writeUTF(subject);
        byte[] wanted = encoded.toByteArray();
        ByteBuffer entries = ByteBuffer.wrap(block);
        for (int start = 0; start < block.length; ) {
            int subjectEnd = start + Short.BYTES + Short.toUnsignedInt(entries.getShort(start));
            int end = subjectEnd + 1 + Byte.toUnsignedInt(block[subjectEnd]);
            if (Arrays.equals(block, start, subjectEnd, wanted, 0, wanted.length)) {
                return Optional.of(Arrays.copyOfRange(block, subjectEnd + 1, end));
            }
            start = end;
        }
        return Optional.empty();
    }

    /** Writes one table. The caller supplies subjects in ascending order. */
    static final class Encoder {

        private final MessageDigest digest = Sha256.newDigest();
        private final DataOutputStream out;

        Encoder(OutputStream target, TermIndex applied) throws IOException {
            out = new DataOutputStream(new DigestOutputStream(target, digest));
            out.writeByte(VERSION);
            out.writeLong(applied.getTerm());
            out.writeLong(applied.getIndex());
        }

        /** Splits the keys evenly, so that a block that overflows leaves no tiny one behind. */
        void writeKeys(SortedMap<String, byte[]> keys) throws IOException {
            int blocks = Math.ceilDiv(keys.size(), MAX_BLOCK_SUBJECTS);
            Iterator<Map.Entry<String, byte[]>> entries = keys.entrySet().iterator();
            while (entries.hasNext()) {
                ByteArrayOutputStream bytes = new ByteArrayOutputStream();
                DataOutputStream block = new DataOutputStream(bytes);
                for (int left = Math.ceilDiv(keys.size(), blocks); left > 0 && entries.hasNext(); left--) {
                    Map.Entry<String, byte[]> entry = entries.next();
                    block.writeUTF(entry.getKey());
                    block.writeByte(entry.getValue().length);
                    block.write(entry.getValue());
                }
                writeBlock(bytes.toByteArray());
            }
        }

        void writeBlock(byte[] block) throws IOException {
            out.writeInt(block.length);
            out.write(block);
        }

        void finish() throws IOException {
            out.writeInt(0);
            out.write(digest.digest());
        }
    }
}
