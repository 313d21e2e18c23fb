package org.chancery.processes.evl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.Actor;
import org.chancery.engine.Cases;
import org.chancery.engine.Deadlines;
import org.chancery.engine.EngineException;
import org.chancery.engine.Limits;
import org.chancery.engine.Models;
import org.chancery.engine.Notices;
import org.chancery.engine.Ratings;
import org.chancery.engine.Ratings.Exclusion;
import org.chancery.engine.Ratings.Grade;
import org.chancery.engine.ServiceBundle;
import org.chancery.engine.scenario.Cast;
import org.chancery.processes.est.EstChecks;
import org.chancery.processes.est.EstService;
import org.chancery.processes.scenario.EngineOffice;
import org.chancery.processes.scenario.MovableClock;
import org.chancery.rules.LegalClock;
import org.chancery.rules.TestCalendar;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the service rating scenarios, each after a business registration case, on the real engine with a quorum of three
 * voters.
 */
@Tag(Suite.CLUSTER)
class EvlScenarioIT {

    private static final ServiceBundle EVL = EvlService.bundle(TestCalendar.legalClock());

    @TempDir
    static Path data;

    private static EngineOffice office;

    @BeforeAll
    static void open() {
        MovableClock clock = new MovableClock(Instant.parse("2026-11-23T00:00:00Z"));
        LegalClock legal = TestCalendar.legalClock();
        office = new EngineOffice(data, clock, List.of(EstService.bundle(legal), EVL), EstChecks.all(clock, legal));
    }

    @AfterAll
    static void close() {
        if (office != null) {
            try (EngineOffice open = office) {
                assertThat(open.judged()).as("all is lawful, and all is judged").isEmpty();
                assertThat(open.audit().differences()).isEmpty();
                assertThat(open.publicRecords()).doesNotContain("窗口", "13900000000");
            }
        }
    }

    @Test
    void thePublicCountIsWhatAStrangerCountsInTheLedger() throws IOException {
        EngineOffice.scenarios(EVL).forEach(file -> office.play(EVL, file));
        Ratings.Count expected = new Ratings.Count(
                EstService.KEY,
                Map.of(Grade.DISSATISFIED, 3L, Grade.VERY_DISSATISFIED, 1L),
                Map.of(Exclusion.MALICIOUS, 1L),
                3,
                1);
        assertThat(office.engine().workplace().ratings().counts()).containsExactly(expected);
        assertThat(counted(office.publicRecords())).isEqualTo(expected);
        assertThat(expected.open()).isZero();
        for (String number : followUps()) {
            assertThatThrownBy(() -> office.engine().cases().view(Cast.named("amr"), number))
                    .isInstanceOf(EngineException.NotFound.class);
        }
    }

    private static List<String> followUps() {
        List<String> numbers = office.engine().cases().list(Cast.named("hotline"), "", 0, 100).stream()
                .map(Cases.Summary::number)
                .toList();
        assertThat(numbers).hasSize(4).allMatch(number -> number.startsWith("EVL-"));
        return numbers;
    }

    private static Ratings.Count counted(String records) throws IOException {
        Map<Grade, Long> grades = new HashMap<>();
        Map<Exclusion, Long> excluded = new HashMap<>();
        Map<Boolean, Long> inTime = new HashMap<>();
        for (String record : records.split("\n")) {
            for (JsonNode told : new ObjectMapper().readTree(record).path("transitions")) {
                if (told.path("type").asText().equals("rated")) {
                    grades.merge(Grade.valueOf(told.get("grade").asText()), 1L, Long::sum);
                } else if (told.path("type").asText().equals("rating-settled")) {
                    inTime.merge(told.get("inTime").asBoolean(), 1L, Long::sum);
                    if (told.has("excluded")) {
                        excluded.merge(Exclusion.valueOf(told.get("excluded").asText()), 1L, Long::sum);
                    }
                }
            }
        }
        return new Ratings.Count(EstService.KEY, grades, excluded, inTime.get(true), inTime.get(false));
    }

    /** Tested here because it needs a calendar, which the engine's notification tests lack. */
    @Test
    void theApplicantIsToldOfAPauseItsEndAndAnExtension() {
        office.fresh(Set.of("companyName", "address"));
        office.clock(Instant.parse("2026-11-23T01:00:00Z"));
        office.file(EngineOffice.usual());
        String number = office.told().caseNumber();
        Deadlines deadlines = office.engine().workplace().deadlines();
        Actor head = new Actor("p-head", "amr", Set.of(Actor.Role.CLERK, Actor.Role.SUPERVISOR), Set.of("amr"));

        deadlines.pause(head, number, Limits.Ground.INSPECTION);
        assertThat(office.told().kind()).isEqualTo(Notices.Kind.PAUSED);
        assertThat(office.told().due()).isEmpty();

        office.clock(Instant.parse("2026-11-25T01:00:00Z"));
        deadlines.resume(head, number);
        assertThat(office.told().kind()).isEqualTo(Notices.Kind.RESUMED);
        assertThat(office.told().due()).isPresent().isEqualTo(office.promised());

        deadlines.extend(head, number);
        assertThat(office.told().kind()).isEqualTo(Notices.Kind.RESCHEDULED);
        assertThat(office.told().number()).isEqualTo(4);
        office.complete(
                "amr",
                "register",
                Map.of("registrarDecision", "refuse", "refusalGround", "art-20", "registrarNote", "不符"));
    }

    @Test
    void nobodyAppliesForIt() {
        assertThat(office.engine().models().services()).map(Models.Service::key).containsExactly(EstService.KEY);
        assertThatThrownBy(() -> office.engine().cases().start(EngineOffice.APPLICANT, EvlService.KEY, Map.of(), "k"))
                .isInstanceOf(EngineException.NotFound.class);
    }
}
