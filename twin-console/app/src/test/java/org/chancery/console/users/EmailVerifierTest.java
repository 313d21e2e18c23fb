package org.chancery.console.users;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import org.chancery.console.shell.MessageBundles;
import org.chancery.console.users.EmailVerifier.EmailChallenge;
import org.chancery.engine.api.EngineException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EmailVerifierTest {

    private Instant now = Instant.parse("2026-12-28T01:00:00Z");
    private final EmailVerifier verifier = new EmailVerifier(
            Optional.empty(),
            new MessageBundles(List.of()),
            ((InstantSource) () -> now).withZone(ZoneOffset.UTC),
            true);

    @Test
    void addressIsConfirmedOnlyByItsCodeAndOnlyBriefly() {
        EmailChallenge challenge = send(" Li@Example.org ", "a");
        assertRefused(challenge::confirmedAddress, "email.code-expired");
        challenge.confirm(challenge.demoCode().orElseThrow());
        assertThat(challenge.confirmedAddress()).isEqualTo("li@example.org");
        now = now.plus(EmailVerifier.VALIDITY);
        assertRefused(challenge::confirmedAddress, "email.code-expired");
        assertRefused(() -> challenge.confirm(challenge.demoCode().orElseThrow()), "email.code-expired");
    }

    @Test
    void guessesUseUpTheCode() {
        EmailChallenge challenge = send("li@example.org", "a");
        for (int i = 0; i < EmailVerifier.MAX_GUESSES; i++) {
            assertRefused(() -> challenge.confirm("0"), "email.code-wrong");
        }
        assertRefused(() -> challenge.confirm(challenge.demoCode().orElseThrow()), "email.code-expired");
    }

    @Test
    void codesAreLimitedPerMailboxAndPerNetwork() {
        IntStream.range(0, EmailVerifier.MAX_PER_ADDRESS)
                .forEach(i -> send("li+" + i + "@example.org", "network-" + i));
        assertRefused(() -> send("li@example.org", "b"), "email.too-many");
        IntStream.range(0, EmailVerifier.MAX_PER_NETWORK).forEach(i -> send(i + "@example.org", "a"));
        assertRefused(() -> send("wu@example.org", "a"), "email.too-many");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "admin", "a@b@c.org", "a@b.org,c@d.org", "a@b.org\r\nBcc: c@d.org"})
    void onlyOneMailboxIsAccepted(String address) {
        assertRefused(() -> send(address, "a"), "email.invalid");
    }

    private EmailChallenge send(String address, String network) {
        return verifier.send(address, network, Locale.ENGLISH);
    }

    private static void assertRefused(Runnable action, String code) {
        assertThatThrownBy(action::run)
                .isInstanceOfSatisfying(
                        EngineException.InvalidInput.class,
                        e -> assertThat(e.problems().getFirst().code()).isEqualTo(code));
    }
}
