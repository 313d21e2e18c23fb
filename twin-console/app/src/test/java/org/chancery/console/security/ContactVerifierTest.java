package org.chancery.console.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.chancery.console.account.InMemoryAccountStore;
import org.chancery.console.delivery.SmsSender;
import org.chancery.console.notifications.SmsProperties;
import org.chancery.console.security.ContactVerifier.Challenge;
import org.chancery.console.shell.MessageBundles;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.account.UserAccount.ContactType;
import org.chancery.engine.api.notification.NotificationChannel.Outcome;
import org.chancery.engine.fixtures.FakeClusterMessaging;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

class ContactVerifierTest {

    private Instant now = Instant.parse("2026-12-28T01:00:00Z");
    private static final int SMS_PER_HOUR = 12;
    private final Map<String, UnaryOperator<byte[]>> handlers = new ConcurrentHashMap<>();
    private final Semaphore broadcasts = new Semaphore(0);
    private final List<String> texted = new ArrayList<>();
    private final SmsSender gateway = (number, locale, text) -> {
        texted.add(number);
        return Outcome.SENT;
    };
    private final ContactVerifier verifier = node("voter-1", Optional.of(gateway));

    private ContactVerifier node(String name, Optional<SmsSender> sms) {
        FakeClusterMessaging messaging = new FakeClusterMessaging(name, handlers) {
            @Override
            public byte[] request(String member, String topic, byte[] request, Duration timeout) {
                byte[] response = super.request(member, topic, request, timeout);
                broadcasts.release();
                return response;
            }
        };
        return new ContactVerifier(
                Optional.empty(),
                sms,
                new Binder(new MapConfigurationPropertySource(Map.of("sms.codes-per-hour", SMS_PER_HOUR)))
                        .bindOrCreate("sms", SmsProperties.class),
                new PeerBroadcaster(Optional.of(messaging), () -> List.of("voter-1", "voter-2")),
                new MessageBundles(List.of()),
                ((InstantSource) () -> now).withZone(ZoneOffset.UTC),
                true);
    }

    @Test
    void numberIsLimitedPerHourAndPerDayHoweverItIsWritten() {
        for (int i = 0; i < ContactVerifier.MAX_PER_NUMBER_AND_DAY; i++) {
            if (i == ContactVerifier.MAX_PER_ADDRESS) {
                assertRefused(() -> text(verifier, "13909912345"), "email.too-many");
                now = now.plus(Duration.ofHours(2));
            }
            assertThat(text(verifier, "+86" + " ".repeat(i) + "13909912345").demoCode())
                    .isEmpty();
        }
        now = now.plus(Duration.ofHours(2));

        assertRefused(() -> text(verifier, "13909912345"), "email.too-many");
        assertThat(texted).hasSize(ContactVerifier.MAX_PER_NUMBER_AND_DAY).containsOnly("13909912345");
    }

    @Test
    void allNodesShareOneBudgetForTextMessages() throws InterruptedException {
        ContactVerifier other = node("voter-2", Optional.of(gateway));
        IntStream.range(0, SMS_PER_HOUR).forEach(i -> text(verifier, String.valueOf(13909910000L + i)));
        assertThat(broadcasts.tryAcquire(SMS_PER_HOUR, 30, TimeUnit.SECONDS)).isTrue();

        assertRefused(() -> text(other, "13909912345"), "email.too-many");
    }

    @ParameterizedTest
    @ValueSource(strings = {"+447911123456", "010 1234 5678", "1390991234", "li@example.org"})
    void onlyMobileNumbersOfTheCountryAreTexted(String number) {
        assertRefused(() -> text(verifier, number), "mobile.invalid");
        assertThat(texted).isEmpty();
    }

    @Test
    void newHolderOfANumberCannotTryManyNames() {
        UserAccount account =
                InMemoryAccountStore.clerk("liu", "hash").with(UserAccount.Profile.unverified(Map.of("und", "刘洋")));
        Challenge challenge = text(node("voter-2", Optional.empty()), "13909912345");
        challenge.confirm(challenge.demoCode().orElseThrow());
        challenge.requireName(account, "刘洋");
        for (int i = 0; i < ContactVerifier.MAX_GUESSES; i++) {
            assertRefused(() -> challenge.requireName(account, "张伟"), "mobile.other-name");
        }
        assertRefused(() -> challenge.requireName(account, "刘洋"), "email.code-expired");
    }

    private static Challenge text(ContactVerifier node, String number) {
        return node.send(number, Set.of(ContactType.PHONE), "network of " + number, Locale.ENGLISH);
    }

    @Test
    void addressIsConfirmedOnlyByItsCodeAndOnlyBriefly() {
        Challenge challenge = send(" Li@Example.org ", "a");
        assertRefused(challenge::confirmedAddress, "email.code-expired");
        challenge.confirm(challenge.demoCode().orElseThrow());
        assertThat(challenge.confirmedAddress()).isEqualTo("li@example.org");
        now = now.plus(ContactVerifier.VALIDITY);
        assertRefused(challenge::confirmedAddress, "email.code-expired");
        assertRefused(() -> challenge.confirm(challenge.demoCode().orElseThrow()), "email.code-expired");
    }

    @Test
    void guessesUseUpTheCode() {
        Challenge challenge = send("li@example.org", "a");
        for (int i = 0; i < ContactVerifier.MAX_GUESSES; i++) {
            assertRefused(() -> challenge.confirm("0"), "email.code-wrong");
        }
        assertRefused(() -> challenge.confirm(challenge.demoCode().orElseThrow()), "email.code-expired");
    }

    @Test
    void codesAreLimitedPerMailboxAndPerNetwork() {
        IntStream.range(0, ContactVerifier.MAX_PER_ADDRESS)
                .forEach(i -> send("li+" + i + "@example.org", "network-" + i));
        assertRefused(() -> send("li@example.org", "b"), "email.too-many");
        IntStream.range(0, ContactVerifier.MAX_PER_NETWORK).forEach(i -> send(i + "@example.org", "a"));
        assertRefused(() -> send("wu@example.org", "a"), "email.too-many");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "admin", "a@b@c.org", "a@b.org,c@d.org", "a@b.org\r\nBcc: c@d.org"})
    void onlyOneMailboxIsAccepted(String address) {
        assertRefused(() -> send(address, "a"), "email.invalid");
    }

    private Challenge send(String address, String network) {
        return verifier.send(address, Set.of(ContactType.EMAIL), network, Locale.ENGLISH);
    }

    private static void assertRefused(Runnable action, String code) {
        assertThatThrownBy(action::run)
                .isInstanceOfSatisfying(
                        EngineException.InvalidInput.class,
                        e -> assertThat(e.problems().getFirst().code()).isEqualTo(code));
    }
}
