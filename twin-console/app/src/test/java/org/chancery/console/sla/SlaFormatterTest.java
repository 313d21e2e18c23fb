package org.chancery.console.sla;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.MessageBundles;
import org.chancery.engine.api.sla.SlaService.AllowedActions;
import org.chancery.engine.api.sla.SlaService.SlaStatus;
import org.chancery.engine.api.sla.SlaService.State;
import org.chancery.engine.api.sla.SlaService.WaitState;
import org.chancery.engine.api.sla.SlaService.WaitState.Reason;
import org.chancery.rules.LegalClock;
import org.junit.jupiter.api.Test;

class SlaFormatterTest {

    private static final Instant DUE = Instant.parse("2026-03-10T10:00:00Z");

    private final SlaFormatter formatter = new SlaFormatter(
            new MessageBundles(List.of("org.chancery.console.messages")),
            new DateTimeFormats(LegalClock.SHANGHAI),
            MessageBundles.ENGLISH);

    @Test
    void pausedCaseThatWasLateSaysBoth() {
        assertThat(formatter.state(paused(false))).isEqualTo("Clock paused");
        assertThat(formatter.state(paused(true))).isEqualTo("Later than promised, clock paused");
    }

    @Test
    void applicantSeesTheirOwnDeadline() {
        assertThat(waitingMessage(Reason.APPLICANT, "Supply", true))
                .isEqualTo("The case is waiting for you: “Supply”; it is due by Tuesday 10 March 2026.");
        assertThat(waitingMessage(Reason.APPLICANT, "Supply", false))
                .startsWith("The case is waiting for the applicant: “Su");
    }

    @Test
    void waitingTemplateHasItsOwnSentence() {
        WaitState waiting =
                new WaitState(Reason.SYSTEM, "est:1", "final", "", "", 0, 0, Optional.empty(), true, "awaitFinality");

        assertThat(formatter.describeWaiting(waiting, "Wait", Optional.empty())).contains("waiting for the witnesses");
    }

    @Test
    void stepThatRunsByItselfIsReportedIfItHasAName() {
        assertThat(waitingMessage(Reason.STUCK, "Check", true)).startsWith("The automatic step “Check” has failed");
        assertThat(waitingMessage(Reason.STUCK, "", true)).startsWith("An automatic step has failed");
        assertThat(waitingMessage(Reason.SYSTEM, "Pay", true))
                .isEqualTo("The case is waiting for another system to do “Pay”.");
        assertThat(waitingMessage(Reason.SYSTEM, "", true)).endsWith("an automatic step, a message or a set date.");
    }

    @Test
    void suspendedCaseSaysSoAndNoDateOfItsTask() {
        assertThat(waitingMessage(Reason.SUSPENDED, "Supply", true))
                .isEqualTo("The office has suspended the case, so work is stopped until it is resumed.");
    }

    private String waitingMessage(Reason reason, String step, boolean mine) {
        WaitState waiting = new WaitState(reason, "est:1", step, step, "", 0, 0, Optional.of(DUE), mine, "");
        return formatter.describeWaiting(waiting, step, Optional.empty());
    }

    private static SlaStatus paused(boolean pastPromise) {
        return new SlaStatus(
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
                new AllowedActions(List.of(), false, false));
    }
}
