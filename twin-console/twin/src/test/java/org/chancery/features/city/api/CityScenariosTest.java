package org.chancery.features.city.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.stream.Stream;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.workbench.ScenarioService;
import org.chancery.engine.workbench.OfflineWorkbench;
import org.chancery.processes.ShippedPacks;
import org.chancery.processes.scenario.PackScenarioRunner;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the shipped packs of the city. */
class CityScenariosTest {

    static Stream<Named<ModelFiles>> packs() {
        return ShippedPacks.available().stream()
                .filter(pack -> pack.manifest().orElseThrow().modules().contains("city"))
                .map(pack -> Named.of(pack.manifest().orElseThrow().process(), pack));
    }

    @ParameterizedTest
    @MethodSource("packs")
    void scenariosPassAndCoverEveryPath(ModelFiles pack) {
        try (OfflineWorkbench workbench = PackScenarioRunner.newWorkbench(pack)) {
            var checked = workbench.check(pack);
            assertThat(checked.errors()).isEmpty();
            assertThat(checked.warnings()).isEmpty();
            ScenarioService.Report report = workbench.test(pack, Locale.ENGLISH, result -> {});

            assertThat(report.results())
                    .isNotEmpty()
                    .allSatisfy(result ->
                            assertThat(result.failure()).as(result.file()).isEmpty());
            for (String process : pack.filterBySuffix(".bpmn").keySet()) {
                assertThat(report.reached().forFile(process).ids())
                        .containsExactlyElementsOf(
                                report.reachable().forFile(process).ids());
            }
        }
    }
}
