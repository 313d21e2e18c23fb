package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.casework.BareEngine.AMR_LI;
import static org.chancery.engine.casework.BareEngine.AUDITOR;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.Ratings.Exclusion;
import org.chancery.engine.Ratings.Grade;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests rating permissions, visibility and counts. */
@EachDatabase
class RatingsTest {

    private static final Actor HOTLINE = new Actor("p-hotline", "hotline", Set.of(Role.CLERK), Set.of("hotline"));
    private static final Actor SUPERVISOR =
            new Actor("p-head", "amr", Set.of(Role.CLERK, Role.SUPERVISOR), Set.of("amr"));
    private static final String COMMENT = "窗口说法前后不一";

    private static Permit office;
    private static Ratings ratings;

    private final Actor applicant = Permit.newcomer();

    @BeforeAll
    static void open(@TempDir Path folder) {
        office = new Permit(folder);
        ratings = office.engine.workplace().ratings();
    }

    @AfterAll
    static void close() {
        try (Permit closing = office) {
            closing.isInOrder();
        }
    }

    /** Must hold after every test. */
    @AfterEach
    void thePublicCountIsTheLedgers() throws IOException {
        Map<Grade, Long> counted = new HashMap<>();
        for (String record : office.publicRecords().split("\n")) {
            for (JsonNode told : new ObjectMapper().readTree(record).path("transitions")) {
                if (told.path("type").asText().equals("rated")) {
                    counted.merge(Grade.valueOf(told.get("grade").asText()), 1L, Long::sum);
                }
            }
        }
        assertThat(count().grades()).isNotEmpty().isEqualTo(counted);
    }

    private static Ratings.Count count() {
        return ratings.counts().getFirst();
    }

    private String followUp(String number) {
        return ratings.of(applicant, number).orElseThrow().followUp().orElseThrow();
    }

    private static void refused(Actor actor, String number, String code) {
        assertThat(ratings.mayRate(actor, number)).isFalse();
        assertThatThrownBy(() -> ratings.rate(actor, number, Grade.SATISFIED, "", ""))
                .isInstanceOfSatisfying(
                        EngineException.class, e -> assertThat(e.code()).isEqualTo(code));
    }

    @Test
    void onlyItsApplicantRatesACaseThatHasEnded() {
        refused(applicant, office.file(applicant), "rating.not-ended");
        String number = office.granted(applicant);
        Stream.of(Permit.newcomer(), AMR_LI, AUDITOR).forEach(other -> refused(other, number, "not-found"));
        assertThatThrownBy(() -> ratings.rate(applicant, number, Grade.DISSATISFIED, "", "call me"))
                .hasMessageContaining("rating.phone");
        assertThat(ratings.mayRate(applicant, number)).isTrue();

        ratings.rate(applicant, number, Grade.FAIRLY_SATISFIED, "", "");

        assertThat(ratings.of(applicant, number).orElseThrow().followUp()).isEmpty();
        refused(applicant, number, "rating.given");
        refused(AMR_LI, number, "not-found");
    }

    @Test
    void ofRatingsAtTheSameMomentOneCounts() throws Exception {
        String number = office.granted(applicant);
        int racers = 4;
        CyclicBarrier start = new CyclicBarrier(racers);
        Callable<String> rate = () -> {
            start.await();
            try {
                ratings.rate(applicant, number, Grade.VERY_DISSATISFIED, "", "");
                return "counted";
            } catch (EngineException refusal) {
                return refusal.code();
            }
        };
        // Delay the first commit so that the other requests overlap with it.
        office.ledger.beforeCommit(entry -> LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200)));
        try (ExecutorService threads = Executors.newFixedThreadPool(racers)) {
            assertThat(threads.invokeAll(Collections.nCopies(racers, rate)))
                    .map(Future::resultNow)
                    .containsExactlyInAnyOrder("counted", "rating.given", "rating.given", "rating.given");
        } finally {
            office.ledger.beforeCommit(entry -> {});
        }
        assertThat(office.engine.cases().list(applicant, "EVL", 0, 10)).hasSize(1);
    }

    @Test
    void nothingLeadsFromARatingToItsCaseOrBack() throws IOException {
        Cases cases = office.engine.cases();
        String number = office.granted(applicant);
        List<Cases.Step> trail = cases.trail(AUDITOR, number);
        Cases.View view = cases.view(AMR_LI, number);
        JsonNode filing = new ObjectMapper()
                .readTree(office.ledger.leaf(trail.getFirst().leaf()).publicPart());
        long before = office.ledger.head().size();

        ratings.rate(applicant, number, Grade.DISSATISFIED, COMMENT, "13900000000");

        assertThat(office.ledger.head().size()).as("rating and follow-up").isEqualTo(before + 1);
        assertThat(new String(office.ledger.leaf(before).publicPart(), StandardCharsets.UTF_8))
                .contains("\"rated\"", "\"look\"")
                .doesNotContain(
                        filing.get("case").asText(), filing.at("/actor/key").asText())
                .doesNotContain(number, COMMENT, "13900000000");
        assertThat(cases.trail(AUDITOR, number)).isEqualTo(trail);
        assertThat(cases.view(AMR_LI, number)).isEqualTo(view);
        String followUp = followUp(number);
        for (Actor rated : List.of(AMR_LI, SUPERVISOR)) {
            assertThat(ratings.of(rated, number)).isEmpty();
            assertThat(cases.list(rated, "EVL", 0, 10)).isEmpty();
            assertThatThrownBy(() -> cases.view(rated, followUp)).isInstanceOf(EngineException.NotFound.class);
        }
        assertThat(cases.view(HOTLINE, followUp) + " " + cases.trail(HOTLINE, followUp))
                .contains(COMMENT)
                .doesNotContain(number, "天山乳业");
    }

    @Test
    void theHotlineIsToldWhatToPutRightUnlessItHadAHandInIt() {
        Cases cases = office.engine.cases();
        Tasks tasks = office.engine.tasks();
        String number = office.granted(applicant);
        List<Cases.Step> trail = cases.trail(AUDITOR, number);
        ratings.rate(applicant, number, Grade.DISSATISFIED, COMMENT, "");
        String followUp = followUp(number);
        String task = tasks.inbox(HOTLINE, followUp).getFirst().id();

        Ratings.Subject subject = ratings.subject(HOTLINE, followUp).orElseThrow();
        assertThat(subject.summary()).isEqualTo(cases.view(applicant, number).summary());
        assertThat(subject.fields()).map(Cases.Field::name).containsExactly("company");
        assertThatThrownBy(() -> cases.view(HOTLINE, number)).isInstanceOf(EngineException.NotFound.class);
        assertThat(cases.trail(AUDITOR, number)).isEqualTo(trail);
        Stream.of(AMR_LI, SUPERVISOR, AUDITOR, applicant)
                .forEach(other -> assertThat(ratings.subject(other, followUp)).isEmpty());

        Actor moved = new Actor(AMR_LI.personId(), "hotline", Set.of(Role.CLERK), Set.of("hotline"));
        Actor both = new Actor("p-both", "hotline", Set.of(Role.CLERK), Set.of("hotline", "amr"));
        for (Actor rated : List.of(moved, both)) {
            assertThat(ratings.subject(rated, followUp)).isEmpty();
            assertThatThrownBy(() -> cases.view(rated, followUp)).isInstanceOf(EngineException.NotFound.class);
            assertThatThrownBy(() -> tasks.open(rated, task)).hasMessageContaining("rating.recused");
            assertThatThrownBy(() -> tasks.complete(rated, task, Map.of())).hasMessageContaining("rating.recused");
        }

        office.complete(HOTLINE, followUp, Map.of());
        assertThat(ratings.subject(HOTLINE, followUp)).isEmpty();
    }

    @Test
    void theHotlineOpensTheRatersDocumentsAlsoWhereTheModelSaysNothing() {
        String number = office.granted(applicant);
        ratings.rate(applicant, number, Grade.DISSATISFIED, COMMENT, "");
        Papers papers = office.engine.workplace().papers();
        byte[] proof = PaperOffice.pdf("proof", 50);

        String id = papers.attach(applicant, followUp(number), "proof.pdf", proof);

        assertThat(papers.content(HOTLINE, followUp(number), id).bytes()).isEqualTo(proof);
    }

    @Test
    void anExcludedRatingStaysCountedWithItsReason() {
        String number = office.granted(applicant);
        ratings.rate(applicant, number, Grade.VERY_DISSATISFIED, "", "");
        Ratings.Count before = count();

        office.complete(HOTLINE, followUp(number), Map.of("excludedAs", "malicious"));

        assertThat(count().grades()).isEqualTo(before.grades());
        assertThat(count().excluded()).isEqualTo(Map.of(Exclusion.MALICIOUS, 1L));
        assertThat(count().open()).isEqualTo(before.open() - 1);
        assertThat(ratings.of(applicant, number).orElseThrow().excluded()).contains(Exclusion.MALICIOUS);
        assertThat(office.publicRecords()).contains("\"excluded\":\"MALICIOUS\"");
        refused(applicant, followUp(number), "rating.follow-up");
    }
}
