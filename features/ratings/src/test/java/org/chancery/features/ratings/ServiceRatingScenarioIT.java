package org.chancery.features.ratings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.model.ModelService;
import org.chancery.engine.api.notification.NotificationService;
import org.chancery.engine.api.sla.SlaPolicy;
import org.chancery.engine.api.sla.SlaService;
import org.chancery.engine.spi.scenario.ScenarioActors;
import org.chancery.features.ratings.RatingService.Exclusion;
import org.chancery.features.ratings.RatingService.Grade;
import org.chancery.processes.ShippedPacks;
import org.chancery.processes.StandardFieldChecks;
import org.chancery.processes.scenario.MovableClock;
import org.chancery.processes.scenario.ScenarioEngineFixture;
import org.chancery.rules.LegalClock;
import org.chancery.rules.TestCalendar;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs the service rating scenarios, each after a business registration case, on the real engine with a quorum of three
 * voters.
 */
@Tag(Suite.CLUSTER)
class ServiceRatingScenarioIT {

    private static final ServiceBundle RATING_SERVICE =
            ShippedPacks.bundlesFor("ratings", TestCalendar.legalClock()).getFirst();

    @TempDir
    static Path data;

    private static ScenarioEngineFixture fixture;

    @BeforeAll
    static void open() {
        MovableClock clock = new MovableClock(Instant.parse("2026-11-23T00:00:00Z"));
        LegalClock legal = TestCalendar.legalClock();
        fixture = new ScenarioEngineFixture(
                data,
                clock,
                List.of(ShippedPacks.demoBundle(ShippedPacks.BUSINESS_REGISTRATION, legal), RATING_SERVICE),
                StandardFieldChecks.all(clock, legal));
    }

    @AfterAll
    static void close() {
        if (fixture != null) {
            try (ScenarioEngineFixture open = fixture) {
                assertThat(open.conformanceFindings())
                        .as("all is lawful, and all is judged")
                        .isEmpty();
                assertThat(open.audit().differences()).isEmpty();
                assertThat(open.publicRecords()).doesNotContain("窗口", "13900000000");
            }
        }
    }

    @Test
    void publicCountMatchesAnIndependentLedgerCount() throws IOException {
        ScenarioEngineFixture.scenarios(RATING_SERVICE).forEach(file -> fixture.play(RATING_SERVICE, file));
        RatingService.Totals expected = new RatingService.Totals(
                "est",
                Map.of(Grade.VERY_SATISFIED, 1L, Grade.DISSATISFIED, 3L, Grade.VERY_DISSATISFIED, 1L),
                Map.of(Exclusion.MALICIOUS, 1L),
                3,
                1);
        assertThat(fixture.engine().service(RatingService.class).totals()).containsExactly(expected);
        assertThat(countRatings(fixture.publicRecords())).isEqualTo(expected);
        assertThat(expected.open()).isZero();
        for (String number : followUps()) {
            assertThatThrownBy(() -> fixture.engine().cases().view(ScenarioActors.named("amr"), number))
                    .isInstanceOf(EngineException.NotFound.class);
        }
    }

    private static List<String> followUps() {
        List<String> numbers = fixture.engine().cases().list(ScenarioActors.named("hotline"), "", 0, 100).stream()
                .map(CaseService.Summary::number)
                .toList();
        assertThat(numbers).hasSize(4).allMatch(number -> number.startsWith("EVL-"));
        return numbers;
    }

    private static RatingService.Totals countRatings(String records) throws IOException {
        Map<Grade, Long> grades = new HashMap<>();
        Map<Exclusion, Long> excluded = new HashMap<>();
        Map<Boolean, Long> inTime = new HashMap<>();
        for (String record : records.split("\n")) {
            for (JsonNode transition : JsonMapper.builderWithJackson2Defaults()
                    .build()
                    .readTree(record)
                    .path("transitions")) {
                if (transition.path("type").asString().equals("rated")) {
                    grades.merge(Grade.valueOf(transition.get("grade").asString()), 1L, Long::sum);
                } else if (transition.path("type").asString().equals("rating-settled")) {
                    inTime.merge(transition.get("inTime").asBoolean(), 1L, Long::sum);
                    if (transition.has("excluded")) {
                        excluded.merge(
                                Exclusion.valueOf(transition.get("excluded").asString()), 1L, Long::sum);
                    }
                }
            }
        }
        return new RatingService.Totals("est", grades, excluded, inTime.get(true), inTime.get(false));
    }

    /** Tested here because it needs a calendar, which the engine's notification tests lack. */
    @Test
    void applicantIsNotifiedOfPauseResumptionAndExtension() {
        fixture.startScenario(Set.of("companyName", "address"));
        fixture.setTime(Instant.parse("2026-11-23T01:00:00Z"));
        fixture.submit(ScenarioEngineFixture.defaultApplication());
        String number = fixture.latestNotification().caseNumber();
        SlaService deadlines = fixture.engine().sla();
        Actor head = new Actor("p-head", "amr", Set.of(Actor.Role.CLERK, Actor.Role.SUPERVISOR), Set.of("amr"));

        deadlines.pause(head, number, SlaPolicy.PauseReason.INSPECTION);
        assertThat(fixture.latestNotification().kind()).isEqualTo(NotificationService.Kind.PAUSED);
        assertThat(fixture.latestNotification().due()).isEmpty();

        fixture.setTime(Instant.parse("2026-11-25T01:00:00Z"));
        deadlines.resume(head, number);
        assertThat(fixture.latestNotification().kind()).isEqualTo(NotificationService.Kind.RESUMED);
        assertThat(fixture.latestNotification().due()).isPresent().isEqualTo(fixture.promised());

        deadlines.extend(head, number);
        assertThat(fixture.latestNotification().kind()).isEqualTo(NotificationService.Kind.RESCHEDULED);
        assertThat(fixture.latestNotification().number()).isEqualTo(4);
        fixture.complete(
                "amr",
                "register",
                Map.of("registrarDecision", "refuse", "refusalGround", "art-20", "registrarNote", "不符"));
    }

    @Test
    void followUpAcceptsNoApplications() {
        assertThat(fixture.engine().models().services())
                .map(ModelService.Service::key)
                .containsExactly("est", "registration-change", "registration-close");
        assertThatThrownBy(() -> fixture.engine()
                        .cases()
                        .start(ScenarioEngineFixture.APPLICANT, RatingService.FOLLOW_UP, Map.of(), "k"))
                .isInstanceOf(EngineException.NotPermitted.class)
                .hasMessageContaining("case.no-start-form");
    }
}
