package org.chancery.engine.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.chancery.engine.Actor;
import org.chancery.engine.Cases;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.EngineException;
import org.chancery.engine.EngineNode;
import org.chancery.engine.ModelFiles;
import org.chancery.engine.Scenarios;
import org.chancery.engine.Scenarios.Failure;
import org.chancery.engine.Scenarios.Move;
import org.chancery.engine.Scenarios.Part;
import org.chancery.engine.Scenarios.Reason;
import org.chancery.engine.Scenarios.Report;
import org.chancery.engine.Scenarios.Scene;
import org.chancery.engine.ServiceBundle;
import org.chancery.engine.Work;
import org.chancery.engine.trial.InMemoryLedger;
import org.chancery.engine.trial.KeysInMemory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.operaton.bpm.engine.ProcessEngines;

/** Tests scenarios on a node that uses the system clock and has live cases. */
class ScenariosTest {

    private static final Actor ANALYST = new Actor("p-analyst", "it", Set.of(Actor.Role.ANALYST), Set.of());
    private static final String FILED = """
            it is 2090-03-01 09:00
            the applicant files
                metres = 12
                keeper = Invented Person
            """;
    private static final String SIGNED = FILED + "market does look\nmarket#2 does sign\n";

    private static final InMemoryLedger LEDGER = new InMemoryLedger();
    private static final KeysInMemory KEYS = new KeysInMemory();

    private static volatile Runnable atLapse = () -> {};
    private static EngineNode node;
    private static Scenarios scenarios;

    @BeforeAll
    static void open() {
        Work lapse = context -> {
            atLapse.run();
            context.status(Cases.Status.WITHDRAWN);
        };
        ServiceBundle stall = new ServiceBundle("stall", Stall.FILES.resources(), Map.of("lapse", lapse));
        node = (EngineNode) EngineNode.start(
                new EngineConfig(
                        "engine-1",
                        new EngineConfig.Database.Memory(),
                        Clock.systemUTC(),
                        List.of(stall),
                        Map.of(),
                        true),
                LEDGER,
                KEYS);
        scenarios = node.workbench().scenarios();
    }

    @AfterAll
    static void close() {
        node.close();
    }

    private static Optional<Failure> failure(ModelFiles files, String text) {
        return scenarios
                .run(ANALYST, files.with(Map.of("one.scenario", text)))
                .results()
                .getFirst()
                .failure();
    }

    private static void holds(String text) {
        assertThat(failure(Stall.FILES, text)).isEmpty();
    }

    @Test
    void aCaseIsPlayedByPersonsWorkersAndMessages() {
        holds(SIGNED + """
                fee decided by row large
                fact fee is 50
                open: pay
                a worker completes pay
                    paid = true
                fact paid is true
                just reached: gone
                message market-gone arrives
                in this order: applied look pay done
                the ledger records decision at findFee
                the ledger records no cancelled
                the case has ended
                """);
        holds(SIGNED + "外部系统在 pay 报告错误 unpaid\n刚刚到达：unpaid owed\ndone 从未发生\n办件已结束");
    }

    @Test
    void aTimerThatAnotherOneStartsCountsFromThen() {
        holds(FILED + "71 hours pass\nlapse never happened\nit is 2090-03-04 09:01\nstatus is WITHDRAWN");
    }

    /** The live engine starts a case while the sandbox engine is inside a command, with its clock decades ahead. */
    @Test
    void aScenarioThatMovesTheClockChangesNothingInTheOffice() {
        String waiting = node.cases().start(Cast.APPLICANT, "stall", Map.of("metres", 3), "before");
        int engines = ProcessEngines.getProcessEngines().size();
        long leaves = LEDGER.head().size();
        int keys = KEYS.changes();
        holds(FILED + "30 days pass\nstatus is WITHDRAWN");
        assertThat(LEDGER.head().size()).isEqualTo(leaves);
        assertThat(KEYS.changes()).isEqualTo(keys);
        assertThat(ProcessEngines.getProcessEngines()).hasSize(engines);

        List<String> beside = new CopyOnWriteArrayList<>();
        atLapse = () -> CompletableFuture.runAsync(
                        () -> beside.add(node.cases().start(Cast.APPLICANT, "stall", Map.of("metres", 4), "beside")),
                        act -> Thread.ofPlatform().start(act))
                .join();
        try {
            holds(FILED + "30 days pass\nstatus is WITHDRAWN");
        } finally {
            atLapse = () -> {};
        }
        Instant soon = Instant.now().plusSeconds(60);
        assertThat(node.cases().list(Cast.AUDITOR, "", 0, 10))
                .extracting(Cases.Summary::number)
                .containsExactlyInAnyOrder(waiting, beside.getFirst())
                .allSatisfy(number -> {
                    assertThat(node.cases().view(Cast.AUDITOR, number).tokens()).containsExactly("look");
                    assertThat(node.cases().trail(Cast.AUDITOR, number))
                            .allSatisfy(step -> assertThat(step.at()).isBefore(soon));
                });
        assertThat(node.processEngine().getManagementService().createJobQuery().list())
                .hasSize(2)
                .allSatisfy(
                        timer -> assertThat(timer.getDuedate().toInstant()).isBefore(soon.plus(Duration.ofDays(2))));
        assertThat(node.audit(Cast.AUDITOR).differences()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            status is GRANTED                     | differs        | {expected=GRANTED, found=OPEN}
            open: sign                            | differs        | {expected=sign, found=look}
            just reached: look                    | differs        | {expected=look, found=applied findFee look}
            in this order: look findFee           | differs        | {expected=look findFee, found=applied findFee look}
            fee decided by row small              | differs        | {expected=small, found=large}
            fact fee is 5                         | differs        | {expected=5, found=50}
            fact fee starts with 6                | differs        | {expected=6…, found=50}
            no fact fee                           | differs        | {expected=—, found=50}
            findFee never happened                | differs        | {expected=0, found=1}
            promised by 2090-03-02 close          | differs        | {expected=2090-03-02 18:00, found=—}
            the applicant is told DECIDED         | differs        | {expected=DECIDED, found=RECEIVED}
            the ledger records completed at look  | differs        | {expected=completed, found=started}
            the ledger records no decision        | recorded       | {}
            overlapping: look sign                | no-overlap     | {}
            a clock runs                          | no-clock       | {}
            lok never happened                    | no-such-step   | {step=lok}
            the case has ended                    | goes-on        | {at=look}
            market does sign                      | not-open       | {open=look, step=sign}
            bank does look                        | not-theirs     | {step=look, who=bank}
            it is 2090-02-01 09:00                | clock-back     | {now=2090-03-01 09:00}
            it is 2090-02-30 09:00                | moment         | {text=2090-02-30 09:00}
            back to case 2                        | no-such-case   | {cases=1}
            """)
    void aStepThatFailsSaysItsLineWhatWasExpectedAndWhatWasFound(String line, String code, String details) {
        Failure failure = failure(Stall.FILES, FILED + line).orElseThrow();
        assertThat(failure.line()).isEqualTo(5);
        assertThat(failure.text()).isEqualTo(line);
        assertThat(failure.reasons().getFirst().code()).isEqualTo("scenario." + code);
        assertThat(new TreeMap<>(failure.reasons().getFirst().details())).hasToString(details);
    }

    @Test
    void theEnginesRefusalsHoldInAScenario() {
        assertThat(failure(Stall.FILES, FILED + "market does look\nmarket does sign")
                        .orElseThrow()
                        .reasons())
                .extracting(Reason::code)
                .hasSize(2)
                .startsWith("scenario.refused");
        assertThat(failure(Stall.FILES, "the applicant files").orElseThrow().reasons())
                .contains(new Reason("metres", "field.required", Map.of()));
        assertThat(failure(Stall.FILES, SIGNED + "a worker completes pay\n  fee = 0")
                        .orElseThrow()
                        .reasons())
                .containsExactly(new Reason("", "scenario.one-of", Map.of("word", "fee", "words", "paid")));
    }

    @Test
    void filesThatCannotBeDeployedAreNamed() {
        ModelFiles broken = Stall.FILES.with(Map.of("stall.bpmn", Stall.BPMN.replace("${lapse}", "${nothing}")));
        scenarios.prepare(ANALYST, broken);
        assertThat(failure(broken, FILED).orElseThrow().reasons())
                .extracting(reason -> reason.about().isEmpty() ? reason.code() : reason.about())
                .startsWith("scenario.files-refused", "stall.bpmn lapse");
        assertThat(failure(Stall.FILES.with(Map.of("stall.bpmn", "<")), FILED)).isPresent();
        holds(FILED);
    }

    @Test
    void aModelThatDoesNotEndIsStopped() {
        String many = Stall.BPMN.replace("camunda:delegateExpression=\"${lapse}\"/>", """
                camunda:delegateExpression="${lapse}"><multiInstanceLoopCharacteristics>
                <loopCardinality>${metres}</loopCardinality></multiInstanceLoopCharacteristics></serviceTask>""");
        Failure failure = failure(
                        Stall.FILES.with(Map.of("stall.bpmn", many)), FILED.replace("12", "2000000000") + "4 days pass")
                .orElseThrow();
        assertThat(failure.line()).isEqualTo(5);
        assertThat(failure.reasons()).extracting(Reason::code).containsExactly("scenario.endless");
        holds(FILED + "open: look");
    }

    @Test
    void coverageIsToldOfEachScenarioAndOfAll() {
        ModelFiles files = Stall.FILES.with(Map.of(
                "a.scenario", "the applicant files as usual\nmarket does look",
                "b.scenario", "the applicant files as usual but\n  metres = 30\n2 days pass",
                "usual.scenario", "the usual application\n  metres = 2"));
        Report report = scenarios.run(ANALYST, files);
        assertThat(report.results()).extracting(Scenarios.Result::file).containsExactly("a.scenario", "b.scenario");
        assertThat(report.results().getFirst().reached().ids())
                .containsExactly("applied", "findFee", "look", "sign", "small", "toFee", "toLook", "toSign");
        assertThat(report.reached().ids()).contains("small", "large", "sign", "late", "toGrace", "grace");
        assertThat(Stream.of(Part.Kind.values()).map(report.reached()::count)).containsExactly(6L, 4L, 2L);
        assertThat(Stream.of(Part.Kind.values()).map(report.whole()::count)).containsExactly(13L, 10L, 2L);
        assertThat(scenarios
                        .run(ANALYST, files, files.texts().keySet(), (result, left) -> false)
                        .results())
                .hasSize(1);
    }

    @Test
    void whatIsRecordedPlaysAgainAndNoticesAChangeOfTheLaw() {
        Scene scene =
                scenarios.record(ANALYST, Stall.FILES, "", new Move.Wait(Instant.parse("2090-03-01T01:00:00Z")), "en");
        Scene begun = scene;
        assertThatThrownBy(() -> take(begun, Map.of(), "en")).isInstanceOf(EngineException.InvalidInput.class);
        scene = take(
                scene, Map.of("metres", 12, "roofed", true, "goods", "tea\nthe case has ended", "keeper", ""), "en");
        assertThat(scene.nextTimer()).contains(Instant.parse("2090-03-03T01:01:00Z"));
        assertThat(scene.position().orElseThrow().passed()).containsOnly("applied", "toFee", "findFee", "toLook");
        scene = take(scene, Map.of("verdict", "fine"), "zh");
        scene = take(scene, Map.of(), "en");
        scene = take(scene, Map.of("paid", "true"), "en");
        scene = take(scene, Map.of(), "en");
        assertThat(scene.offers()).isEmpty();
        assertThat(scene.text()).isEqualTo("""
                it is 2090-03-01 09:00
                the applicant files for stall
                    metres = 12
                    roofed = true
                    goods := "tea\\nthe case has ended"
                just reached: applied findFee look
                fee decided by row large
                status is OPEN
                no deadline runs
                open: look
                market 办理 look
                    verdict = fine
                刚刚到达： sign
                待办： sign
                market#2 does sign
                just reached: pay
                open: pay
                a worker completes pay
                    paid = true
                just reached: gone
                open:
                message market-gone arrives
                just reached: done
                status is GRANTED
                the case has ended
                """);
        holds(scene.text());
        String raised = Stall.FILES.texts().get("fee.dmn").replace(" 10<", " 20<");
        assertThat(failure(Stall.FILES.with(Map.of("fee.dmn", raised)), scene.text()))
                .map(Failure::text)
                .contains("fee decided by row large");
    }

    private static Scene take(Scene scene, Map<String, Object> values, String language) {
        Scene next = scenarios.record(
                ANALYST, Stall.FILES, scene.text(), new Move.Take(scene.offers().getFirst(), values), language);
        assertThat(next.failure()).isEmpty();
        return next;
    }

    @Test
    void itIsForThoseWhoMayReadDrafts() {
        assertThatThrownBy(() -> scenarios.run(Cast.named("market"), Stall.FILES))
                .isInstanceOf(EngineException.NotPermitted.class);
        assertThatThrownBy(() -> scenarios.prepare(Cast.APPLICANT, Stall.FILES))
                .isInstanceOf(EngineException.NotPermitted.class);
        assertThatThrownBy(() -> scenarios.play(Cast.APPLICANT, Stall.FILES, ""))
                .isInstanceOf(EngineException.NotPermitted.class);
    }
}
