package org.chancery.engine.workbench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.admin.ProcessAdminService;
import org.chancery.engine.api.cases.AppealService;
import org.chancery.engine.api.cases.AppealService.Appeal;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.cases.CaseService.Status;
import org.chancery.engine.api.document.DocumentService;
import org.chancery.engine.api.document.DocumentService.Document;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.notification.NotificationService;
import org.chancery.engine.api.task.StandardActionService;
import org.chancery.engine.fixtures.TestActors;
import org.chancery.engine.scenario.ScenarioEnvironment;
import org.chancery.engine.scenario.ScenarioInterpreter;
import org.chancery.engine.spi.scenario.ScenarioActors;
import org.chancery.processes.ShippedPacks;
import org.chancery.processes.scenario.PackScenarioRunner;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the shipped appeal pack on a permit that models no appeal, and stays open for filing after its decision. */
class AppealsTest {
    private static final String BPMN = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
              xmlns:camunda="http://camunda.org/schema/1.0/bpmn" targetNamespace="t" id="d">
             <process id="permit" name="Permit" isExecutable="true">
              <startEvent id="applied" camunda:formRef="apply" camunda:formRefBinding="deployment"/>
              <sequenceFlow id="f1" sourceRef="applied" targetRef="decide"/>
              <userTask id="decide" camunda:candidateGroups="justice-permits" camunda:formRef="check"
                camunda:formRefBinding="deployment"/>
              <sequenceFlow id="f2" sourceRef="decide" targetRef="tell"/>
              <sendTask id="tell" camunda:delegateExpression="${notify}"><extensionElements><camunda:properties>
               <camunda:property name="status" value="REFUSED"/></camunda:properties></extensionElements></sendTask>
              <sequenceFlow id="f3" sourceRef="tell" targetRef="file"/>
              <userTask id="file" camunda:candidateGroups="justice-permits" camunda:formRef="check"
                camunda:formRefBinding="deployment"/>
              <sequenceFlow id="f4" sourceRef="file" targetRef="done"/>
              <endEvent id="done"/>
             </process>
            </definitions>""";

    private static final String FORM = """
            {"id":"apply","components":[
             {"type":"number","key":"area","properties":{"privacy":"public"}},
             {"type":"textfield","key":"home","properties":{"privacy":"personal"}},
             {"type":"checkbox","key":"agreed","properties":{"consent":"true"}}]}""";

    private static final ModelFiles PERMIT = ModelFiles.of(Map.of(
            "pack.json",
            "{\"format\": 2, \"process\": \"permit\"}",
            "permit.bpmn",
            BPMN,
            "permit_en.properties",
            "title=Permit",
            "permit_zh_CN.properties",
            "title=许可",
            "apply.form",
            FORM,
            "check.form",
            PackSandbox.form("check", "note")));

    private static final ModelFiles APPEAL = ShippedPacks.files("appeal");
    private static final Actor APPLICANT = ScenarioActors.APPLICANT;
    private static final Actor DECIDER = clerk("li", "justice-permits", "justice");
    private static final Actor FILER = clerk("wang", "justice-permits", "justice");
    private static final Actor COLLEAGUE = clerk("sun", "justice-permits");
    private static final Actor REVIEWER = clerk("zheng", "justice");
    private static final Map<String, Object> ANSWERS = Map.of("area", 12, "home", "1 Poplar Road");
    private static final byte[] PDF = "%PDF-1.4 lease\n%%EOF".getBytes(StandardCharsets.UTF_8);

    @AutoClose
    private static final PackSandbox SANDBOX = new PackSandbox(APPEAL);

    private ScenarioInterpreter interpreter;
    private ScenarioEnvironment engine;
    private AppealService appeals;
    private String original;

    private static Actor clerk(String name, String... groups) {
        return new Actor("p-" + name, "justice", Set.of(Actor.Role.CLERK), Set.of(groups));
    }

    @BeforeEach
    void deployBothPacks() {
        reset(APPEAL);
        deploy(PERMIT);
    }

    private void reset(ModelFiles pack) {
        interpreter = SANDBOX.reset(pack, ScenarioActors::named);
        engine = interpreter.driver().environment();
        appeals = engine.service(AppealService.class);
        PackSandbox.play(interpreter, "it is 2026-11-23 09:00");
    }

    private void deploy(ModelFiles pack) {
        SANDBOX.engine.services().models().deploy(pack.hash(), pack.resources());
    }

    @AfterEach
    void witnessFindsNothing() {
        assertThat(PackSandbox.findDeviations(engine, UnaryOperator.identity())).isEmpty();
    }

    private String apply(Map<String, Object> answers) {
        Actor present = APPLICANT.withSecondFactorAt(engine.clock().instant());
        return engine.cases()
                .start(present, "permit", answers, UUID.randomUUID().toString());
    }

    private void refuse(Map<String, Object> answers) {
        original = apply(answers);
        engine.documents().attach(APPLICANT, original, "lease.pdf", PDF);
        complete(DECIDER, original, Map.of());
    }

    private void complete(Actor clerk, String number, Map<String, Object> values) {
        String task = engine.tasks().inbox(clerk, number).getFirst().id();
        engine.tasks().claim(clerk, task);
        engine.tasks().complete(clerk, task, values);
        engine.backgroundTasks().run();
    }

    private String lodge() {
        appeals.lodge(APPLICANT, original, "The lease is valid.");
        return appeal().number();
    }

    private Appeal appeal() {
        return appeals.overview(APPLICANT, original).against().orElseThrow();
    }

    private void rule(String ruling) {
        complete(REVIEWER, appeal().number(), Map.of("ruling", ruling, "ground", "As reviewed."));
    }

    private List<String> values(Actor reader, String number) {
        return engine.cases().view(reader, number).fields().stream()
                .flatMap(field -> field.value().stream())
                .toList();
    }

    private List<Document> documents(Actor reader, String number) {
        return engine.documents().documentSet(reader, number).documents();
    }

    private static void assertRefused(String code, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        EngineException.class, error -> assertThat(error.code()).isEqualTo(code));
    }

    private void assertHidden(Actor reader, String number) {
        assertThatThrownBy(() -> engine.cases().view(reader, number)).isInstanceOf(EngineException.NotFound.class);
    }

    @Test
    void scenariosOfThePackPass() {
        PackScenarioRunner.assertPasses(APPEAL);
    }

    @Test
    void upheldAppealOpensOneUndecidedCaseWithTheAnswersAndDocuments() {
        refuse(ANSWERS);
        complete(FILER, original, Map.of());
        String appeal = lodge();
        rule("uphold");
        engine.backgroundTasks().run();

        String newCase = appeal().newCase().orElseThrow();
        assertThat(engine.cases().list(APPLICANT, "", 0, 10))
                .map(CaseService.Summary::number, CaseService.Summary::status)
                .containsExactlyInAnyOrder(
                        tuple(original, Status.REFUSED), tuple(appeal, Status.GRANTED), tuple(newCase, Status.OPEN));
        assertThat(values(APPLICANT, newCase)).contains("12", "1 Poplar Road");
        assertThat(documents(APPLICANT, newCase))
                .singleElement()
                .satisfies(copy -> assertThat(engine.documents()
                                .content(APPLICANT, newCase, copy.id())
                                .bytes())
                        .isEqualTo(PDF));
        assertThat(appeals.overview(COLLEAGUE, newCase).origin())
                .map(Appeal::number)
                .contains(appeal);
        assertThat(values(COLLEAGUE, appeal)).contains("As reviewed.").doesNotContain("The lease is valid.");
        engine.cases().withdraw(APPLICANT, newCase); // the witness must know whose case it is
        assertHidden(COLLEAGUE, appeal);
    }

    @Test
    void reviewerReadsTheMessagesAndTheNewCaseHasTheCorrectedAnswers() {
        original = apply(ANSWERS);
        StandardActionService actions = engine.service(StandardActionService.class);
        String task = engine.tasks().inbox(DECIDER, original).getFirst().id();
        engine.tasks().claim(DECIDER, task);
        actions.askApplicant(DECIDER, task, "Is the address right?");
        String request = actions.correspondence(APPLICANT, original)
                .requests()
                .getFirst()
                .id();
        actions.answerWithCorrections(APPLICANT, original, request, "A typo.", Map.of("home", "7 Poplar Road"));
        engine.tasks().complete(DECIDER, task, Map.of());
        lodge();
        assertThat(appeals.overview(APPLICANT, original).canApplyAgain()).isFalse();
        assertThat(actions.correspondence(REVIEWER, original).messages())
                .extracting(DocumentService.Comment::text)
                .contains("A typo.");

        rule("uphold");

        String newCase = appeal().newCase().orElseThrow();
        assertThat(values(APPLICANT, newCase)).contains("7 Poplar Road");
        assertThat(engine.service(NotificationService.class).list(APPLICANT, 20))
                .filteredOn(notification -> notification.caseNumber().equals(newCase))
                .extracting(NotificationService.CaseNotification::kind)
                .containsExactly(NotificationService.Kind.REOPENED);
    }

    @Test
    void dismissedAppealIsFinal() {
        refuse(ANSWERS);
        String appeal = lodge();
        rule("dismiss");

        assertThat(appeal().status()).isEqualTo(Status.REFUSED);
        assertThat(appeal().newCase()).isEmpty();
        assertRefused("appeal.lodged", this::lodge);
        assertRefused("appeal.no-decision", () -> appeals.lodge(APPLICANT, appeal, "Again"));
    }

    @Test
    void onlyTheApplicantAppealsAndOnlyAgainstAnAdverseDecision() {
        original = apply(ANSWERS);
        assertRefused("appeal.no-decision", this::lodge);
        assertRefused(
                "appeal.no-decision", () -> engine.cases().start(APPLICANT, "appeal", Map.of("grounds", "x"), "k"));
        assertThat(engine.models().services())
                .noneMatch(service -> service.key().equals("appeal"));

        complete(DECIDER, original, Map.of());
        assertThatThrownBy(() -> appeals.lodge(DECIDER, original, "x")).isInstanceOf(EngineException.NotFound.class);
        assertThatThrownBy(() -> appeals.answers(DECIDER, original)).isInstanceOf(EngineException.NotFound.class);
        assertThatThrownBy(() -> appeals.lodge(APPLICANT, original, " "))
                .isInstanceOf(EngineException.InvalidInput.class);
    }

    @Test
    void partialGrantIsNeverOpenedAgain() {
        deploy(PERMIT.with(Map.of("permit.bpmn", BPMN.replace("REFUSED", "GRANTED_IN_PART"))));
        refuse(ANSWERS);

        assertRefused("appeal.no-decision", this::lodge);
        assertThat(appeals.overview(APPLICANT, original).canApplyAgain()).isFalse();
    }

    @Test
    void periodEndsWithTheSixtiethDayAndAWithdrawnAppealCanBeRepeatedUntilThen() {
        refuse(ANSWERS);
        PackSandbox.play(interpreter, "it is 2027-01-22 23:00");
        engine.cases().withdraw(APPLICANT, lodge());
        engine.cases().withdraw(APPLICANT, lodge());

        PackSandbox.play(interpreter, "it is 2027-01-23 00:01");
        assertThat(appeals.overview(APPLICANT, original).appealBy()).isEmpty();
        assertRefused("appeal.too-late", this::lodge);
    }

    @Test
    void nobodyWhoWorksOnTheOriginalBeforeOrAfterTheAppealReviewsIt() {
        refuse(ANSWERS);
        String appeal = lodge();
        String task = engine.tasks().inbox(FILER, appeal).getFirst().id();
        complete(FILER, original, Map.of());

        for (Actor clerk : List.of(DECIDER, FILER)) {
            assertHidden(clerk, appeal);
            assertRefused("appeal.recused", () -> engine.tasks().claim(clerk, task));
        }
    }

    @Test
    void witnessCatchesARecusedReviewer() {
        refuse(ANSWERS);
        lodge();
        rule("dismiss");
        String last = new String(engine.ledger().record(findLeaf("\"REFUSED\"")), StandardCharsets.UTF_8);
        Matcher reviewer = Pattern.compile("\"key\":(\"[^\"]*\")").matcher(last);
        assertThat(reviewer.find()).isTrue();

        assertThat(PackSandbox.findDeviations(
                        engine,
                        record -> record.contains("\"recused\"")
                                ? record.replaceAll("\"person\":\"[^\"]*\"", "\"person\":" + reviewer.group(1))
                                : record))
                .containsExactly("recused");
    }

    /** Returns the last leaf with this text. */
    private long findLeaf(String text) {
        long leaf = engine.ledger().head().size() - 1;
        while (!new String(engine.ledger().record(leaf), StandardCharsets.UTF_8).contains(text)) {
            leaf--;
        }
        return leaf;
    }

    @Test
    void reviewerReadsTheOriginalOnlyWhileTheAppealIsOpen() {
        refuse(ANSWERS);
        assertHidden(REVIEWER, original);
        lodge();

        assertThat(values(REVIEWER, original)).contains("1 Poplar Road");
        String document = documents(REVIEWER, original).getFirst().id();
        assertThat(engine.documents().content(REVIEWER, original, document).bytes())
                .isEqualTo(PDF);
        assertRefused("document.staff-only", () -> engine.documents().attach(REVIEWER, original, "x.pdf", PDF));

        rule("dismiss");
        assertHidden(REVIEWER, original);
    }

    @Test
    void searchFindsDecidedCasesForThoseWhoMaySeeThem() {
        refuse(ANSWERS);
        String appeal = lodge();
        assertThat(search(DECIDER, original)).containsExactly(original);
        assertThat(search(REVIEWER, original)).containsExactly(original);

        rule("uphold");

        assertThat(search(REVIEWER, original)).isEmpty();
        assertThat(search(REVIEWER, appeal)).containsExactly(appeal);
        assertThat(search(COLLEAGUE, appeal)).containsExactly(appeal);
    }

    private List<String> search(Actor clerk, String number) {
        return engine.inboxes().searchCases(clerk, number).stream()
                .map(CaseService.Summary::number)
                .toList();
    }

    @Test
    void reviewerCannotGiveTheApplicantsConsentAgain() {
        refuse(Map.of("area", 12, "agreed", true));
        String appeal = lodge();
        rule("uphold");

        assertThat(appeal().newCase()).isEmpty();
        assertThat(engine.cases().nextActions(APPLICANT, appeal))
                .singleElement()
                .satisfies(action -> {
                    assertThat(action.element()).isEqualTo("applyAgain");
                    assertThat(action.due()).isPresent();
                });
        assertThat(appeals.answers(APPLICANT, original)).containsOnlyKeys("area");
        assertThatThrownBy(() -> appeals.continueWith(APPLICANT, original, original))
                .isInstanceOf(EngineException.NotFound.class);

        String newCase = apply(Map.of("area", 12, "agreed", true));
        appeals.continueWith(APPLICANT, original, newCase);
        engine.backgroundTasks().run();

        assertThat(appeal().newCase()).contains(newCase);
        assertThat(documents(APPLICANT, newCase)).map(Document::name).containsExactly("lease.pdf");
        assertThat(engine.cases().summary(APPLICANT, appeal).ended()).isPresent();
    }

    @Test
    void answerIsNotCopiedIntoAFieldThatIsNoLongerPersonal() {
        refuse(ANSWERS);
        lodge();
        deploy(PERMIT.with(Map.of("apply.form", FORM.replace("personal", "public"))));
        rule("uphold");

        assertThat(appeal().awaitsApplication()).isTrue();
        assertThat(appeals.answers(APPLICANT, original)).containsKey("area").doesNotContainKey("home");
    }

    @Test
    void applicantSendsTheFormThemselvesIfAnOperatorHasEditedTheirAnswers() {
        original = apply(ANSWERS);
        engine.service(ProcessAdminService.class)
                .editVariable(TestActors.ADMIN, original, "area", "12", "90", ProcessAdminService.Reason.WRONG_VALUE);
        complete(DECIDER, original, Map.of());
        lodge();

        rule("uphold");

        assertThat(appeal().newCase()).isEmpty();
        assertThat(appeal().awaitsApplication()).isTrue();
    }

    @Test
    void reviewerCannotConsultWhoeverDecidedTheOriginal() {
        refuse(ANSWERS);
        String task = engine.tasks().inbox(REVIEWER, lodge()).getFirst().id();
        engine.tasks().claim(REVIEWER, task);
        StandardActionService actions = engine.service(StandardActionService.class);

        assertRefused("task.colleague-ineligible", () -> actions.askColleague(REVIEWER, task, DECIDER, true, "Agree?"));
        actions.askColleague(REVIEWER, task, clerk("qian", "justice"), true, "Agree?");
    }

    @Test
    void applicantWhoWithdrawsToCorrectAnAnswerCanApplyAgainButNotAppeal() {
        original = apply(ANSWERS);
        assertThat(appeals.overview(APPLICANT, original).canApplyAgain()).isFalse();

        engine.cases().withdraw(APPLICANT, original);

        assertThat(appeals.overview(APPLICANT, original).canApplyAgain()).isTrue();
        assertThat(appeals.overview(APPLICANT, original).appealBy()).isEmpty();
        assertThat(appeals.answers(APPLICANT, original)).containsEntry("home", "1 Poplar Road");
    }

    @Test
    void withoutThePackTheApplicantCanOnlyApplyAgain() {
        reset(PERMIT);
        refuse(ANSWERS);

        assertThat(appeals.overview(APPLICANT, original).appealBy()).isEmpty();
        assertThat(appeals.overview(APPLICANT, original).canApplyAgain()).isTrue();
        assertRefused("appeal.not-offered", this::lodge);
    }
}
