package org.chancery.features.voting;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.workbench.OfflineWorkbench;
import org.chancery.processes.ShippedPacks;
import org.chancery.processes.StandardFieldChecks;
import org.chancery.rules.LegalClock;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks faulty copies of the pack {@code e-voting}. */
class VotingPackTest {

    private static final Clock CLOCK = Clock.fixed(Instant.parse("2026-11-23T01:00:00Z"), ZoneOffset.UTC);
    private static final LegalClock LEGAL = LegalClock.china();
    private static final ModelFiles PACK = ShippedPacks.files("e-voting");

    @AutoClose
    private static final OfflineWorkbench WORKBENCH = new OfflineWorkbench(
            CLOCK, ShippedPacks.bundlesFor("voting", LEGAL), StandardFieldChecks.all(CLOCK, LEGAL), List.of());

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "trusteesNeeded" value="5"    | "trusteesNeeded" value="10"         | model.template.trusteesNeeded
            "trusteesNeeded" value="5"    | "trusteesNeeded" value="1"          | model.template.trusteesNeeded
            "checkingGroup" value="audit" | "checkingGroup" value="civil"       | model.template.checkingGroup
            "rollRegister" value="voters" | "rollRegister" value="vote-results" | election.roll
            "rollRegister" value="voters" | "rollRegister" value="unknown"      | election.roll
            ${collectBallots}             | ${readDate}                         | election.step-order
            """)
    void deploymentRefusesAnElectionThatCouldNotRun(String right, String wrong, String code) {
        ModelFiles faulty = PACK.with(
                Map.of("e-voting.bpmn", PACK.texts().get("e-voting.bpmn").replace(right, wrong)));

        assertThat(WORKBENCH.check(faulty).errors()).extracting(Finding::code).contains(code);
    }
}
