package org.chancery.features.access;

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

/** Runs the shipped packs, and checks faulty copies of their policies. */
class DataProtectionPackTest {

    private static final ModelFiles PACK = ShippedPacks.files("data-protection");

    @AutoClose
    private static final OfflineWorkbench WORKBENCH = PackScenarioRunner.newWorkbench(PACK);

    /** The rows of the policy leave no trace. {@code EvidencePacksTest} runs the vault's pack, which uses seals. */
    @Test
    void scenariosPassWithAWitnessAndReachEveryStep() {
        PackScenarioRunner.assertCovered(PACK, "custodian consented emergency otherwise");
    }

    @Test
    void vaultNeedsARegisterOfIdentityNumbers() {
        ModelFiles pack = ShippedPacks.files("data-vault");
        String register = pack.texts().get("health-vault.register").replace(", \"check\": \"citizen-id\"", "");

        assertThat(WORKBENCH
                        .check(pack.with(Map.of("health-vault.register", register)))
                        .errors())
                .extracting(Finding::code)
                .contains("access.vault-register");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            health-summaries.access     | "register": "health-summaries" | "register": "companies" | access.target
            health-summaries.access     | "register": "health-summaries" | "service": "est"        | schema.misplaced
            health-summaries.access     | "sensitive"                    | "sensitiv"              | schema.unknown
            health-summaries.access     | ["psychiatry"]                 | ["psychology"]          | access.field
            health-summaries.access     | ["hospital"]                   | []                      | schema.too-few
            health-summaries.access     | health-summaries-policy        | other                   | access.decision
            health-summaries-policy.dmn | hitPolicy="FIRST"              | hitPolicy="COLLECT"     | access.decision
            health-summaries-policy.dmn | <text>consent<                 | <text>agreed<           | access.input
            """)
    void deploymentRefusesAPolicyThatCouldNotBeApplied(String file, String right, String wrong, String code) {
        ModelFiles faulty = PACK.with(Map.of(file, PACK.texts().get(file).replace(right, wrong)));

        assertThat(WORKBENCH.check(faulty).errors()).extracting(Finding::code).contains(code);
    }
}
