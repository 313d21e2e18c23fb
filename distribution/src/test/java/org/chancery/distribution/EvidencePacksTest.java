package org.chancery.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.workbench.ScenarioService;
import org.chancery.engine.spi.scenario.ScenarioActors;
import org.chancery.engine.workbench.OfflineWorkbench;
import org.chancery.features.attestations.SimulatedDevice;
import org.chancery.processes.ShippedPacks;
import org.chancery.processes.StandardFieldChecks;
import org.chancery.rules.LegalClock;
import org.chancery.testkit.GeneratedPage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the shipped packs that use signatures and endorsements. No feature's own tests have all their modules. */
class EvidencePacksTest {

    private static final Clock CLOCK = Clock.fixed(Instant.parse("2026-11-23T01:00:00Z"), ZoneOffset.UTC);
    private static final LegalClock LEGAL = LegalClock.china();

    @ParameterizedTest
    @ValueSource(strings = {"judicial-evidence", "cross-border-endorsement"})
    void scenariosPassWithAWitnessAndReachEveryStepAndRule(String name) {
        ScenarioService.Report report = assertPasses(ShippedPacks.files(name));

        assertThat(report.reached().parts()).containsAll(report.reachable().parts());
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

        assertPasses(ModelFiles.of(files));
    }

    private static ScenarioService.Report assertPasses(ModelFiles pack) {
        List<ServiceBundle> bundle = List.of(ShippedPacks.bundle(pack, LEGAL));
        List<ModelFiles> others = new ArrayList<>(ShippedPacks.findMissing(bundle));
        others.add(ShippedPacks.files("service-rating")); // the module ratings requires it
        try (OfflineWorkbench workbench =
                new OfflineWorkbench(CLOCK, bundle, StandardFieldChecks.all(CLOCK, LEGAL), others)) {
            assertThat(workbench.check(pack).errors()).isEmpty();
            ScenarioService.Report report = workbench.test(pack, Locale.ENGLISH, result -> {});
            assertThat(report.results())
                    .isNotEmpty()
                    .filteredOn(result -> result.failure().isPresent())
                    .extracting(
                            result -> result.file() + ": " + result.failure().orElseThrow())
                    .isEmpty();
            return report;
        }
    }
}
