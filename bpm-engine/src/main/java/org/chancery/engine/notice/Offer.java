package org.chancery.engine.notice;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.Notices;
import org.chancery.engine.Notices.Contact;

/**
 * An address that a user claims, and the verification code sent to it. It is retained after confirmation or
 * invalidation, because it also enforces the daily code limit.
 *
 * @param until when the code expires
 * @param tries the remaining attempts
 * @param codes the number of codes sent in the day starting at {@code since}
 */
record Offer(Contact contact, String code, Instant until, int tries, boolean confirmed, int codes, Instant since) {

    /** With eight digits and five codes a day, guessing takes about ten thousand years. */
    private static final int TRIES = 5;

    private static final Duration DAY = Duration.ofDays(1);
    private static final SecureRandom CHANCE = new SecureRandom();

    /** @throws NotPermitted if the daily code limit is reached */
    static Offer after(Optional<Offer> last, Contact contact, Instant now) {
        Optional<Offer> today = last.filter(offer -> now.isBefore(offer.since.plus(DAY)));
        int codes = today.map(Offer::codes).orElse(0);
        Instant since = today.map(Offer::since).orElse(now);
        if (codes >= Notices.CODES_A_DAY) {
            throw new NotPermitted("notice.many-codes", Map.of("at", since.plus(DAY)));
        }
        String code = String.format(Locale.ROOT, "%08d", CHANCE.nextInt(100_000_000));
        return new Offer(contact, code, now.plus(Notices.CODE_LIFE), TRIES, false, codes + 1, since);
    }

    boolean holds(Instant now) {
        return tries > 0 && now.isBefore(until);
    }

    boolean isMetBy(String typed) {
        return MessageDigest.isEqual(
                code.getBytes(StandardCharsets.UTF_8),
                typed.replaceAll("\\s", "").getBytes(StandardCharsets.UTF_8));
    }

    Offer met() {
        return new Offer(contact, code, until, tries, true, codes, since);
    }

    Offer missed() {
        return new Offer(contact, code, until, tries - 1, confirmed, codes, since);
    }

    Offer voided() {
        return new Offer(contact, code, until, 0, confirmed, codes, since);
    }

    String written() {
        return String.join(
                " ",
                code,
                until.toString(),
                String.valueOf(tries),
                String.valueOf(confirmed),
                String.valueOf(codes),
                since.toString(),
                contact.language(),
                contact.address());
    }

    static Offer read(String channel, String written) {
        String[] parts = written.split(" ", 8);
        return new Offer(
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
        return "Offer[" + contact + "]";
    }
}
