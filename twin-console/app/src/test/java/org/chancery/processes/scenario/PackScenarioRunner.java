package org.chancery.processes.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.workbench.ScenarioService;
import org.chancery.engine.workbench.OfflineWorkbench;
import org.chancery.processes.ShippedPacks;
import org.chancery.processes.StandardFieldChecks;
import org.chancery.rules.LegalClock;

/** Checks a pack and runs its scenarios with a witness, in a sandbox that has the features on the class path. */
public final class PackScenarioRunner {

    private static final Clock CLOCK = Clock.fixed(Instant.parse("2026-11-23T01:00:00Z"), ZoneOffset.UTC);
    private static final LegalClock LEGAL = LegalClock.china();

    private PackScenarioRunner() {}

    /** Returns a sandbox with only the services that the pack needs, because each one slows down every scenario. */
    public static OfflineWorkbench newWorkbench(ModelFiles pack, ModelFiles... further) {
        List<ServiceBundle> bundle = List.of(ShippedPacks.bundle(pack, LEGAL));
        List<ModelFiles> others = new ArrayList<>(ShippedPacks.findMissing(bundle));
        others.addAll(requiredByFeatures());
        others.addAll(List.of(further));
        return new OfflineWorkbench(CLOCK, bundle, StandardFieldChecks.all(CLOCK, LEGAL), others);
    }

    /** Returns the packs that every service needs because of a feature on the class path: the follow-up of ratings. */
    public static List<ModelFiles> requiredByFeatures() {
        return Stream.of(ShippedPacks.files("service-rating"))
                .filter(ShippedPacks.available()::contains)
                .toList();
    }

    /** Asserts that the pack has no errors, that it has scenarios, and that all of them pass. */
    public static ScenarioService.Report assertPasses(ModelFiles pack) {
        try (OfflineWorkbench workbench = newWorkbench(pack)) {
            assertThat(workbench.check(pack).errors()).isEmpty();

            ScenarioService.Report report = workbench.test(pack, Locale.ENGLISH, result -> {});

            assertThat(report.results())
                    .isNotEmpty()
                    .allSatisfy(result ->
                            assertThat(result.failure()).as(result.file()).isEmpty());
            return report;
        }
    }

    /** Also asserts that the scenarios reach every step, every flow, and every row of a decision table. */
    public static void assertCovered(ModelFiles pack) {
        assertCovered(pack, "");
    }

    /** @param untracedRows the ids of exactly the rows that are not reached, separated by spaces */
    public static void assertCovered(ModelFiles pack, String untracedRows) {
        ScenarioService.Report report = assertPasses(pack);

        assertThat(report.reachable().parts())
                .filteredOn(part -> !report.reached().parts().contains(part))
                .extracting(ScenarioService.Part::id)
                .containsExactlyInAnyOrder(untracedRows.isEmpty() ? new String[0] : untracedRows.split(" "));
    }
}
