package org.chancery.engine.recovery;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdException;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import org.chancery.engine.rowimage.GatedSchema;
import org.chancery.ledger.GroupCipher;
import org.chancery.ledger.LedgerException;
import org.h2.mvstore.Cursor;

/**
 * Writes and reads the rows of a {@link FrozenState} as a file.
 *
 * <p>Format: {@code CHS1} and core's schema fingerprint (four bytes each), then blocks with a four-byte big-endian length
 * prefix, then a zero length. Each block is encrypted with the group key and bound to the id of the state's last
 * record. It contains its uncompressed length (four bytes) and rows compressed with Zstandard (RFC 8878). A row
 * consists of its table name ({@link DataOutputStream#writeUTF}), its length and its bytes
 * ({@link org.chancery.engine.rowimage.CanonicalRowCodec#encode}).
 *
 * <p>Successful decryption proves only that a member wrote the block. The hash in the ledger proves that the rows are
 * correct.
 */
final class StateSnapshotCodec {

    private static final int FORMAT = 0x43485331;
    private static final int BLOCK_BYTES = 1 << 20;

    /** Maximum block size, encrypted or plain, since a block is held in memory. A larger row prevents snapshots. */
    private static final int MAX_BLOCK_BYTES = 64 << 20;

    /** Receives each row and may retain the array. */
    @FunctionalInterface
    interface RowConsumer {
        void accept(String table, byte[] row) throws IOException;
    }

    /** Called after each written block. */
    @FunctionalInterface
    interface Throttle {
        /** @throws IOException to abort writing */
        void pause(long nanos) throws IOException;
    }

    private StateSnapshotCodec() {}

    /** Writes and syncs the file. On failure, the caller must delete the partial file. */
    static void write(Path file, FrozenState state, GroupCipher cipher, Throttle throttle) throws IOException {
        try (FileOutputStream target = new FileOutputStream(file.toFile());
                DataOutputStream out = new DataOutputStream(new BufferedOutputStream(target))) {
            out.writeInt(FORMAT);
            out.write(state.fingerprint());
            ByteArrayOutputStream plain = new ByteArrayOutputStream(2 * BLOCK_BYTES);
            DataOutputStream block = new DataOutputStream(plain);
            long from = System.nanoTime();
            for (Map.Entry<String, Cursor<byte[], byte[]>> table : state.rows().entrySet()) {
                for (Cursor<byte[], byte[]> rows = table.getValue(); rows.hasNext(); ) {
                    rows.next();
                    block.writeUTF(table.getKey());
                    block.writeInt(rows.getValue().length);
                    block.write(rows.getValue());
                    if (plain.size() >= BLOCK_BYTES) {
                        writeBlock(out, cipher.encrypt(state.lastRecordId(), compress(plain)));
                        throttle.pause(System.nanoTime() - from);
                        from = System.nanoTime();
                    }
                }
            }
            if (plain.size() > 0) {
                writeBlock(out, cipher.encrypt(state.lastRecordId(), compress(plain)));
            }
            out.writeInt(0);
            out.flush();
            target.getFD().sync();
        }
    }

    private static void writeBlock(DataOutputStream out, byte[] block) throws IOException {
        out.writeInt(block.length);
        out.write(block);
    }

    private static byte[] compress(ByteArrayOutputStream plain) throws IOException {
        if (plain.size() > MAX_BLOCK_BYTES - BLOCK_BYTES) { // leave room for compression and encryption overhead
            throw new IOException("a row is too long");
        }
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(compressed);
        out.writeInt(plain.size());
        out.write(Zstd.compress(plain.toByteArray()));
        plain.reset();
        return compressed.toByteArray();
    }

    /**
     * Reads all rows.
     *
     * @param lastRecordId the record id of the state's last leaf
     * @param schema this node's schema; earlier versions are also accepted
     * @throws IOException if the file is unreadable or has another schema
     */
    static void read(Path file, UUID lastRecordId, GatedSchema schema, GroupCipher cipher, RowConsumer consumer)
            throws IOException {
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
            if (in.readInt() != FORMAT) {
                throw new IOException("it is not a snapshot, or has an unsupported format");
            }
            if (!schema.canReadSnapshot(in.readNBytes(GatedSchema.FINGERPRINT_LENGTH))) {
                throw new IOException("it has an unsupported schema version");
            }
            for (int length = in.readInt(); length != 0; length = in.readInt()) {
                if (length < 0 || length > MAX_BLOCK_BYTES) {
                    throw new IOException("it is damaged");
                }
                readRows(decompress(cipher.decrypt(lastRecordId, in.readNBytes(length))), consumer);
            }
        } catch (EOFException | LedgerException.Unreadable | ZstdException | IllegalArgumentException e) {
            throw new IOException("it is damaged, or was not written by a member", e);
        }
    }

    private static byte[] decompress(byte[] compressed) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(compressed));
        int length = in.readInt();
        if (length < 0 || length > MAX_BLOCK_BYTES) {
            throw new IOException("it is damaged");
        }
        return Zstd.decompress(in.readAllBytes(), length);
    }

    private static void readRows(byte[] plain, RowConsumer consumer) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(plain));
        while (in.available() > 0) {
            String table = in.readUTF();
            int length = in.readInt();
            if (length < 0 || length > in.available()) {
                throw new IOException("it is damaged");
            }
            consumer.accept(table, in.readNBytes(length));
        }
    }
}
