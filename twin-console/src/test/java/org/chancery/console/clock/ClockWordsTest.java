package org.chancery.console.clock;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.console.shell.OfficeTime;
import org.chancery.console.shell.Texts;
import org.chancery.engine.Deadlines.Powers;
import org.chancery.engine.Deadlines.Standing;
import org.chancery.engine.Deadlines.State;
import org.chancery.engine.Deadlines.Waiting;
import org.chancery.engine.Deadlines.Waiting.Reason;
import org.chancery.rules.LegalClock;
import org.junit.jupiter.api.Test;

class ClockWordsTest {

    private static final Instant DUE = Instant.parse("2026-03-10T10:00:00Z");

    private final ClockWords words = new ClockWords(
            new Texts(List.of("org.chancery.console.messages")), new OfficeTime(LegalClock.SHANGHAI), Texts.ENGLISH);

    @Test
    void aPausedCaseThatWasLateSaysBoth() {
        assertThat(words.state(paused(false))).isEqualTo("Clock paused");
        assertThat(words.state(paused(true))).isEqualTo("Later than promised, clock paused");
    }

    @Test
    void theApplicantIsToldTheirOwnDate() {
        assertThat(why(Reason.APPLICANT, "Supply", true))
                .isEqualTo("The case is waiting for you: “Supply”; it is due by Tuesday 10 March 2026.");
        assertThat(why(Reason.APPLICANT, "Supply", false)).startsWith("The case is waiting for the applicant: “Su");
    }

    @Test
    void aStepThatRunsByItselfIsNamedIfItHasAName() {
        assertThat(why(Reason.STUCK, "Check", true)).startsWith("The automatic step “Check” has failed");
        assertThat(why(Reason.STUCK, "", true)).startsWith("An automatic step has failed");
        assertThat(why(Reason.SYSTEM, "Pay", true)).isEqualTo("The case is waiting for another system to do “Pay”.");
        assertThat(why(Reason.SYSTEM, "", true)).endsWith("an automatic step, a message or a set date.");
    }

    @Test
    void aSuspendedCaseSaysSoAndNoDateOfItsTask() {
        assertThat(why(Reason.SUSPENDED, "Supply", true))
                .isEqualTo("The office has suspended the case, so work is stopped until it is resumed.");
    }

    private String why(Reason reason, String step, boolean mine) {
        Waiting waiting = new Waiting(reason, "est:1", step, step, "", 0, 0, Optional.of(DUE), mine);
        return words.why(waiting, step, Optional.empty());
    }

    private static Standing paused(boolean pastPromise) {
        return new Standing(
                State.PAUSED,
                DUE,
                DUE,
                pastPromise,
                false,
                Optional.empty(),
                Optional.empty(),
                List.of(),
                false,
                false,
                Map.of(),
                new Powers(List.of(), false, false));
    }
}
