package org.chancery.features.exchange;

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
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the shipped packs that use connectors, offers and feeds. */
class ExchangePacksTest {

    private static final Clock CLOCK = Clock.fixed(Instant.parse("2026-11-23T01:00:00Z"), ZoneOffset.UTC);
    private static final LegalClock LEGAL = LegalClock.china();

    /** @param untraced the rows of access policies and of decisions on personal data, which leave no trace */
    @ParameterizedTest
    @CsvSource({
        "data-sharing, custodian statutory-duty otherwise",
        "provident-fund, overdue outstanding loan-couple loan-single withdrawal-couple withdrawal-single",
        "tax-audit, ''",
        "zero-material, ''"
    })
    void scenariosPassWithAWitnessAndReachEveryStepAndRule(String name, String untraced) {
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
        assertThat(report.reachable().parts())
                .filteredOn(part -> !report.reached().parts().contains(part))
                .extracting(part -> part.id())
                .containsExactlyInAnyOrder(untraced.isEmpty() ? new String[0] : untraced.split(" "));
    }
}
