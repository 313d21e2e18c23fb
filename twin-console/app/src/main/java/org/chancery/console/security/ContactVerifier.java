package org.chancery.console.security;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.console.delivery.MailSender;
import org.chancery.console.delivery.SmsSender;
import org.chancery.console.notifications.SmsProperties;
import org.chancery.console.shell.MessageBundles;
import org.chancery.console.web.SlidingWindowCounter;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.AccountService;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.account.UserAccount.ContactType;
import org.chancery.engine.api.notification.NotificationChannel.Outcome;
import org.chancery.engine.api.value.TypedText;
import org.chancery.ledger.Sha256;

/**
 * Checks that a visitor controls an e-mail address or a mobile number, by sending a code. Nothing is written to the ledger,
 * and nothing depends on whether the address has an account. The limits count the codes of all reachable nodes.
 * Thread-safe.
 */
public final class ContactVerifier {

    static final Duration VALIDITY = Duration.ofMinutes(10);
    static final int MAX_GUESSES = 5;
    static final int MAX_PER_ADDRESS = 5;
    static final int MAX_PER_NUMBER_AND_DAY = 10;
    static final int MAX_PER_NETWORK = 30;

    /** Each use of a confirmed address may cost a password hash. */
    private static final int MAX_USES = 20;

    private static final int MAX_KEYS = 20_000;
    private static final int MAINLAND = 86;
    private static final String TOPIC = "code-sent";
    private static final SecureRandom RANDOM = new SecureRandom();

    private final Optional<MailSender> mail;
    private final Optional<SmsSender> sms;
    private final int countryCode;
    private final PeerBroadcaster peers;
    private final MessageBundles texts;
    private final Clock clock;
    private final boolean demo;
    private final SlidingWindowCounter perAddress =
            new SlidingWindowCounter(MAX_PER_ADDRESS, Duration.ofHours(1), MAX_KEYS);
    private final SlidingWindowCounter perNetwork =
            new SlidingWindowCounter(MAX_PER_NETWORK, Duration.ofHours(1), MAX_KEYS);
    private final SlidingWindowCounter perNumber =
            new SlidingWindowCounter(MAX_PER_NUMBER_AND_DAY, Duration.ofDays(1), MAX_KEYS);

    /** Bounds the gateway's bill, however many numbers and networks an attacker has. */
    private final SlidingWindowCounter allSms;

    /** Keeps a slow server from occupying all request threads. */
    private final Semaphore deliveries = new Semaphore(8);

    private record Limit(SlidingWindowCounter counter, String key) {}

    /** A code that was sent. It is valid only on the page that asked for it. Not thread-safe. */
    public final class Challenge {

        private final ContactType type;
        private final String address;
        private final String code = String.valueOf(RANDOM.nextInt(10_000_000, 100_000_000));
        private Instant expiresAt = clock.instant().plus(VALIDITY);
        private int guesses;
        private int wrongNames;
        private int uses;
        private boolean confirmed;

        private Challenge(ContactType type, String address) {
            this.type = type;
            this.address = address;
        }

        public ContactType type() {
            return type;
        }

        /** Returns where the code was sent, which is not proof of anything. */
        String sentTo() {
            return address;
        }

        /** Returns the code if it must be shown on the page, because the demo has no server to send it. */
        Optional<String> demoCode() {
            return demo && !hasServer(type) ? Optional.of(code) : Optional.empty();
        }

        /** @throws EngineException.InvalidInput if the code is wrong, has expired or was guessed too often */
        void confirm(String entered) {
            require(++guesses <= MAX_GUESSES && clock.instant().isBefore(expiresAt), "code", "email.code-expired");
            require(code.equals(TypedText.toCode(entered)), "code", "email.code-wrong");
            confirmed = true;
            expiresAt = clock.instant().plus(VALIDITY);
        }

        /** @throws EngineException.InvalidInput unless the address was confirmed in the last ten minutes */
        public String confirmedAddress() {
            require(
                    confirmed && ++uses <= MAX_USES && clock.instant().isBefore(expiresAt),
                    "code",
                    "email.code-expired");
            return address;
        }

        /**
         * Checks that the holder of a number knows whose account it has, because carriers give old numbers to new
         * customers. Wrong names use up the code.
         *
         * @throws EngineException.InvalidInput for the field {@code name} if it is not the account's
         */
        public void requireName(UserAccount account, String name) {
            require(wrongNames < MAX_GUESSES, "name", "email.code-expired");
            if (!account.profile().hasName(name)) {
                wrongNames++;
                throw new EngineException.InvalidInput("name", "mobile.other-name", Map.of());
            }
        }

        /** Ends the code's validity, so that it serves one purpose once. */
        public void consume() {
            expiresAt = Instant.MIN;
        }
    }

    ContactVerifier(
            Optional<MailSender> mail,
            Optional<SmsSender> sms,
            SmsProperties smsSettings,
            PeerBroadcaster peers,
            MessageBundles texts,
            Clock clock,
            boolean demo) {
        this.mail = mail;
        this.sms = sms;
        this.countryCode = smsSettings.countryCode();
        this.allSms = new SlidingWindowCounter(smsSettings.codesPerHour(), Duration.ofHours(1), 1);
        this.peers = peers;
        this.texts = texts;
        this.clock = clock;
        this.demo = demo;
        peers.registerHandler(TOPIC, request -> {
            String[] parts = new String(request, StandardCharsets.UTF_8).split(" ", 3);
            count(limits(ContactType.valueOf(parts[0]), parts[1], parts[2]));
            return new byte[0];
        });
    }

    /** Returns the types of address that can be confirmed here. */
    public Set<ContactType> availableTypes() {
        return Stream.of(ContactType.values())
                .filter(type -> demo || hasServer(type))
                .collect(Collectors.toSet());
    }

    private boolean hasServer(ContactType type) {
        return (type == ContactType.EMAIL ? mail : sms).isPresent();
    }

    /**
     * @param wanted the types of address that the user may enter
     * @throws EngineException.InvalidInput for the field {@code address} if no code was sent
     */
    Challenge send(String typed, Set<ContactType> wanted, String network, Locale locale) {
        String address = UserAccount.normalize(typed);
        ContactType type = address.contains("@") ? ContactType.EMAIL : ContactType.PHONE;
        require(
                wanted.contains(type) && availableTypes().contains(type) && isValid(type, address),
                "address",
                messagePrefix(wanted) + ".invalid");
        String recipient = Sha256.base64Url(address.replaceFirst("\\+[^@]*@", "@"));
        acquire(limits(type, recipient, network));
        peers.broadcast(
                TOPIC,
                String.join(" ", type.name(), recipient, network).getBytes(StandardCharsets.UTF_8),
                Duration.ofSeconds(5));
        Challenge challenge = new Challenge(type, address);
        if (hasServer(type)) {
            deliver(challenge, locale);
        }
        return challenge;
    }

    /** Returns the start of the message keys that speak of these types of address. */
    static String messagePrefix(Set<ContactType> types) {
        return types.size() > 1 ? "contact" : types.contains(ContactType.PHONE) ? "mobile" : "email";
    }

    /** Only one country is served, so that nobody can run up charges to foreign numbers. */
    private boolean isValid(ContactType type, String address) {
        if (type == ContactType.EMAIL) {
            return address.matches(AccountService.USERNAME_PATTERN)
                    && address.matches("[^@]+@[a-z0-9-]+(\\.[a-z0-9-]+)+");
        }
        return TypedText.toMobileNumber(address).isPresent()
                && address.startsWith(countryCode == MAINLAND ? "1" : "+" + countryCode);
    }

    private List<Limit> limits(ContactType type, String recipient, String network) {
        Limit ofAddress = new Limit(perAddress, recipient);
        Limit ofNetwork = new Limit(perNetwork, network);
        return type == ContactType.EMAIL
                ? List.of(ofAddress, ofNetwork)
                : List.of(ofAddress, ofNetwork, new Limit(perNumber, recipient), new Limit(allSms, ""));
    }

    private synchronized void acquire(List<Limit> limits) {
        require(
                limits.stream()
                        .allMatch(limit -> limit.counter()
                                .retryAfter(limit.key(), clock.instant())
                                .isEmpty()),
                "address",
                "email.too-many");
        count(limits);
    }

    private synchronized void count(List<Limit> limits) {
        limits.forEach(limit -> limit.counter().increment(limit.key(), clock.instant()));
    }

    private void deliver(Challenge challenge, Locale locale) {
        require(deliveries.tryAcquire(), "address", "email.not-sent");
        try {
            boolean byMail = challenge.type == ContactType.EMAIL;
            String text = texts.getTranslation(
                    byMail ? "email.code.mail" : "sms.code", locale, challenge.code, VALIDITY.toMinutes());
            String subject = texts.getTranslation("email.code.subject", locale);
            Outcome outcome = byMail
                    ? mail.orElseThrow().sendText(challenge.address, locale, subject, text, clock.instant())
                    : sms.orElseThrow().sendText(challenge.address, locale, text);
            require(outcome == Outcome.SENT || outcome == Outcome.UNKNOWN, "address", "email.not-sent");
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
