package org.chancery.console.users;

import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.chancery.console.notifications.MailChannel;
import org.chancery.console.security.SlidingWindowCounter;
import org.chancery.console.shell.MessageBundles;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.AccountService;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.notification.NotificationChannel;

/**
 * Checks that an anonymous visitor controls an e-mail address, by sending a code. Nothing is written to the ledger, and
 * nothing depends on whether the address has an account. Thread-safe.
 */
public final class EmailVerifier {

    static final Duration VALIDITY = Duration.ofMinutes(10);
    static final int MAX_GUESSES = 5;
    static final int MAX_PER_ADDRESS = 5;
    static final int MAX_PER_NETWORK = 30;

    /** Each use of a confirmed address may cost a password hash. */
    private static final int MAX_USES = 20;

    private static final SecureRandom RANDOM = new SecureRandom();

    private final Optional<MailChannel> mail;
    private final MessageBundles texts;
    private final Clock clock;
    private final boolean demo;
    private final SlidingWindowCounter perAddress =
            new SlidingWindowCounter(MAX_PER_ADDRESS, Duration.ofHours(1), 20_000);
    private final SlidingWindowCounter perNetwork =
            new SlidingWindowCounter(MAX_PER_NETWORK, Duration.ofHours(1), 20_000);

    /** Keeps a slow mail server from occupying all request threads. */
    private final Semaphore deliveries = new Semaphore(8);

    /** A code that was sent. It is valid only on the page that asked for it. Not thread-safe. */
    final class EmailChallenge {

        private final String address;
        private final String code = String.valueOf(RANDOM.nextInt(10_000_000, 100_000_000));
        private Instant expiresAt = clock.instant().plus(VALIDITY);
        private int guesses;
        private int uses;
        private boolean confirmed;

        private EmailChallenge(String address) {
            this.address = address;
        }

        /** Returns the code if it must be shown on the page, because the demo has no mail server. */
        Optional<String> demoCode() {
            return demo && mail.isEmpty() ? Optional.of(code) : Optional.empty();
        }

        /** @throws EngineException.InvalidInput if the code is wrong, has expired or was guessed too often */
        void confirm(String entered) {
            require(++guesses <= MAX_GUESSES && clock.instant().isBefore(expiresAt), "code", "email.code-expired");
            require(code.equals(entered.replace(" ", "")), "code", "email.code-wrong");
            confirmed = true;
            expiresAt = clock.instant().plus(VALIDITY);
        }

        /** @throws EngineException.InvalidInput unless the address was confirmed in the last ten minutes */
        String confirmedAddress() {
            require(
                    confirmed && ++uses <= MAX_USES && clock.instant().isBefore(expiresAt),
                    "code",
                    "email.code-expired");
            return address;
        }
    }

    EmailVerifier(Optional<MailChannel> mail, MessageBundles texts, Clock clock, boolean demo) {
        this.mail = mail;
        this.texts = texts;
        this.clock = clock;
        this.demo = demo;
    }

    boolean isAvailable() {
        return demo || mail.isPresent();
    }

    /** @throws EngineException.InvalidInput for the field {@code email} if no code was sent */
    EmailChallenge send(String email, String network, Locale locale) {
        String address = UserAccount.normalize(email);
        require(
                address.matches(AccountService.USERNAME_PATTERN) && address.matches("[^@]+@[a-z0-9-]+(\\.[a-z0-9-]+)+"),
                "email",
                "email.invalid");
        count(address.replaceFirst("\\+[^@]*", ""), network);
        EmailChallenge challenge = new EmailChallenge(address);
        mail.ifPresent(channel -> deliver(channel, challenge, locale));
        return challenge;
    }

    private synchronized void count(String mailbox, String network) {
        Instant now = clock.instant();
        require(
                perAddress.retryAfter(mailbox, now).isEmpty()
                        && perNetwork.retryAfter(network, now).isEmpty(),
                "email",
                "email.too-many");
        perAddress.increment(mailbox, now);
        perNetwork.increment(network, now);
    }

    private void deliver(MailChannel channel, EmailChallenge challenge, Locale locale) {
        require(deliveries.tryAcquire(), "email", "email.not-sent");
        try {
            String text = texts.getTranslation("email.code.mail", locale, challenge.code, VALIDITY.toMinutes());
            NotificationChannel.Outcome outcome = channel.sendText(
                    challenge.address,
                    locale,
                    texts.getTranslation("email.code.subject", locale),
                    text,
                    clock.instant());
            require(
                    outcome == NotificationChannel.Outcome.SENT || outcome == NotificationChannel.Outcome.UNKNOWN,
                    "email",
                    "email.not-sent");
        } finally {
            deliveries.release();
        }
    }

    private static void require(boolean condition, String field, String code) {
        if (!condition) {
            throw new EngineException.InvalidInput(field, code, Map.of());
        }
    }
}
