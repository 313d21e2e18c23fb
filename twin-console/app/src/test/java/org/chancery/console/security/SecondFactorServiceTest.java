package org.chancery.console.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.mock.env.MockEnvironment;

class SecondFactorServiceTest {

    /** The key of RFC 6238, appendix B. */
    private static final String SECRET = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";

    private Instant now = Instant.ofEpochSecond(1111111111);
    private final SecondFactorService service = new SecondFactorService(
            Set.of(),
            new PeerBroadcaster(Optional.empty(), List::of),
            ((InstantSource) () -> now).withZone(ZoneOffset.UTC));

    @Test
    void acceptsTheCurrentAndThePreviousCodeOfRfc6238Once() {
        service.verify("p-1", SECRET, "081804");
        service.verify("p-1", SECRET, "050 471");
        assertRefused("050471", "code.wrong");
    }

    @Test
    void olderCodeIsRefused() {
        now = now.plusSeconds(30);
        assertRefused("081804", "code.wrong");
    }

    @Test
    void guessingBlocksEvenTheRightCodeForAnHour() {
        for (int i = 0; i < SecondFactorService.MAX_FAILURES_PER_HOUR; i++) {
            assertRefused("000000", "code.wrong");
        }
        assertRefused("050471", "code.blocked");
        now = now.plus(Duration.ofMinutes(61));
        service.verify("p-1", SECRET, SecondFactorService.codeAt(SECRET, now));
    }

    @Test
    void allStaffRolesNeedASecondFactorByDefault() {
        LoginProperties defaults =
                Binder.get(new MockEnvironment()).bindOrCreate("chancery.login", LoginProperties.class);
        assertThat(EnumSet.complementOf(EnumSet.copyOf(defaults.secondFactorRoles())))
                .containsExactly(Actor.Role.APPLICANT);
    }

    private void assertRefused(String code, String error) {
        assertThatThrownBy(() -> service.verify("p-1", SECRET, code))
                .isInstanceOfSatisfying(
                        EngineException.InvalidInput.class,
                        e -> assertThat(e.problems().getFirst().code()).isEqualTo(error));
    }
}
