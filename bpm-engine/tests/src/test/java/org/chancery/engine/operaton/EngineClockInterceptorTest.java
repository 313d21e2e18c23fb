package org.chancery.engine.operaton;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.operaton.bpm.engine.impl.interceptor.Command;
import org.operaton.bpm.engine.impl.interceptor.CommandInterceptor;
import org.operaton.bpm.engine.impl.util.ClockUtil;

class EngineClockInterceptorTest {

    private static final Instant MONDAY = Instant.parse("2026-11-23T00:00:00Z");
    private static final Instant THURSDAY = Instant.parse("2026-11-26T00:00:00Z");

    private Instant now = MONDAY;
    private Runnable meanwhile = () -> {};

    @AfterEach
    void resetClock() {
        ClockUtil.reset();
    }

    /** Otherwise a timer that fires on Thursday is recorded on Monday, and the checker reports it as too early. */
    @Test
    void overtakenCommandDoesNotTurnTheClockBack() {
        EngineClockInterceptor engine =
                new EngineClockInterceptor(((InstantSource) this::readClock).withZone(ZoneOffset.UTC));
        engine.setNext(new CommandInterceptor() {
            @Override
            public <T> T execute(Command<T> command) {
                return command.execute(null);
            }
        });
        meanwhile = () -> {
            meanwhile = () -> {};
            now = THURSDAY;
            engine.execute(context -> "another thread's");
        };

        engine.execute(context -> "a round's");

        assertThat(ClockUtil.getCurrentTime().toInstant()).isEqualTo(THURSDAY);
    }

    private Instant readClock() {
        Instant seen = now;
        meanwhile.run();
        return seen;
    }
}
