package org.chancery.rules;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;

/**
 * The content hash and signatures of a calendar file.
 *
 * @param hash base64url SHA-256 of the file without its signature lines
 * @param signatures the text after {@link #SIGNATURE_PREFIX} on each of those lines
 */
public record CalendarFile(String hash, List<String> signatures) {

    /** The prefix of a signature line. */
    public static final String SIGNATURE_PREFIX = "# signed: ";

    /** @throws InvalidCalendarException if the file is not a valid calendar, and so must not be signed */
    public static CalendarFile read(Path file) {
        return CalendarYear.parse(file.toString(), HolidayCalendar.read(file)).file();
    }

    static CalendarFile of(String text) {
        byte[] content =
                text.replaceAll("(?md)^" + SIGNATURE_PREFIX + ".*\n?", "").getBytes(StandardCharsets.UTF_8);
        return new CalendarFile(
                Base64.getUrlEncoder().withoutPadding().encodeToString(sha256().digest(content)),
                text.lines()
                        .filter(line -> line.startsWith(SIGNATURE_PREFIX))
                        .map(line -> line.substring(SIGNATURE_PREFIX.length()).strip())
                        .toList());
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
