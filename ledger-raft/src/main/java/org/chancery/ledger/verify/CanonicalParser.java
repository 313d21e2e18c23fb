package org.chancery.ledger.verify;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import org.chancery.ledger.Hash;

/** Parses values in their canonical text form and rejects every other form. */
public final class CanonicalParser {

    private static final Pattern NUMBER = Pattern.compile("0|[1-9][0-9]{0,17}");

    private CanonicalParser() {}

    /** ASCII decimal without leading zeroes, below 10^18. */
    public static OptionalLong number(String text) {
        return NUMBER.matcher(text).matches() ? OptionalLong.of(Long.parseLong(text)) : OptionalLong.empty();
    }

    /** RFC 4648 §4 with padding and with unused bits zero. */
    public static Optional<byte[]> base64(String text) {
        try {
            byte[] bytes = Base64.getDecoder().decode(text);
            return Base64.getEncoder().encodeToString(bytes).equals(text) ? Optional.of(bytes) : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    public static Optional<Hash> hash(String text) {
        return base64(text).filter(bytes -> bytes.length == Hash.LENGTH).map(Hash::new);
    }

    /** ISO 8601 UTC as written by {@link Instant#toString}, limited to the unsigned years 0000 to 9999. */
    public static Optional<Instant> instant(String text) {
        try {
            Instant instant = Instant.parse(text);
            boolean signed = text.startsWith("+") || text.startsWith("-");
            return !signed && instant.toString().equals(text) ? Optional.of(instant) : Optional.empty();
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /** Strict UTF-8. */
    public static Optional<String> utf8(byte[] bytes) {
        try {
            CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
            return Optional.of(decoder.decode(ByteBuffer.wrap(bytes)).toString());
        } catch (CharacterCodingException e) {
            return Optional.empty();
        }
    }

    /** @throws MalformedTextException if the file is longer than the limit or not UTF-8 */
    public static String text(byte[] file, int maxBytes) throws MalformedTextException {
        if (file.length > maxBytes) {
            throw new MalformedTextException(1, FormatError.TOO_LONG);
        }
        return utf8(file).orElseThrow(() -> new MalformedTextException(1, FormatError.NOT_UTF8));
    }
}
