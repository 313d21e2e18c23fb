package org.chancery.ledger.raft.subjectkeys;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.chancery.ledger.raft.consensus.RaftSettings;

/**
 * A committed change to the subject keys.
 *
 * <p>Format: version (1), type (1), then the type-specific payload.
 */
public sealed interface SubjectKeyChange {

    byte VERSION = 1;

    int KEY_BYTES = 32;

    /**
     * Assigns keys to subjects that never had one. Payload: count (2), then for each the subject (UTF), key length (1)
     * and key.
     */
    record Create(SortedMap<String, byte[]> keys) implements SubjectKeyChange {}

    /** Erases a subject's key permanently. Payload: subject (UTF), padding. */
    record Erase(String subject) implements SubjectKeyChange {
        /** Makes the entry too long to share a segment with a {@link RollSegment}. */
        static final int PADDING = 1_024;
    }

    /**
     * A no-op as large as a Raft log segment. It forces every member to close its open segment, so that earlier entries
     * can be purged. Payload: padding.
     */
    record RollSegment() implements SubjectKeyChange {
        static final int PADDING = RaftSettings.SEGMENT_BYTES - 512;
    }

    default ByteString encode() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeByte(VERSION);
            switch (this) {
                case Create create -> {
                    out.writeByte('k');
                    out.writeShort(create.keys().size());
                    for (Map.Entry<String, byte[]> subject : create.keys().entrySet()) {
                        out.writeUTF(subject.getKey());
                        out.writeByte(subject.getValue().length);
                        out.write(subject.getValue());
                    }
                }
                case Erase erase -> {
                    out.writeByte('e');
                    out.writeUTF(erase.subject());
                    out.write(padding(Erase.PADDING));
                }
                case RollSegment roll -> {
                    out.writeByte('r');
                    out.write(padding(RollSegment.PADDING));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return ByteString.copyFrom(bytes.toByteArray());
    }

    /** Pads with non-zero bytes, since zeros would make a corrupt entry look unwritten ({@code RaftSegmentRepair}). */
    private static byte[] padding(int length) {
        byte[] padding = new byte[length];
        Arrays.fill(padding, (byte) '.');
        return padding;
    }

    /** @throws IllegalArgumentException if the bytes are not a change of a known version and kind */
    static SubjectKeyChange decode(ByteString message) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(message.toByteArray()))) {
            byte version = in.readByte();
            char kind = (char) in.readByte();
            if (version != VERSION) {
                throw new IllegalArgumentException("not a subject key change of version " + VERSION);
            }
            return switch (kind) {
                case 'k' -> new Create(readKeys(in, in.readUnsignedShort()));
                case 'e' -> new Erase(SubjectKeyCodec.readSubject(in));
                case 'r' -> new RollSegment();
                default -> throw new IllegalArgumentException("unknown subject key change '" + kind + "'");
            };
        } catch (IOException e) {
            throw new IllegalArgumentException("truncated subject key change", e);
        }
    }

    private static SortedMap<String, byte[]> readKeys(DataInputStream in, int count) throws IOException {
        SortedMap<String, byte[]> keys = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            keys.put(SubjectKeyCodec.readSubject(in), in.readNBytes(in.readUnsignedByte()));
        }
        return keys;
    }
}
