package org.chancery.processes.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.workbench.ScenarioService;
import org.chancery.engine.fixtures.TestEngines;
import org.chancery.processes.ShippedPacks;
import org.chancery.processes.StandardFieldChecks;
import org.chancery.rules.LegalClock;
import org.chancery.rules.TestCalendar;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Runs the scenarios bundled with the services, using the same call as the analyst's screen. */
class ShippedScenariosTest {

    private static final Actor ANALYST = new Actor("p-analyst", "it", Set.of(Actor.Role.ANALYST), Set.of());
    private static final LegalClock LEGAL = TestCalendar.legalClock();
    private static final ServiceBundle REGISTRATION_SERVICE =
            ShippedPacks.demoBundle(ShippedPacks.BUSINESS_REGISTRATION, LEGAL);

    private static Engine engine;

    /** Starts long after the scenarios' dates, when their future birth dates are already in the past. */
    @BeforeAll
    static void open() {
        Clock clock = new MovableClock(Instant.parse("2026-12-28T00:00:00Z"));
        engine = TestEngines.startInMemory(clock, List.of(REGISTRATION_SERVICE), StandardFieldChecks.all(clock, LEGAL));
    }

    @AfterAll
    static void close() {
        engine.close();
    }

    @Test
    void businessRegistrationScenariosPassAndCoverEveryPath() throws IOException {
        ScenarioService.Report report = ScenarioEngineFixture.runShipped(engine, REGISTRATION_SERVICE);
        assertThat(report.reached().parts()).containsAll(report.reachable().parts());
    }

    @Test
    void scenarioPausesAndExtendsTheLegalClock() {
        ModelFiles files = ModelFiles.read(REGISTRATION_SERVICE.resources())
                .with(REGISTRATION_SERVICE.scenarios())
                .with(Map.of("own.scenario", """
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
        ScenarioService.Report report = engine.service(ScenarioService.class)
                .run(ANALYST, files, Set.of("own.scenario"), (result, left) -> true);
        assertThat(report.results().getFirst().failure()).isEmpty();
    }
}
