package org.chancery.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.workbench.ScenarioService;
import org.chancery.engine.fixtures.ValidatingMember;
import org.chancery.engine.workbench.OfflineWorkbench;
import org.chancery.processes.ShippedPacks;
import org.chancery.processes.scenario.PackScenarioRunner;
import org.chancery.rules.LegalClock;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A member rejects no record of any shipped scenario, even if nearly every service and department has its own organisation (I14). */
@Tag(Suite.FAULTS)
class ShippedScenariosValidationIT {
    /**
     * The services that the how-to leaves with the portal. Also two departments in whose name the scenarios' citizen applies,
     * which no real account could.
     */
    private static final Set<String> WITH_PORTAL = Stream.concat(
                    Stream.of(
                                    "identity-proofing identity-change chain-governance governance-audit governance-capacity governance-keys governance-plan appeal evl budget-audit fund-investigation public-tender tender-amendment tender-bid tender-objection"
                                            .split(" "))
                            .map("service:"::concat),
                    Stream.of("staff", "court"))
            .collect(Collectors.toSet());

    static Stream<Named<ModelFiles>> packs() {
        return ShippedPacks.available().stream()
                .filter(pack -> !pack.filterBySuffix(ModelFiles.SCENARIO).isEmpty())
                .map(pack ->
                        Named.of(ShippedPacks.bundle(pack, LegalClock.china()).name(), pack));
    }

    @ParameterizedTest
    @MethodSource("packs")
    void honestRecordsAreValid(ModelFiles pack, @TempDir Path directory) {
        List<String> violations = new ArrayList<>();
        try (OfflineWorkbench workbench = PackScenarioRunner.newWorkbench(pack, ratedService(pack))) {
            ScenarioService.Report report = workbench.test(
                    pack,
                    Locale.ENGLISH,
                    // The rules for another organisation's users differ from those for the executor's own.
                    result -> Stream.<Predicate<String>>of(WITH_PORTAL::contains, _ -> true)
                            .flatMap(withPortal ->
                                    ValidatingMember.findViolations(workbench.ledger(), directory, withPortal).stream())
                            .forEach(violation -> violations.add(result.file() + ", " + violation)));

            assertThat(report.results())
                    .isNotEmpty()
                    .allSatisfy(result ->
                            assertThat(result.failure()).as(result.file()).isEmpty());
        }
        assertThat(violations).isEmpty();
    }

    /** The scenarios of the ratings' follow-up rate a business registration. */
    private static ModelFiles[] ratedService(ModelFiles pack) {
        return pack.equals(ShippedPacks.files("service-rating"))
                ? new ModelFiles[] {ShippedPacks.files(ShippedPacks.BUSINESS_REGISTRATION)}
                : new ModelFiles[0];
    }
}
