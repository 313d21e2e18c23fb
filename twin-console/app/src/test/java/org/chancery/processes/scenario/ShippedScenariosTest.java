package org.chancery.processes.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.console.RegistrationCaseFixture;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.account.AssuranceRequirement;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.cases.PartyService;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.workbench.ScenarioService;
import org.chancery.engine.fixtures.TestActors;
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
        Clock clock = new MovableClock(Instant.parse("2026-12-14T00:00:00Z"));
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
    void clerkWhoAppliesAtTheCounterDoesNotConfirmForTheFounder() {
        Actor clerk = TestActors.person("p-counter", "amr", Actor.Role.CLERK, "amr-counter");

        String number = engine.cases()
                .startOnBehalf(clerk, founder(), "est", RegistrationCaseFixture.application("代办有限公司"), "counter");

        assertThat(engine.cases().view(founder(), number).tokens()).contains("witness");
    }

    @Test
    void namedPersonCannotConfirmWithAnAccountThatIsNotVerified() {
        Map<String, Object> form = new HashMap<>(RegistrationCaseFixture.application("冒名有限公司"));
        form.put("directors", List.of(Map.of("directorName", "何雨桐", "directorId", "650102199208154026")));
        form.put("confirmWay", "online");
        String number = engine.cases().start(founder(), "est", form, "impostor");
        Actor impostor = new Actor("p-impostor", Actor.PUBLIC, Set.of(Actor.Role.APPLICANT), Set.of());
        PartyService parties = engine.service(PartyService.class);
        parties.join(
                impostor,
                number,
                parties.list(founder(), number).getFirst().invitation().orElseThrow());
        String task = engine.tasks().inbox(impostor, number).getFirst().id();

        assertThatThrownBy(() -> engine.tasks()
                        .complete(
                                impostor,
                                task,
                                Map.of(
                                        "person1Name",
                                        "何雨桐",
                                        "person1Id",
                                        "650102199208154026",
                                        "person1Answer",
                                        "confirm")))
                .hasMessageContaining(AssuranceRequirement.UNVERIFIED);
    }

    private static Actor founder() {
        Actor founder = new Actor("p-founder", Actor.PUBLIC, Set.of(Actor.Role.APPLICANT), Set.of());
        TestActors.verify(
                engine, founder, RegistrationCaseFixture.FOUNDER_NAME, RegistrationCaseFixture.FOUNDER_NUMBER);
        return founder;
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
