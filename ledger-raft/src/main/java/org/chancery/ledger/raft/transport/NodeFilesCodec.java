package org.chancery.ledger.raft.transport;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.TreeMap;

/**
 * Encodes the files that one node sends to another. The caller encrypts the result.
 *
 * <p>Format: number of files (2), then for each its path in the data directory (UTF), length (4) and bytes.
 */
public final class NodeFilesCodec {

    /** Directory of the office's holiday calendars, used to compute deadlines. */
    public static final String CALENDARS = "calendars/";

    private NodeFilesCodec() {}

    /** Encodes the files, keyed by path. */
    public static byte[] encode(Map<String, byte[]> files) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeShort(files.size());
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                out.writeUTF(file.getKey());
                out.writeInt(file.getValue().length);
                out.write(file.getValue());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /** Decodes the files by path. Accepts only top-level files, {@code calendars} and the node's {@code keys}. */
    public static Map<String, byte[]> decode(String id, byte[] plaintext) throws IOException {
        Map<String, byte[]> files = new TreeMap<>();
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(plaintext))) {
            int count = in.readUnsignedShort();
            for (int i = 0; i < count; i++) {
                String path = in.readUTF();
                if (!path.matches(
                        "(" + id + "/keys/)?[\\w.-]*\\w[\\w.-]*|" + CALENDARS + "[^/\\\\\\p{Cntrl}]+\\.csv")) {
                    throw new IOException("a member sent an unexpected file: " + path);
                }
                files.put(path, in.readNBytes(in.readInt()));
            }
        }
        return files;
    }
}
