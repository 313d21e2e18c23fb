package org.chancery.engine.notification;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.notification.NotificationService;
import org.chancery.engine.api.notification.NotificationService.Contact;
import org.chancery.engine.api.value.TypedText;

/**
 * An address that a user claims, and the verification code sent to it. It is retained after confirmation or
 * invalidation, because it also enforces the daily code limit.
 *
 * @param expiresAt when the code expires
 * @param attemptsLeft the remaining attempts
 * @param codesSent the number of codes sent in the day starting at {@code since}
 */
record ContactVerification(
        Contact contact,
        String code,
        Instant expiresAt,
        int attemptsLeft,
        boolean confirmed,
        int codesSent,
        Instant since) {

    /** With eight digits and five codes a day, guessing takes about ten thousand years. */
    private static final int MAX_ATTEMPTS = 5;

    private static final Duration DAY = Duration.ofDays(1);
    private static final SecureRandom RANDOM = new SecureRandom();

    /** @throws NotPermitted if the daily code limit is reached */
    static ContactVerification next(Optional<ContactVerification> last, Contact contact, Instant now) {
        Optional<ContactVerification> today = last.filter(previous -> now.isBefore(previous.since.plus(DAY)));
        int codes = today.map(ContactVerification::codesSent).orElse(0);
        Instant since = today.map(ContactVerification::since).orElse(now);
        if (codes >= NotificationService.MAX_CODES_PER_DAY) {
            throw new NotPermitted("notification.many-codes", Map.of("at", since.plus(DAY)));
        }
        String code = String.format(Locale.ROOT, "%08d", RANDOM.nextInt(100_000_000));
        return new ContactVerification(
                contact, code, now.plus(NotificationService.CODE_VALIDITY), MAX_ATTEMPTS, false, codes + 1, since);
    }

    boolean isValid(Instant now) {
        return attemptsLeft > 0 && now.isBefore(expiresAt);
    }

    boolean matches(String input) {
        return MessageDigest.isEqual(
                code.getBytes(StandardCharsets.UTF_8), TypedText.toCode(input).getBytes(StandardCharsets.UTF_8));
    }

    ContactVerification confirm() {
        return new ContactVerification(contact, code, expiresAt, attemptsLeft, true, codesSent, since);
    }

    ContactVerification recordFailedAttempt() {
        return new ContactVerification(contact, code, expiresAt, attemptsLeft - 1, confirmed, codesSent, since);
    }

    ContactVerification invalidate() {
        return new ContactVerification(contact, code, expiresAt, 0, confirmed, codesSent, since);
    }

    String serialize() {
        return String.join(
                " ",
                code,
                expiresAt.toString(),
                String.valueOf(attemptsLeft),
                String.valueOf(confirmed),
                String.valueOf(codesSent),
                since.toString(),
                contact.language(),
                contact.address());
    }

    static ContactVerification parse(String channel, String serialized) {
        String[] parts = serialized.split(" ", 8);
        return new ContactVerification(
                new Contact(channel, parts[7], parts[6]),
                parts[0],
                Instant.parse(parts[1]),
                Integer.parseInt(parts[2]),
                Boolean.parseBoolean(parts[3]),
                Integer.parseInt(parts[4]),
                Instant.parse(parts[5]));
    }

    /** Omits the code. */
    @Override
    public String toString() {
        return "ContactVerification[" + contact + "]";
    }
}
