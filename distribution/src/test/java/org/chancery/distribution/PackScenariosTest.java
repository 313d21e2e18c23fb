package org.chancery.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import java.io.File;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.PackManifest;
import org.chancery.engine.api.workbench.ModelCheckService;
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
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the scenarios of every pack in {@code process-models}, with a witness and all features. */
class PackScenariosTest {

    private static final Clock CLOCK = Clock.fixed(Instant.parse("2026-11-23T01:00:00Z"), ZoneOffset.UTC);
    private static final LegalClock LEGAL = LegalClock.china();

    /** The rows that leave no trace: of access policies, of decisions on personal data, and those that raise no alert. */
    private static final Map<String, String> UNTRACED_ROWS = Map.of(
            "data-protection", "custodian consented emergency otherwise",
            "data-sharing", "custodian statutory-duty otherwise",
            "data-vault", "consented otherwise",
            "industrial-fund", "payment-otherwise round-trip-otherwise idle-otherwise",
            "provident-fund", "overdue outstanding loan-couple loan-single withdrawal-couple withdrawal-single");

    /** Compares with a variable, so the model check warns that it cannot look for gaps. */
    private static final String COMPUTED_TABLE = "evl-lateness.dmn";

    static Stream<String> packs() {
        File[] directories = GeneratedPage.repositoryRoot()
                .resolve("process-models")
                .toFile()
                .listFiles(directory -> new File(directory, PackManifest.FILE).isFile());
        return Stream.of(directories).map(File::getName).sorted();
    }

    @ParameterizedTest
    @MethodSource("packs")
    void scenariosPassAndReachEveryStepAndRule(String name) {
        ScenarioService.Report report = assertPasses(ShippedPacks.files(name));

        assertThat(report.reachable().parts())
                .filteredOn(part -> !report.reached().parts().contains(part))
                .extracting(ScenarioService.Part::id)
                .containsExactlyInAnyOrder(
                        UNTRACED_ROWS.containsKey(name) ? UNTRACED_ROWS.get(name).split(" ") : new String[0]);
    }

    @Test
    void sellerSeesThatTheRegisterWasReadAndTheBankGotTheirAccount() {
        Map<String, String> files =
                new HashMap<>(ShippedPacks.files("property-transfer").texts());
        files.keySet()
                .removeIf(name -> name.endsWith(ModelFiles.SCENARIO) && !name.matches("(usual|co-owned-home)\\..*"));
        files.merge("co-owned-home.scenario", """
                the bank executes the orders
                the tracker shows READ of holderId,holderName by land
                the tracker shows READ of #bankAccount by bank
                """, String::concat);

        assertThat(assertPasses(ModelFiles.of(files)).results()).hasSize(1);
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

    /** Uses a sandbox with only the services that the pack needs, because each one slows down every scenario. */
    private static ScenarioService.Report assertPasses(ModelFiles pack) {
        List<ServiceBundle> bundle = List.of(ShippedPacks.bundle(pack, LEGAL));
        List<ModelFiles> others = new ArrayList<>(ShippedPacks.findMissing(bundle));
        others.addFirst(ShippedPacks.files("service-rating")); // the feature ratings requires it
        try (OfflineWorkbench workbench =
                new OfflineWorkbench(CLOCK, bundle, StandardFieldChecks.all(CLOCK, LEGAL), others)) {
            ModelCheckService.Result check = workbench.check(pack);
            assertThat(check.errors()).isEmpty();
            assertThat(check.warnings()).allMatch(warning -> warning.resource().equals(COMPUTED_TABLE));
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
