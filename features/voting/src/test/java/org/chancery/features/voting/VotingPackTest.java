package org.chancery.features.voting;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.workbench.OfflineWorkbench;
import org.chancery.processes.ShippedPacks;
import org.chancery.processes.scenario.PackScenarioRunner;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the pack {@code e-voting}, and checks faulty copies of it. */
class VotingPackTest {

    private static final ModelFiles PACK = ShippedPacks.files("e-voting");

    @AutoClose
    private static final OfflineWorkbench WORKBENCH = PackScenarioRunner.newWorkbench(PACK);

    @Test
    void scenariosPassWithAWitnessAndReachEveryStepAndRule() {
        PackScenarioRunner.assertCovered(PACK);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "trusteesNeeded" value="2"    | "trusteesNeeded" value="4"          | model.template.trusteesNeeded
            "trusteesNeeded" value="2"    | "trusteesNeeded" value="1"          | model.template.trusteesNeeded
            "minimumBallots" value="5"    | "minimumBallots" value="1"          | model.template.minimumBallots
            "minimumBallots" value="5"    | "minimumBallots" value="4"          | model.template.minimumBallots
            "checkingGroup" value="audit" | "checkingGroup" value="civil"       | model.template.checkingGroup
            "rollRegister" value="voters" | "rollRegister" value="vote-results" | election.roll
            "rollRegister" value="voters" | "rollRegister" value="unknown"      | election.roll
            voterCommunity=community      | street=community                    | election.roll
            ${collectBallots}             | ${readDate}                         | election.step-order
            """)
    void deploymentRefusesAnElectionThatCouldNotRun(String right, String wrong, String code) {
        ModelFiles faulty = PACK.with(
                Map.of("e-voting.bpmn", PACK.texts().get("e-voting.bpmn").replace(right, wrong)));

        assertThat(WORKBENCH.check(faulty).errors()).extracting(Finding::code).contains(code);
    }
}
