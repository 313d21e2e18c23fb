package org.chancery.processes.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.Actor;
import org.chancery.engine.Checks;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.EngineNode;
import org.chancery.engine.ModelFiles;
import org.chancery.engine.Scenarios;
import org.chancery.engine.Scenarios.Part;
import org.chancery.engine.ServiceBundle;
import org.chancery.engine.trial.InMemoryLedger;
import org.chancery.engine.trial.KeysInMemory;
import org.chancery.processes.city.CityServices;
import org.chancery.processes.est.EstChecks;
import org.chancery.processes.est.EstService;
import org.chancery.processes.evl.EvlService;
import org.chancery.rules.LegalClock;
import org.chancery.rules.TestCalendar;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Runs the scenarios bundled with the services, using the same call as the analyst's screen. */
class ShippedScenariosTest {

    private static final Actor ANALYST = new Actor("p-analyst", "it", Set.of(Actor.Role.ANALYST), Set.of());
    private static final LegalClock LEGAL = TestCalendar.legalClock();
    private static final ServiceBundle EST = EstService.bundle(LEGAL);
    private static final ServiceBundle EVL = EvlService.bundle(LEGAL);

    private static Engine engine;

    /** Starts long after the scenarios' dates, when their future birth dates are already in the past. */
    @BeforeAll
    static void open() {
        Clock clock = new MovableClock(Instant.parse("2026-12-28T00:00:00Z"));
        EngineConfig config = new EngineConfig(
                "engine-1",
                new EngineConfig.Database.Memory(),
                clock,
                List.of(EVL, EST),
                EstChecks.all(clock, LEGAL),
                false);
        engine = EngineNode.start(config, new InMemoryLedger(), new KeysInMemory());
    }

    @AfterAll
    static void close() {
        engine.close();
    }

    @Test
    void thoseOfP01HoldAndTakeEveryWay() throws IOException {
        Scenarios.Report report = run(EST);
        assertThat(report.reached().in("est.bpmn").ids())
                .containsExactlyElementsOf(report.whole().in("est.bpmn").ids());
        assertThat(report.reached().parts())
                .contains(new Part("est-completeness.dmn", Part.Kind.RULE, "name-taken-first"))
                .doesNotContain(new Part("est-invoice-quota.dmn", Part.Kind.RULE, "general-high"));
    }

    @Test
    void thoseOfP25HoldBesideP01InForce() throws IOException {
        assertThat(run(EVL).reached().parts()).extracting(Part::file).containsOnly("evl.bpmn", "evl-screening.dmn");
    }

    @Test
    void thoseOfTheCityAreCleanAndTakeEveryWay() throws IOException {
        for (ServiceBundle service : CityServices.bundles(LEGAL)) {
            assertThat(engine.workbench().checks().of(ANALYST, ModelFiles.read(service.resources())))
                    .isEqualTo(new Checks.Verdict(List.of(), List.of()));
            Scenarios.Report report = run(service);
            String process = service.name() + ".bpmn";
            assertThat(report.reached().in(process).ids())
                    .containsExactlyElementsOf(report.whole().in(process).ids());
        }
    }

    @Test
    void aScenarioPausesAndExtendsTheLegalClock() {
        ModelFiles files =
                ModelFiles.read(EST.resources()).with(EST.scenarios()).with(Map.of("own.scenario", """
                it is 2026-11-23 09:00
                the applicant files as usual
                amr pauses the clock for INSPECTION
                the applicant is told PAUSED
                2 days pass
                markPromised never happened
                amr resumes the clock
                promised by 2026-11-25 close
                amr extends the deadline
                due by law 2026-12-02 close
                """));
        Scenarios.Report report =
                engine.workbench().scenarios().run(ANALYST, files, Set.of("own.scenario"), (result, left) -> true);
        assertThat(report.results().getFirst().failure()).isEmpty();
    }

    private static Scenarios.Report run(ServiceBundle service) throws IOException {
        try (Stream<Path> folder =
                Files.list(Path.of("src/main/resources/org/chancery/processes", service.name(), "scenarios"))) {
            assertThat(folder.map(file -> file.getFileName().toString()))
                    .as("each file is shipped")
                    .isSubsetOf(service.scenarios().keySet());
        }
        ModelFiles files = ModelFiles.read(service.resources()).with(service.scenarios());
        Scenarios.Report report = engine.workbench().scenarios().run(ANALYST, files);
        assertThat(report.results())
                .hasSameSizeAs(EngineOffice.scenarios(service))
                .allSatisfy(
                        result -> assertThat(result.failure()).as(result.file()).isEmpty());
        return report;
    }
}
