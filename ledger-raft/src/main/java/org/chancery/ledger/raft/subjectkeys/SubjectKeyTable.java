package org.chancery.ledger.raft.subjectkeys;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.chancery.ledger.Sha256;

/**
 * The subject keys and erasure tombstones as of one Raft entry.
 *
 * <p>Format: version (1), Raft term (8) and index (8), subject count (4), then for each the id (2-byte length, modified
 * UTF-8), key length (1: 32, or 0 if erased) and key; finally the SHA-256 of all that (32).
 */
public final class SubjectKeyTable {

    private static final int VERSION = 2;
    private static final int KEY_BYTES = 32;
    private static final int DIGEST_BYTES = 32;
    private static final byte[] ERASED = {};

    private final Map<String, byte[]> keys = new TreeMap<>();
    private TermIndex applied = TermIndex.valueOf(0, RaftLog.INVALID_LOG_INDEX);

    /** @throws IllegalArgumentException if the bytes are corrupt or of another version */
    public static SubjectKeyTable decode(byte[] bytes) {
        int end = bytes.length - DIGEST_BYTES;
        if (end < 0 || !ByteBuffer.wrap(bytes, end, DIGEST_BYTES).equals(digest(bytes, end))) {
            throw new IllegalArgumentException("its digest does not match, so it has been altered");
        }
        SubjectKeyTable table = new SubjectKeyTable();
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes, 0, end))) {
            if (in.readByte() != VERSION) {
                throw new IllegalArgumentException("it is not a subject key table of version " + VERSION);
            }
            table.applied = TermIndex.valueOf(in.readLong(), in.readLong());
            int count = in.readInt();
            for (int i = 0; i < count; i++) {
                table.keys.put(in.readUTF(), readKey(in));
            }
            if (in.available() > 0) {
                throw new IllegalArgumentException("it has data after its last key");
            }
            return table;
        } catch (IOException e) {
            throw new IllegalArgumentException("it is truncated", e);
        }
    }

    private static byte[] readKey(DataInputStream in) throws IOException {
        byte[] key = new byte[in.readUnsignedByte()];
        if (key.length != 0 && key.length != KEY_BYTES) {
            throw new IllegalArgumentException("it has a key of " + key.length + " bytes");
        }
        in.readFully(key);
        return key;
    }

    private static ByteBuffer digest(byte[] bytes, int length) {
        MessageDigest sha256 = Sha256.newDigest();
        sha256.update(bytes, 0, length);
        return ByteBuffer.wrap(sha256.digest());
    }

    /** The last Raft entry that an encoded table includes. */
    static TermIndex applied(byte[] encoded) {
        ByteBuffer header = ByteBuffer.wrap(encoded, 1, 2 * Long.BYTES);
        return TermIndex.valueOf(header.getLong(), header.getLong());
    }

    /** Encodes the table with its checksum. */
    public synchronized byte[] encode() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        MessageDigest digest = Sha256.newDigest();
        try (DataOutputStream out = new DataOutputStream(new DigestOutputStream(bytes, digest))) {
            out.writeByte(VERSION);
            out.writeLong(applied.getTerm());
            out.writeLong(applied.getIndex());
            out.writeInt(keys.size());
            for (Map.Entry<String, byte[]> entry : keys.entrySet()) {
                out.writeUTF(entry.getKey());
                out.writeByte(entry.getValue().length);
                out.write(entry.getValue());
            }
            out.write(digest.digest());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /** Applies a change, unless a table copied from a peer already includes it. */
    synchronized void apply(SubjectKeyChange change, TermIndex position) {
        if (position.getIndex() <= applied.getIndex()) {
            return;
        }
        switch (change) {
            case SubjectKeyChange.Create create -> create.keys().forEach(keys::putIfAbsent);
            case SubjectKeyChange.Erase erase ->
                Optional.ofNullable(keys.put(erase.subject(), ERASED)).ifPresent(key -> Arrays.fill(key, (byte) 0));
            case SubjectKeyChange.RollSegment roll -> {}
        }
        applied = position;
    }

    synchronized void applied(TermIndex position) {
        if (position.getIndex() > applied.getIndex()) {
            applied = position;
        }
    }

    public synchronized TermIndex applied() {
        return applied;
    }

    /** Returns a copy of a subject's key; empty if it is unknown or erased. */
    public synchronized Optional<byte[]> find(String subject) {
        return Optional.ofNullable(keys.get(subject))
                .filter(key -> key.length > 0)
                .map(byte[]::clone);
    }

    public synchronized boolean isErased(String subject) {
        byte[] key = keys.get(subject);
        return key != null && key.length == 0;
    }

    /** Returns a copy for a group that has committed nothing yet. */
    public synchronized SubjectKeyTable copyForNewGroup() {
        SubjectKeyTable copy = new SubjectKeyTable();
        copy.keys.putAll(keys);
        return copy;
    }

    /** Replaces the whole content with that of another table. */
    synchronized void replaceWith(SubjectKeyTable other) {
        keys.clear();
        keys.putAll(other.keys);
        applied = other.applied;
    }
}
