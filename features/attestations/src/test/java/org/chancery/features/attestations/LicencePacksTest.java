package org.chancery.features.attestations;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.workbench.ScenarioService;
import org.chancery.engine.workbench.OfflineWorkbench;
import org.chancery.processes.ShippedPacks;
import org.chancery.processes.StandardFieldChecks;
import org.chancery.rules.LegalClock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the shipped packs that issue licences, recognise them and manage signing keys. */
class LicencePacksTest {

    private static final Clock CLOCK = Clock.fixed(Instant.parse("2026-11-23T01:00:00Z"), ZoneOffset.UTC);
    private static final LegalClock LEGAL = LegalClock.china();

    @ParameterizedTest
    @ValueSource(strings = {"e-licence", "cross-region-recognition", "identity-keys"})
    void scenariosPassWithAWitnessAndReachEveryStepAndRule(String name) {
        ModelFiles pack = ShippedPacks.files(name);
        List<ServiceBundle> bundle = List.of(ShippedPacks.bundle(pack, LEGAL));
        ScenarioService.Report report;
        // One workbench for each pack, because every deployed service slows down every scenario.
        try (OfflineWorkbench workbench = new OfflineWorkbench(
                CLOCK, bundle, StandardFieldChecks.all(CLOCK, LEGAL), ShippedPacks.findMissing(bundle))) {
            assertThat(workbench.check(pack).errors()).isEmpty();
            report = workbench.test(pack, Locale.ENGLISH, result -> {});
        }

        assertThat(report.results())
                .isNotEmpty()
                .allSatisfy(
                        result -> assertThat(result.failure()).as(result.file()).isEmpty());
        assertThat(report.reached().parts()).containsAll(report.reachable().parts());
    }
}
