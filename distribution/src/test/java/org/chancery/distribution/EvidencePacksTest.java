package org.chancery.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.contentOf;

import java.util.HashMap;
import java.util.Map;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.spi.scenario.ScenarioActors;
import org.chancery.features.attestations.SimulatedDevice;
import org.chancery.processes.ShippedPacks;
import org.chancery.processes.scenario.PackScenarioRunner;
import org.chancery.testkit.GeneratedPage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the shipped packs that use signatures and endorsements. No feature's own tests have all their modules. */
class EvidencePacksTest {

    @ParameterizedTest
    @ValueSource(strings = {"judicial-evidence", "cross-border-endorsement"})
    void scenariosPassWithAWitnessAndReachEveryStepAndRule(String name) {
        PackScenarioRunner.assertCovered(ShippedPacks.files(name));
    }

    /** The rows of its access policy leave no trace. */
    @Test
    void vaultScenariosPassWithAWitnessAndReachEveryStep() {
        PackScenarioRunner.assertCovered(ShippedPacks.files("data-vault"), "consented otherwise");
    }

    @Test
    void saleIsRefundedOnlyIfTheBuyersKeyWasLostBeforeItSigned() {
        Map<String, String> files =
                new HashMap<>(ShippedPacks.files("property-transfer").texts());
        String sale = files.get("acceptance.scenario");
        String keyId = new SimulatedDevice(ScenarioActors.named("party:buyer").personId())
                .sign(new byte[0], false)
                .keyId();
        String lossReported = sale.substring(0, sale.indexOf("the bank is down")) + """
                2 hours pass
                register identity-keys contains %s
                    blockedFrom = 2026-11-23T%s:00+08:00
                the witnesses confirm the case
                %s
                """;
        files.keySet().removeIf(name -> name.endsWith(ModelFiles.SCENARIO) && !name.startsWith("usual."));
        files.put("before.scenario", lossReported.formatted(keyId, "08:00", """
                fact obstacle is key-blocked
                status is REFUSED
                the bank executes the orders
                the bank has paid 1318400 to 6200000000000001"""));
        files.put("after.scenario", lossReported.formatted(keyId, "10:00", "status is GRANTED"));
        files.put(
                "identity-keys.register",
                contentOf(
                        GeneratedPage.repositoryRoot()
                                .resolve("process-models/identity-keys/identity-keys.register")
                                .toFile(),
                        UTF_8));

        PackScenarioRunner.assertPasses(ModelFiles.of(files));
    }
}
