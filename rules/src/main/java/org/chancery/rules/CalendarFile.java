package org.chancery.rules;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;

/**
 * What is signed of a year's file, and its signatures.
 *
 * @param hash SHA-256, in base64url, of the file without its lines of signatures
 * @param signatures what stands behind {@link #SIGNED} in each of these lines
 */
public record CalendarFile(String hash, List<String> signatures) {

    /** How a line with a signature begins. */
    public static final String SIGNED = "# signed: ";

    /** @throws BadCalendarException if the file is no calendar: nobody should sign that */
    public static CalendarFile read(Path file) {
        return CalendarYear.parse(file.toString(), HolidayCalendar.read(file)).file();
    }

    static CalendarFile of(String text) {
        byte[] content = text.replaceAll("(?md)^" + SIGNED + ".*\n?", "").getBytes(StandardCharsets.UTF_8);
        return new CalendarFile(
                Base64.getUrlEncoder().withoutPadding().encodeToString(sha256().digest(content)),
                text.lines()
                        .filter(line -> line.startsWith(SIGNED))
                        .map(line -> line.substring(SIGNED.length()).strip())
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
