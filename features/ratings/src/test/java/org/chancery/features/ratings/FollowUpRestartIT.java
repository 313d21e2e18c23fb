package org.chancery.features.ratings;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.audit.conformance.ConformanceFinding;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.admin.ProcessAdminService;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.fixtures.RetryingClient;
import org.chancery.processes.ShippedPacks;
import org.chancery.processes.StandardFieldChecks;
import org.chancery.processes.scenario.MovableClock;
import org.chancery.processes.scenario.ScenarioEngineFixture;
import org.chancery.rules.LegalClock;
import org.chancery.rules.TestCalendar;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator cannot make a late follow-up punctual by restarting it. */
@Tag(Suite.CLUSTER)
class FollowUpRestartIT {

    private static final Actor OPERATOR = new Actor("p-operator", "it", Set.of(Actor.Role.PROCESS_OPERATOR), Set.of());

    @Test
    void missedFollowUpLimitStaysMissedAfterARestart(@TempDir Path data) {
        MovableClock clock = new MovableClock(Instant.parse("2026-10-12T01:00:00Z"));
        LegalClock legal = TestCalendar.legalClock();
        List<ServiceBundle> services = List.of(
                ShippedPacks.demoBundle(ShippedPacks.BUSINESS_REGISTRATION, legal),
                ShippedPacks.bundlesFor("ratings", legal).getFirst());
        try (var fixture = new ScenarioEngineFixture(data, clock, services, StandardFieldChecks.all(clock, legal))) {
            fixture.startScenario(Set.of());
            fixture.submit(ScenarioEngineFixture.defaultApplication());
            fixture.complete(
                    "amr",
                    "register",
                    Map.of("registrarDecision", "refuse", "refusalGround", "art-20", "registrarNote", "不符"));
            fixture.continueWith("the applicant rates it DISSATISFIED");
            String number = fixture.snapshots().getLast().number();
            List<Optional<Instant>> dates = List.of(fixture.promised(), fixture.statutory());
            clock.move(fixture.statutory().orElseThrow().plusSeconds(1));
            ProcessAdminService admin = fixture.engine().processAdmin();

            new RetryingClient(Duration.ofSeconds(60))
                    .run(() -> admin.restart(
                            OPERATOR,
                            number,
                            admin.executionState(OPERATOR, number).tokens(),
                            ProcessAdminService.Reason.DEPARTMENT_ASKED));

            assertThat(List.of(fixture.promised(), fixture.statutory())).isEqualTo(dates);
            assertThat(admin.executionState(OPERATOR, number).tokens()).contains("contact");
            assertThat(fixture.conformanceFindings())
                    .allMatch(found -> found instanceof ConformanceFinding.Deviation deviation
                            && deviation.reason().contains("was changed manually"));
        }
    }
}
