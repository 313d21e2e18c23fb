package org.chancery.engine.api;

import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.UUID;

/** The text form of a record id: the UUID's 16 bytes in base64url without padding (RFC 4648 §5). */
public final class RecordId {

    private RecordId() {}

    /** Formats an id as 22 characters. */
    public static String format(UUID id) {
        byte[] bytes = ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(id.getMostSignificantBits())
                .putLong(id.getLeastSignificantBits())
                .array();
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /** @throws IllegalArgumentException if the text is malformed */
    public static UUID parse(String text) {
        ByteBuffer bytes = ByteBuffer.wrap(Base64.getUrlDecoder().decode(text));
        if (bytes.remaining() != 2 * Long.BYTES) {
            throw new IllegalArgumentException("a record id must have 22 characters");
        }
        return new UUID(bytes.getLong(), bytes.getLong());
    }
}
