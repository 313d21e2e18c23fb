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
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.bundle.ServiceTaskHandler;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.workbench.ScenarioService;
import org.chancery.engine.api.workbench.ScenarioService.Failure;
import org.chancery.engine.api.workbench.ScenarioService.Move;
import org.chancery.engine.api.workbench.ScenarioService.Part;
import org.chancery.engine.api.workbench.ScenarioService.Playback;
import org.chancery.engine.api.workbench.ScenarioService.Reason;
import org.chancery.engine.api.workbench.ScenarioService.Report;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.engine.fixtures.InMemorySubjectKeyStore;
import org.chancery.engine.node.EngineNode;
import org.chancery.engine.spi.scenario.ScenarioActors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.operaton.bpm.engine.ProcessEngines;

/** Tests scenarios on a node that uses the system clock and has live cases. */
class ScenarioServiceTest {

    private static final Actor ANALYST = new Actor("p-analyst", "it", Set.of(Actor.Role.ANALYST), Set.of());
    private static final String SUBMITTED = """
            it is 2090-03-01 09:00
            the applicant files
                metres = 12
                keeper = Invented Person
            """;
    private static final String SIGNED = SUBMITTED + "market does look\nmarket#2 does sign\n";

    private static final InMemoryLedger LEDGER = new InMemoryLedger();
    private static final InMemorySubjectKeyStore KEYS = new InMemorySubjectKeyStore();

    private static volatile Runnable atLapse = () -> {};
    private static EngineNode node;
    private static ScenarioService scenarios;

    @BeforeAll
    static void open() {
        ServiceTaskHandler lapse = context -> {
            atLapse.run();
            context.setStatus(CaseService.Status.WITHDRAWN);
        };
        ServiceBundle stall = new ServiceBundle("stall", MarketStallModels.FILES.resources(), Map.of("lapse", lapse));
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
        scenarios = node.service(ScenarioService.class);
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

    private static void assertPasses(String text) {
        assertThat(failure(MarketStallModels.FILES, text)).isEmpty();
    }

    @Test
    void caseIsPlayedByPersonsWorkersAndMessages() {
        assertPasses(SIGNED + """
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
        assertPasses(SIGNED + "外部系统在 pay 报告错误 unpaid\n刚刚到达：unpaid owed\ndone 从未发生\n办件已结束");
    }

    @Test
    void timerThatAnotherOneStartsCountsFromThen() {
        assertPasses(SUBMITTED + "71 hours pass\nlapse never happened\nit is 2090-03-04 09:01\nstatus is WITHDRAWN");
    }

    /** The live engine starts a case while the sandbox engine is inside a command, with its clock decades ahead. */
    @Test
    void scenarioThatMovesTheClockChangesNothingInTheOffice() {
        String waiting = node.cases().start(ScenarioActors.APPLICANT, "stall", Map.of("metres", 3), "before");
        int engines = ProcessEngines.getProcessEngines().size();
        long leaves = LEDGER.head().size();
        int keys = KEYS.changes();
        assertPasses(SUBMITTED + "30 days pass\nstatus is WITHDRAWN");
        assertThat(LEDGER.head().size()).isEqualTo(leaves);
        assertThat(KEYS.changes()).isEqualTo(keys);
        assertThat(ProcessEngines.getProcessEngines()).hasSize(engines);

        List<String> concurrent = new CopyOnWriteArrayList<>();
        atLapse = () -> CompletableFuture.runAsync(
                        () -> concurrent.add(
                                node.cases().start(ScenarioActors.APPLICANT, "stall", Map.of("metres", 4), "beside")),
                        task -> Thread.ofPlatform().start(task))
                .join();
        try {
            assertPasses(SUBMITTED + "30 days pass\nstatus is WITHDRAWN");
        } finally {
            atLapse = () -> {};
        }
        Instant soon = Instant.now().plusSeconds(60);
        assertThat(node.cases().list(ScenarioActors.AUDITOR, "", 0, 10))
                .extracting(CaseService.Summary::number)
                .containsExactlyInAnyOrder(waiting, concurrent.getFirst())
                .allSatisfy(number -> {
                    assertThat(node.cases().view(ScenarioActors.AUDITOR, number).tokens())
                            .containsExactly("look");
                    assertThat(node.cases().auditTrail(ScenarioActors.AUDITOR, number))
                            .allSatisfy(step -> assertThat(step.at()).isBefore(soon));
                });
        assertThat(node.processEngine().getManagementService().createJobQuery().list())
                .hasSize(2)
                .allSatisfy(
                        timer -> assertThat(timer.getDuedate().toInstant()).isBefore(soon.plus(Duration.ofDays(2))));
        assertThat(node.audit(ScenarioActors.AUDITOR).differences()).isEmpty();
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
            the case has ended                    | not-ended      | {at=look}
            market does sign                      | not-open       | {open=look, step=sign}
            bank does look                        | not-assignee   | {step=look, who=bank}
            it is 2090-02-01 09:00                | clock-back     | {now=2090-03-01 09:00}
            it is 2090-02-30 09:00                | moment         | {text=2090-02-30 09:00}
            back to case 2                        | no-such-case   | {cases=1}
            """)
    void stepThatFailsSaysItsLineWhatWasExpectedAndWhatWasFound(String line, String code, String details) {
        Failure failure = failure(MarketStallModels.FILES, SUBMITTED + line).orElseThrow();
        assertThat(failure.line()).isEqualTo(5);
        assertThat(failure.text()).isEqualTo(line);
        assertThat(failure.reasons().getFirst().code()).isEqualTo("scenario." + code);
        assertThat(new TreeMap<>(failure.reasons().getFirst().details())).hasToString(details);
    }

    @Test
    void enginesRefusalsHoldInAScenario() {
        assertThat(failure(MarketStallModels.FILES, SUBMITTED + "market does look\nmarket does sign")
                        .orElseThrow()
                        .reasons())
                .extracting(Reason::code)
                .hasSize(2)
                .startsWith("scenario.refused");
        assertThat(failure(MarketStallModels.FILES, "the applicant files")
                        .orElseThrow()
                        .reasons())
                .contains(new Reason("metres", "field.required", Map.of()));
        assertThat(failure(MarketStallModels.FILES, SIGNED + "a worker completes pay\n  fee = 0")
                        .orElseThrow()
                        .reasons())
                .containsExactly(new Reason("", "scenario.one-of", Map.of("word", "fee", "words", "paid")));
    }

    @Test
    void filesThatCannotBeDeployedAreReported() {
        ModelFiles broken = MarketStallModels.FILES.with(
                Map.of("stall.bpmn", MarketStallModels.BPMN.replace("${lapse}", "${nothing}")));
        scenarios.prepare(ANALYST, broken);
        assertThat(failure(broken, SUBMITTED).orElseThrow().reasons())
                .extracting(reason -> reason.subject().isEmpty() ? reason.code() : reason.subject())
                .startsWith("scenario.files-refused", "stall.bpmn lapse");
        assertThat(failure(MarketStallModels.FILES.with(Map.of("stall.bpmn", "<")), SUBMITTED))
                .isPresent();
        assertPasses(SUBMITTED);
    }

    @Test
    void modelThatDoesNotEndIsStopped() {
        String many = MarketStallModels.BPMN.replace("camunda:delegateExpression=\"${lapse}\"/>", """
                camunda:delegateExpression="${lapse}"><multiInstanceLoopCharacteristics>
                <loopCardinality>${metres}</loopCardinality></multiInstanceLoopCharacteristics></serviceTask>""");
        Failure failure = failure(
                        MarketStallModels.FILES.with(Map.of("stall.bpmn", many)),
                        SUBMITTED.replace("12", "2000000000") + "4 days pass")
                .orElseThrow();
        assertThat(failure.line()).isEqualTo(5);
        assertThat(failure.reasons()).extracting(Reason::code).containsExactly("scenario.endless");
        assertPasses(SUBMITTED + "open: look");
    }

    @Test
    void coverageIsReportedOfEachScenarioAndOfAll() {
        ModelFiles files = MarketStallModels.FILES.with(Map.of(
                "a.scenario", "the applicant files as usual\nmarket does look",
                "b.scenario", "the applicant files as usual but\n  metres = 30\n2 days pass",
                "usual.scenario", "the usual application\n  metres = 2"));
        Report report = scenarios.run(ANALYST, files);
        assertThat(report.results())
                .extracting(ScenarioService.Result::file)
                .containsExactly("a.scenario", "b.scenario");
        assertThat(report.results().getFirst().reached().ids())
                .containsExactly("applied", "findFee", "look", "sign", "small", "toFee", "toLook", "toSign");
        assertThat(report.reached().ids()).contains("small", "large", "sign", "late", "toGrace", "grace");
        assertThat(Stream.of(Part.Kind.values()).map(report.reached()::count)).containsExactly(6L, 4L, 2L);
        assertThat(Stream.of(Part.Kind.values()).map(report.reachable()::count)).containsExactly(13L, 10L, 2L);
        assertThat(scenarios
                        .run(ANALYST, files, files.texts().keySet(), (result, left) -> false)
                        .results())
                .hasSize(1);
    }

    @Test
    void recordedScenarioReplaysAndDetectsARuleChange() {
        Playback scene = scenarios.record(
                ANALYST, MarketStallModels.FILES, "", new Move.Wait(Instant.parse("2090-03-01T01:00:00Z")), "en");
        Playback initial = scene;
        assertThatThrownBy(() -> recordFirstAction(initial, Map.of(), "en"))
                .isInstanceOf(EngineException.InvalidInput.class);
        scene = recordFirstAction(
                scene, Map.of("metres", 12, "roofed", true, "goods", "tea\nthe case has ended", "keeper", ""), "en");
        assertThat(scene.nextTimer()).contains(Instant.parse("2090-03-03T01:01:00Z"));
        assertThat(scene.position().orElseThrow().passed()).containsOnly("applied", "toFee", "findFee", "toLook");
        scene = recordFirstAction(scene, Map.of("verdict", "fine"), "zh");
        scene = recordFirstAction(scene, Map.of(), "en");
        scene = recordFirstAction(scene, Map.of("paid", "true"), "en");
        scene = recordFirstAction(scene, Map.of(), "en");
        assertThat(scene.availableActions()).isEmpty();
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
                status is COMPLETED
                the case has ended
                """);
        assertPasses(scene.text());
        String raised = MarketStallModels.FILES.texts().get("fee.dmn").replace(" 10<", " 20<");
        assertThat(failure(MarketStallModels.FILES.with(Map.of("fee.dmn", raised)), scene.text()))
                .map(Failure::text)
                .contains("fee decided by row large");
    }

    private static Playback recordFirstAction(Playback scene, Map<String, Object> values, String language) {
        Playback next = scenarios.record(
                ANALYST,
                MarketStallModels.FILES,
                scene.text(),
                new Move.Perform(scene.availableActions().getFirst(), values),
                language);
        assertThat(next.failure()).isEmpty();
        return next;
    }

    @Test
    void requiresPermissionToReadDrafts() {
        assertThatThrownBy(() -> scenarios.run(ScenarioActors.named("market"), MarketStallModels.FILES))
                .isInstanceOf(EngineException.NotPermitted.class);
        assertThatThrownBy(() -> scenarios.prepare(ScenarioActors.APPLICANT, MarketStallModels.FILES))
                .isInstanceOf(EngineException.NotPermitted.class);
        assertThatThrownBy(() -> scenarios.play(ScenarioActors.APPLICANT, MarketStallModels.FILES, ""))
                .isInstanceOf(EngineException.NotPermitted.class);
    }
}
