package org.chancery.engine.workbench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.api.account.OrganisationService;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.document.DocumentService;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.task.FieldAnnotation;
import org.chancery.engine.api.task.UserTaskService;
import org.chancery.engine.api.workbench.ModelCheckService;
import org.chancery.engine.scenario.ScenarioEnvironment;
import org.chancery.engine.scenario.ScenarioInterpreter;
import org.chancery.engine.scenario.ScenarioScript;
import org.chancery.engine.spi.scenario.ScenarioActors;
import org.chancery.features.registers.HoldingService;
import org.chancery.features.registers.RegisterAccessService;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what a pack declares instead of modelling it, on {@link SignPermitPack}. */
class SignPermitTest {

    private static final Actor APPLICANT = ScenarioActors.APPLICANT;
    private static final Actor ANALYST = new Actor("p-ana", "office", Set.of(Actor.Role.ANALYST), Set.of());
    private static final Actor FIRST_EXPERT = ScenarioActors.named("amr-experts");
    private static final Actor SECOND_EXPERT = ScenarioActors.named("amr-experts#2");
    private static final Actor APPROVER = ScenarioActors.named("amr");
    private static final String HOLDER = "650102199208154026";

    private static final PackSandbox SANDBOX = PackSandbox.shared();

    private ScenarioInterpreter scenario;
    private ScenarioEnvironment engine;

    @BeforeEach
    void reset() {
        scenario = SANDBOX.reset(SignPermitPack.FILES, ScenarioActors::named);
        engine = scenario.driver().environment();
        play("it is 2026-11-23 09:00");
    }

    private void play(String lines) {
        PackSandbox.play(scenario, lines);
    }

    private String number() {
        return scenario.driver().currentCase().number();
    }

    private UserTaskService.Detail openTask(Actor user) {
        return engine.tasks()
                .open(user, engine.tasks().inbox(user, number()).getFirst().id());
    }

    private void scoreTwice() {
        play("""
                the applicant files as usual
                amr-experts does first
                    firstScore = 3737
                amr-experts#2 does second
                    secondScore = 4848
                """);
    }

    private String grant(String process, String... fields) {
        RegisterAccessService access = engine.service(RegisterAccessService.class);
        String grant = access.request(ANALYST, "roads", process, Set.of(fields), "To check signs");
        access.approve(ScenarioActors.named("tax"), grant);
        access.approve(ScenarioActors.named("tax#2"), grant);
        return grant;
    }

    private List<Finding> check(ModelFiles files) {
        return engine.service(ModelCheckService.class).check(ANALYST, files).errors();
    }

    private static void assertRefused(String code, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        EngineException.class,
                        refused -> assertThat(refused.code()).isEqualTo(code));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            confirm.form   | apply#board        | apply#nothing          | form.include
            confirm.form   | apply#board        | first                  | form.include-nested
            apply.form     | "minDaysAhead": "2" | "minDaysAhead": "99"  | form.date-limits
            approve.form   | height > entry     | secondScore > entry    | form.warn-if
            approve.form   | "roads"            | "lanes"                | entry-task.unknown-register
            sign.bpmn      | applicant, colleagues | everyone            | model.anonymous-to
            sign.bpmn      | "restrictedFacts"  | "letterAddressee" value="nobody" /><camunda:property name="restrictedFacts" | model.letter-field
            second.form    | "key": "secondScore", "properties": { | "key": "secondScore", "properties": {"title": "true", | model.restricted-fact
            signs.register | "to": "expired"    | "to": "gone"           | declaration.date-rule.set
            signs.register | "field": "until"   | "field": "site"        | declaration.date-rule.field
            signs.register | "visibility"       | "twoPersonRule": true, "visibility" | declaration.date-rule.two-people
            signs.register | "service": "removal" | "service": "sign"    | declaration.date-rule.service
            """)
    void mistakeIsReportedInItsFile(String file, String old, String replacement, String code) {
        assertThat(check(SignPermitPack.with(file, old, replacement))).anySatisfy(finding -> {
            assertThat(finding.code()).isEqualTo(code);
            assertThat(finding.resource()).isEqualTo(code.equals("model.restricted-fact") ? "sign.bpmn" : file);
        });
    }

    @Test
    void mistakeInTheSharedSetupNamesItsFileAndLine() {
        ScenarioInterpreter broken = SANDBOX.reset(
                SignPermitPack.with("usual.scenario", "maxHeight = 3", "maxHeight = tall"), ScenarioActors::named);

        assertThat(broken.run(new ScenarioScript("the applicant files as usual"))
                        .orElseThrow()
                        .reasons())
                .satisfiesExactly(
                        first -> assertThat(first.details())
                                .containsEntry("file", "usual.scenario")
                                .containsEntry("line", "5"),
                        cause -> assertThat(cause.subject()).isEqualTo("maxHeight"));
    }

    @Nested
    class Forms {

        @ParameterizedTest
        @CsvSource({
            "2026-11-24, field.too-early",
            "2027-01-25, field.too-late",
            "2026-11-28, field.not-working-day",
            "2027-01-01, field.not-working-day"
        })
        void dateOutsideItsRulesIsRefused(String day, String code) {
            play("filing is refused at start with " + code + " if\n    start = " + day);
        }

        @Test
        void sectionIncludedAsReadOnlyShowsItsValuesAndTakesNoInput() {
            play("the applicant files as usual");
            assertThat(openTask(FIRST_EXPERT).values()).containsEntry("street", "R1");

            play("amr-experts does first\n    street = R2\n    firstScore = 1\nfact street is R1");
        }

        @Test
        void includedSectionKeepsItsRulesAndTheUsualAnswersFitAShorterForm() {
            scoreTwice();
            play("""
                    amr does approve
                    public's confirm is refused at street with field.required if
                        height = 2
                    the applicant does confirm as usual but
                        height = 2
                    fact height is 2
                    """);
        }
    }

    @Nested
    class DateRules {

        private void load(String until, String state) {
            play("register signs contains S1\n    until = %s\n    state = %s\n    holderId = %s"
                    .formatted(until, state, HOLDER));
        }

        private List<HoldingService.Reminder> reminders() {
            return engine.service(HoldingService.class)
                    .list(APPLICANT, APPLICANT.personId())
                    .getFirst()
                    .reminders();
        }

        private long countMessages() {
            return LongStream.range(0, engine.ledger().head().size())
                    .mapToObj(leaf -> new String(engine.ledger().record(leaf), StandardCharsets.UTF_8))
                    .filter(record -> record.contains("date-rule-applied") && record.contains("account-changed"))
                    .count();
        }

        @Test
        void holderOfALoadedEntryIsRemindedOnceAndWithoutPersonalValues() {
            play("the applicant is verified as " + HOLDER);
            load("2027-06-30", "valid");
            play("it is 2027-05-01 08:59\nin signs, the holder of S1 is not reminded of renewal");
            assertThat(countMessages()).isZero();

            play("it is 2027-05-01 09:00\nin signs, the holder of S1 is reminded of renewal\n3 days pass");

            assertThat(countMessages()).isOne();
            assertThat(reminders())
                    .singleElement()
                    .satisfies(reminder -> assertThat(reminder.texts())
                            .containsEntry("zh-CN", "S1 将于 2027-06-30 到期，–")
                            .containsEntry("en", "Sign permit S1. Valid until: 2027-06-30."));
        }

        @Test
        void renewalEndsTheReminderAndMovesEveryRule() {
            play("the applicant is verified as " + HOLDER);
            load("2026-12-31", "valid");
            assertThat(reminders()).hasSize(1);

            load("2027-12-31", "valid");

            assertThat(reminders()).isEmpty();
            play("it is 2027-02-01 09:00\nin signs, S1 has state = valid\nit is 2027-11-02 09:00");
            assertThat(countMessages()).isEqualTo(2);
        }

        @Test
        void entryExpiresOnTheDayAfterAndACaseOpensLater() {
            load("2026-11-30", "valid");
            play("""
                    it is 2026-11-30 23:59
                    in signs, S1 has state = valid
                    it is 2026-12-01 00:00
                    in signs, S1 has state = expired
                    in signs, S1 on 2026-11-30 had state = valid
                    it is 2026-12-14 09:00
                    continue with the case of removal for S1 in signs
                    open: inspect
                    fact until is 2026-11-30
                    9 days pass
                    in signs, S1 has version = 2
                    """);

            assertThat(engine.cases().list(ScenarioActors.AUDITOR, "", 0, 9)).hasSize(1);
            assertThat(PackSandbox.findDeviations(engine, record -> record)).isEmpty();
        }

        @Test
        void ruleWaitsForItsCondition() {
            load("2026-11-30", "suspended");
            play("it is 2026-12-02 09:00\nin signs, S1 has state = suspended");

            load("2026-11-30", "valid");

            play("in signs, S1 has state = expired");
        }

        @Test
        void entryThatEndedLongAgoExpiresButOpensNoCase() {
            load("2019-01-01", "valid");

            play("in signs, S1 has state = expired");
            assertThat(engine.cases().list(ScenarioActors.AUDITOR, "", 0, 9)).isEmpty();
        }

        private void release(String old, String replacement) {
            ModelFiles next = SignPermitPack.with("signs.register", old, replacement);
            SANDBOX.engine.services().models().deploy(next.hash(), next.resources());
        }

        private void addUpdate(String from, String to) {
            release("\"dateRules\": {", """
                    "dateRules": {"next": {"field": "until", "days": 5, "when": "after", "action": "update",
                      "set": "state", "to": "%s", "if": "state = \\"%s\\""},""".formatted(to, from));
        }

        @Test
        void chainOfRulesCatchesUpWithALateEntry() {
            addUpdate("expired", "suspended");
            load("2019-01-01", "valid");

            play("1 minutes pass\nin signs, S1 has state = suspended");
        }

        @Test
        void rulesThatUndoEachOtherStop() {
            addUpdate("expired", "valid");
            load("2019-01-01", "valid");

            play("1 minutes pass\n1 minutes pass\n1 minutes pass\nin signs, S1 has version = 3");
        }

        @Test
        void changedRuleDoesNotOpenASecondCase() {
            load("2026-11-01", "valid");

            release("\"days\": 14", "\"days\": 15");

            play("1 minutes pass");
            assertThat(engine.cases().list(ScenarioActors.AUDITOR, "", 0, 9)).hasSize(1);
        }

        @Test
        void versionCannotBeginAfterAnUpdateThatIsStillDue() {
            load("2026-11-30", "valid");

            assertThat(scenario.run(new ScenarioScript(
                            "register signs contains S1\n    until = 2028-01-01\n    validFrom = 2027-01-01")))
                    .hasValueSatisfying(failure ->
                            assertThat(failure.reasons().getLast().code()).isEqualTo("register.rule-due"));
        }

        @Test
        void newRuleAppliesToExistingEntries() {
            load("2027-06-30", "valid");

            release("\"days\": 1, \"when\": \"after\"", "\"days\": 300, \"when\": \"before\"");

            play("1 minutes pass\nin signs, S1 has state = expired");
        }

        @ParameterizedTest
        @CsvSource(delimiter = '|', textBlock = """
                "rule":"expiry"   | "rule":"renewal"
                "state":"expired" | "state":"suspended"
                """)
        void witnessCatchesAChangeThatIsNotTheRule(String honest, String forged) {
            load("2026-11-01", "valid");

            assertThat(PackSandbox.findDeviations(engine, record -> record.replace(honest, forged)))
                    .contains("register-date-rule");
        }
    }

    @Nested
    class Access {

        private static final ModelFiles READER = ModelFiles.of(Map.of(
                "reader.form", PackSandbox.form("reader", "street"),
                "reader.bpmn", SignPermitPack.definitions("""
                        <process id="reader" isExecutable="true">
                         <startEvent id="s" camunda:formRef="reader" camunda:formRefBinding="deployment"/>
                         <sequenceFlow id="f1" sourceRef="s" targetRef="find"/>
                         <serviceTask id="find" camunda:delegateExpression="${findEntry}">
                          <extensionElements><camunda:properties>
                           <camunda:property name="registerName" value="roads"/>
                           <camunda:property name="entryKey" value="street"/>
                           <camunda:property name="entryValues" value="maxHeight"/>
                          </camunda:properties></extensionElements></serviceTask>
                         <sequenceFlow id="f2" sourceRef="find" targetRef="e"/><endEvent id="e"/>
                        </process>""")));

        private RegisterAccessService access() {
            return engine.service(RegisterAccessService.class);
        }

        private List<Finding> findMissingAccess() {
            return check(READER).stream()
                    .filter(finding -> finding.code().equals("entry-task.no-access"))
                    .toList();
        }

        private void read() {
            SANDBOX.engine.services().models().deploy(READER.hash(), READER.resources());
            play("the applicant files for reader\n    street = R1\nfact maxHeight is 3");
        }

        @Test
        void checkNamesTheCustodianAndTheFieldsUntilTwoOfItsClerksHaveApproved() {
            String grant = access().request(ANALYST, "roads", "reader", Set.of("maxHeight"), "To check signs");
            access().approve(ScenarioActors.named("tax"), grant);
            assertThat(findMissingAccess())
                    .singleElement()
                    .satisfies(finding -> assertThat(finding.details())
                            .containsEntry("department", "tax")
                            .containsEntry("fields", "code, maxHeight"));

            access().approve(ScenarioActors.named("tax#2"), grant);

            assertThat(findMissingAccess()).isEmpty();
            read();
            assertThat(PackSandbox.findDeviations(engine, record -> record)).isEmpty();
        }

        @Test
        void nobodyGrantsAccessAlone() {
            Actor both = new Actor("p-both", "tax", Set.of(Actor.Role.ANALYST, Actor.Role.CLERK), Set.of("tax"));
            String grant = access().request(both, "roads", "reader", Set.of("warden"), "Curiosity");

            assertRefused("register-access.same-person", () -> access().approve(both, grant));
            assertRefused("register-access.custodian-only", () -> access().approve(ANALYST, grant));
            assertThatThrownBy(() -> access().approve(APPROVER, grant)).isInstanceOf(EngineException.NotFound.class);
            access().approve(ScenarioActors.named("tax"), grant);
            assertRefused("register-access.same-person", () -> access().approve(ScenarioActors.named("tax"), grant));
            assertThat(access().list(APPLICANT)).isEmpty();
        }

        @Test
        void grantCoversOnlyItsFieldsAndItsService() {
            grant("reader", "name");
            grant("other", "maxHeight");

            assertThat(findMissingAccess()).hasSize(1);
        }

        @Test
        void oneClerkRevokesAGrantAtOnce() {
            String grant = grant("reader", "maxHeight");
            read();

            access().end(ScenarioActors.named("tax"), grant);

            assertRefused("register.no-right", () -> scenario.driver().submit("reader", Map.of("street", "R1")));
        }

        @Test
        void witnessCatchesAGrantWithOneApproval() {
            grant("reader", "maxHeight");
            read();

            assertThat(PackSandbox.findDeviations(engine, record -> record.replace("AWAITING_SECOND", "GRANTED")))
                    .contains("register-grant", "register-right");
        }
    }

    @Nested
    class ClerksView {

        /** Returns all that the user can get of the case. A sandbox has no receipts; see {@code HiddenFactsTest}. */
        private String readEverything(Actor user) {
            CaseService cases = engine.cases();
            List<CaseService.Step> trail = cases.auditTrail(user, number());
            List<Object> all =
                    new ArrayList<>(List.of(trail, cases.view(user, number()).fields()));
            trail.stream().map(CaseService.Step::leaf).distinct().forEach(leaf -> {
                all.add(cases.view(user, number(), leaf).fields());
                all.add(cases.reevaluateDecisions(user, number(), leaf));
            });
            all.add(engine.service(DocumentService.class).documentSet(user, number()));
            return all.toString();
        }

        @Test
        void secondExpertLearnsNeitherTheFirstOnesScoreNorTheirName() {
            play("the applicant files as usual\namr-experts attaches notes.pdf with Seen");
            engine.service(DocumentService.class).comment(FIRST_EXPERT, number(), "Looks high", List.of());
            play("amr-experts does first\n    firstScore = 3737");

            assertThat(readEverything(SECOND_EXPERT))
                    .contains("Looks high", Actor.ANONYMOUS_STAFF)
                    .doesNotContain("=" + FIRST_EXPERT.personId() + ",")
                    .doesNotContainPattern("\\b3737\\b");
        }

        @Test
        void applicantLearnsNoScoreAndOnlyTheNamesThatAreNotHidden() {
            scoreTwice();

            assertThat(readEverything(APPLICANT))
                    .contains("actor=" + SECOND_EXPERT.personId())
                    .doesNotContain("=" + FIRST_EXPERT.personId() + ",")
                    .doesNotContainPattern("\\b(3737|4848)\\b");
        }

        @Test
        void secondExpertCannotFindTheFirstByDelegating() {
            play("the applicant files as usual\namr-experts does first\n    firstScore = 3737");
            String task = openTask(SECOND_EXPERT).task().id();
            engine.tasks().claim(SECOND_EXPERT, task);
            OrganisationService organisation = engine.service(OrganisationService.class);

            assertRefused(
                    "task.delegate-anonymous",
                    () -> organisation.delegate(SECOND_EXPERT, task, FIRST_EXPERT.personId()));
            assertThat(organisation.eligibleAssignees(SECOND_EXPERT, task)).isEmpty();
        }

        @Test
        void colleagueOfTheApproverDoesNotSeeARestrictedValueOfTheirTask() {
            scoreTwice();
            String task = openTask(APPROVER).task().id();
            engine.tasks().claim(APPROVER, task);
            Actor colleague = ScenarioActors.named("amr#2");

            assertThat(readEverything(colleague)
                            + engine.tasks().open(colleague, task).values())
                    .doesNotContainPattern("\\b3737\\b");
        }

        @Test
        void auditorSeesEverything() {
            scoreTwice();

            assertThat(readEverything(ScenarioActors.AUDITOR))
                    .contains("actor=" + FIRST_EXPERT.personId() + ",", "firstScore=3737", "4848");
        }

        @Test
        void approverSeesARestrictedValueOnlyWhileTheirFormHasIt() {
            scoreTwice();
            assertThat(readEverything(APPROVER)).containsPattern("\\b3737\\b").doesNotContainPattern("\\b4848\\b");

            play("amr does approve");

            assertThat(readEverything(APPROVER)).doesNotContainPattern("\\b3737\\b");
        }

        @Test
        void colleagueDoesNotLearnWhoHoldsOrDidAnAnonymousTask() {
            play("the applicant files as usual");
            String task = openTask(FIRST_EXPERT).task().id();
            engine.tasks().claim(FIRST_EXPERT, task);

            assertThat(engine.tasks().open(SECOND_EXPERT, task).task().assignee())
                    .contains(Actor.ANONYMOUS_STAFF);
            assertThat(engine.tasks()
                            .open(ScenarioActors.supervisor("amr-experts#3"), task)
                            .task()
                            .assignee())
                    .contains(FIRST_EXPERT.personId());
            List<ThrowingCallable> attempts = List.of(
                    () -> engine.tasks().claim(SECOND_EXPERT, task),
                    () -> engine.tasks().complete(SECOND_EXPERT, task, Map.of()),
                    () -> {
                        engine.tasks().complete(FIRST_EXPERT, task, Map.of("firstScore", 1));
                        engine.tasks().claim(SECOND_EXPERT, task);
                    });
            attempts.forEach(attempt -> assertThatThrownBy(attempt)
                    .isInstanceOfSatisfying(
                            EngineException.class,
                            lost -> assertThat(lost.details()).containsEntry("by", Actor.ANONYMOUS_STAFF)));
        }

        @Test
        void taskShowsTheGrantedFieldsOfAnEntryAndWarnsOfAFailedCondition() {
            grant("sign", "name", "maxHeight");
            scoreTwice();

            assertThat(openTask(APPROVER).annotations()).singleElement().satisfies(street -> {
                assertThat(street.warning()).isTrue();
                assertThat(street.entry().orElseThrow().names()).containsEntry("en", "Elm Road");
                assertThat(street.entry().orElseThrow().columns())
                        .extracting(FieldAnnotation.Column::key)
                        .containsExactly("name", "maxHeight");
            });
        }

        @Test
        void conditionThatIsMetGivesNoWarning() {
            grant("sign", "maxHeight");
            play("""
                    the applicant files as usual but
                        height = 3
                    amr-experts does first
                        firstScore = 1
                    amr-experts#2 does second
                    """);

            assertThat(openTask(APPROVER).annotations()).singleElement().returns(false, FieldAnnotation::warning);
        }
    }
}
