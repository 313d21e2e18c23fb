package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.chancery.engine.ProcessAdminFixture.BPMN;
import static org.chancery.engine.ProcessAdminFixture.OPERATOR;
import static org.chancery.engine.fixtures.TestActors.ADMIN;
import static org.chancery.engine.fixtures.TestActors.AMR_LI;
import static org.chancery.engine.fixtures.TestActors.AMR_WANG;
import static org.chancery.engine.fixtures.TestActors.ANALYST;
import static org.chancery.engine.fixtures.TestActors.AUDITOR;
import static org.chancery.engine.fixtures.TestActors.FOUNDER;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.admin.ProcessAdminService;
import org.chancery.engine.api.admin.ProcessAdminService.Batch;
import org.chancery.engine.api.admin.ProcessAdminService.BatchControl;
import org.chancery.engine.api.admin.ProcessAdminService.DryRun;
import org.chancery.engine.api.admin.ProcessAdminService.Failure;
import org.chancery.engine.api.admin.ProcessAdminService.Lock;
import org.chancery.engine.api.admin.ProcessAdminService.Mapping;
import org.chancery.engine.api.admin.ProcessAdminService.Modification;
import org.chancery.engine.api.admin.ProcessAdminService.Reason;
import org.chancery.engine.api.admin.ProcessAdminService.Request;
import org.chancery.engine.api.admin.ProcessAdminService.Variable;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.fixtures.TestActors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests an operator's changes to variables, tokens, suspension and process versions. */
@EachDatabase
class ManualInterventionTest {

    private static final Reason REASON = Reason.DEPARTMENT_ASKED;

    /** Calls the letter process twice in parallel. */
    private static final String POST = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
              xmlns:camunda="http://camunda.org/schema/1.0/bpmn" targetNamespace="t" id="d">
              <process id="post" name="Post" isExecutable="true">
                <startEvent id="applied" camunda:formRef="apply" camunda:formRefBinding="deployment"/>
                <sequenceFlow id="f1" sourceRef="applied" targetRef="letters"/>
                <callActivity id="letters" calledElement="letter">
                  <multiInstanceLoopCharacteristics><loopCardinality>2</loopCardinality>
                  </multiInstanceLoopCharacteristics></callActivity>
                <sequenceFlow id="f2" sourceRef="letters" targetRef="done"/>
                <endEvent id="done"/>
              </process>
            </definitions>""";

    private ProcessAdminFixture fixture;
    private ProcessAdminService operations;

    @BeforeEach
    void open(@TempDir Path directory) {
        fixture = new ProcessAdminFixture(directory);
        operations = fixture.operations();
    }

    @AfterEach
    void close() {
        try (ProcessAdminFixture closing = fixture) {
            LicenceNodeFixture.assertMatchesLedger(closing.engine);
        }
    }

    @Test
    void unlockedValueIsCorrectedWithBeforeAndAfter() throws Exception {
        String number = fixture.submitAndRunJobs();
        operations.editVariable(OPERATOR, number, "capital", "5", "7654", Reason.WRONG_VALUE);
        CaseService.Step edited = fixture.steps(number, "edited").getFirst();
        assertThat(edited.actor()).isEqualTo(OPERATOR.personId());
        assertThat(edited.details())
                .containsEntry("was", Map.of("capital", "5"))
                .containsEntry("now", Map.of("capital", "7654"))
                .containsEntry("ground", "WRONG_VALUE");
        assertThat(new String(fixture.engine.ledger().record(edited.leaf()), StandardCharsets.UTF_8))
                .doesNotContain("\"7654\"");

        fixture.assertRejected(
                "operation.value-changed", () -> operations.editVariable(ADMIN, number, "capital", "5", "6", REASON));
        fixture.assertRejected(
                "operation.other-type", () -> operations.editVariable(ADMIN, number, "capital", "7654", "x", REASON));
        fixture.assertRejected(
                "field.min", () -> operations.editVariable(ADMIN, number, "capital", "7654", "0", REASON));
        fixture.assertRejected(
                "not-found", () -> operations.editVariable(ADMIN, number, "citizen", "", "Somebody", REASON));
        fixture.assertRejected(
                "operation.role", () -> operations.editVariable(AMR_LI, number, "capital", "7654", "6", REASON));
        Actor own = TestActors.person(FOUNDER.personId(), "it", Actor.Role.PROCESS_OPERATOR);
        fixture.assertRejected(
                "operation.own-case", () -> operations.editVariable(own, number, "capital", "7654", "6", REASON));

        CyclicBarrier both = new CyclicBarrier(2);
        try (ExecutorService two = Executors.newFixedThreadPool(2)) {
            List<Future<String>> race = two.invokeAll(Stream.of("昆仑乳业", "阿勒泰乳业")
                    .<Callable<String>>map(name -> () -> {
                        both.await();
                        operations.editVariable(OPERATOR, number, "company", "天山乳业", name, REASON);
                        return name;
                    })
                    .toList());
            assertThat(race)
                    .filteredOn(one -> one.state() == Future.State.FAILED)
                    .singleElement()
                    .satisfies(lost -> assertThat(lost.exceptionNow()).hasMessage("operation.value-changed"));
            assertThat(race)
                    .filteredOn(one -> one.state() == Future.State.SUCCESS)
                    .extracting(Future::resultNow)
                    .containsExactly(fixture.engine
                            .cases()
                            .view(OPERATOR, number)
                            .summary()
                            .title());
        }

        fixture.complete(AMR_LI, number);
        List<Variable> variables = operations.executionState(OPERATOR, number).variables();
        assertThat(variables)
                .filteredOn(variable -> variable.lock().isPresent())
                .extracting(
                        Variable::name,
                        Variable::value,
                        variable -> variable.lock().get())
                .containsExactly(
                        tuple("applicant", "", Lock.RESERVED),
                        tuple("capital", "7654", Lock.DECIDED),
                        tuple("caseNumber", "", Lock.RESERVED),
                        tuple("organisation", "", Lock.RESERVED),
                        tuple("postage", "2", Lock.DECIDED),
                        tuple("staff", "3", Lock.CONTROLS_FLOW),
                        tuple("verdict", "yes", Lock.DECIDED));
        variables.stream()
                .filter(variable -> variable.lock().isPresent())
                .forEach(locked -> fixture.assertRejected(
                        "operation.locked",
                        () -> operations.editVariable(ADMIN, number, locked.name(), locked.value(), "9", REASON)));
        assertThat(fixture.conformanceFindings()).isEmpty();
    }

    private void move(Actor actor, String number, String from, String to) {
        operations.modify(actor, number, new Modification(List.of(from), List.of(from), List.of(to)), REASON);
    }

    @Test
    void modificationMaySkipServiceTasksOrGoBackButNotSkipUserTasks() {
        fixture.broken.set(true);
        String number = fixture.submitAndRunJobs();
        assertThat(operations.executionState(OPERATOR, number).targets()).containsExactly("send", "review");
        fixture.assertRejected("operation.out-of-reach", () -> move(ADMIN, number, "send", "confirm"));
        move(OPERATOR, number, "send", "review");
        assertThat(operations.causes(OPERATOR)).isEmpty();
        fixture.assertRejected("operation.moved-on", () -> move(OPERATOR, number, "send", "review"));

        fixture.complete(AMR_LI, number);
        fixture.assertRejected("operation.out-of-reach", () -> move(ADMIN, number, "confirm", "pay"));
        move(OPERATOR, number, "confirm", "review");
        assertThat(fixture.tokens(number)).containsExactly("review");
        fixture.assertRejected("operation.out-of-reach", () -> move(ADMIN, number, "review", "confirm"));
        assertThat(fixture.steps(number, "course-changed").getLast().details())
                .containsEntry("stood", List.of("confirm"))
                .containsEntry("begun", List.of("review"))
                .containsEntry("role", "PROCESS_OPERATOR");

        fixture.broken.set(false);
        operations.restart(OPERATOR, number, List.of("review"), REASON);
        assertThat(fixture.tokens(number)).containsExactly("send");
        fixture.runJobs();
        assertThat(fixture.tokens(number)).containsExactly("review");
        assertThat(fixture.conformanceFindings())
                .as("each is one deviation, and no more")
                .hasSize(3)
                .allMatch(message -> message.contains("was changed manually:"));
    }

    @Test
    void suspendedCaseWaitsUntilResumed() throws InterruptedException {
        String number = fixture.submitAndRunJobs();
        String task = fixture.engine.tasks().inbox(AMR_LI, number).getFirst().id();
        operations.setCaseSuspended(OPERATOR, number, true, REASON);
        fixture.assertRejected(
                "case.suspended", () -> fixture.engine.tasks().complete(AMR_LI, task, Map.of("verdict", "yes")));
        fixture.assertRejected("case.suspended", () -> move(OPERATOR, number, "review", "send"));
        fixture.assertRejected(
                "operation.suspended-already", () -> operations.setCaseSuspended(ADMIN, number, true, REASON));

        String unsent = fixture.submit();
        operations.setServiceSuspended(OPERATOR, "letter", true, REASON);
        fixture.deploy(BPMN.replace("Letter", "Newer letter"));
        fixture.assertRejected("case.service-suspended", fixture::submit);
        DryRun rest = operations.dryRun(OPERATOR, Request.suspension("letter", 1, true));
        assertThat(rest.items()).extracting(ProcessAdminService.Item::id).containsExactly(unsent);
        fixture.awaitBatch(fixture.startBatch(rest));
        fixture.runJobs();
        assertThat(fixture.tokens(unsent)).containsExactly("send");
        assertThat(operations.services(OPERATOR)).singleElement().satisfies(service -> {
            assertThat(service.suspended()).isTrue();
            assertThat(service.versions())
                    .extracting(
                            ProcessAdminService.Version::number,
                            ProcessAdminService.Version::open,
                            ProcessAdminService.Version::suspended)
                    .containsExactly(tuple(2, 0L, 0L), tuple(1, 2L, 2L));
        });

        operations.setServiceSuspended(OPERATOR, "letter", false, REASON);
        fixture.awaitBatch(fixture.startBatch(operations.dryRun(OPERATOR, Request.suspension("letter", 1, false))));
        fixture.submitAndRunJobs();
        fixture.complete(AMR_LI, number);
        assertThat(fixture.tokens(unsent)).containsExactly("review");
        assertThat(fixture.steps(number, "case-resumed")).hasSize(1);
        assertThat(fixture.conformanceFindings()).isEmpty();
    }

    @Test
    void migrationIsPreviewedBlockedIfUnmappedAndRetriedOnFailure() throws InterruptedException {
        List<String> reviewed = List.of(fixture.submitAndRunJobs(), fixture.submitAndRunJobs());
        fixture.complete(AMR_LI, reviewed.getLast());
        String moving = fixture.submitAndRunJobs();
        String unsent = fixture.submit();
        fixture.deploy(BPMN.replace("\"confirm\"", "\"approve\"").replace("\"pay\"", "\"transfer\""));
        fixture.submit();

        Request bare = Request.migration("letter", 1, 2, Map.of());
        assertThat(operations.mappings(OPERATOR, bare))
                .containsExactly(
                        new Mapping(
                                "confirm", 1, Optional.empty(), List.of("approve"), Optional.of("operation.unmapped")),
                        new Mapping("review", 2, Optional.of("review"), List.of(), Optional.empty()),
                        new Mapping("send", 1, Optional.of("send"), List.of(), Optional.empty()));
        fixture.assertRejected("operation.unmapped", () -> operations.dryRun(OPERATOR, bare));
        fixture.assertRejected(
                "operation.invalid-mapping",
                () -> operations.dryRun(OPERATOR, Request.migration("letter", 1, 2, Map.of("review", "approve"))));
        fixture.assertRejected(
                "operation.not-newer", () -> operations.dryRun(OPERATOR, Request.migration("letter", 2, 1, Map.of())));

        DryRun preview = operations.dryRun(OPERATOR, Request.migration("letter", 1, 2, Map.of("confirm", "approve")));
        assertThat(preview.items()).hasSize(4);
        fixture.assertRejected("operation.unmapped", () -> fixture.startBatch(new DryRun(bare, preview.items(), 0)));
        // every item is rejected, because the requester is the applicant of these cases
        Actor own = TestActors.person(FOUNDER.personId(), "it", Actor.Role.PROCESS_OPERATOR);
        String id = "00000000-0000-0000-0000-000000000001";
        operations.submitBatch(own, id, preview, Reason.MODEL_CORRECTED);
        assertThat(fixture.awaitBatch(id).failed()).isEqualTo(4);

        fixture.complete(AMR_LI, moving);
        fixture.complete(AMR_WANG, moving);
        operations.controlBatch(OPERATOR, id, BatchControl.REPEAT, Reason.MODEL_CORRECTED);
        assertThat(fixture.awaitBatch(id))
                .extracting(Batch::done, Batch::failed)
                .containsExactly(3L, 1L);
        assertThat(operations.failures(OPERATOR, id)).containsExactly(new Failure(moving, "operation.unmapped", "pay"));
        assertThat(operations.executionState(OPERATOR, moving).version()).isOne();

        String second =
                operations.services(OPERATOR).getFirst().versions().getFirst().definitionId();
        assertThat(fixture.engine.cases().view(FOUNDER, reviewed.getLast()))
                .extracting(CaseService.View::definitionId, CaseService.View::tokens)
                .containsExactly(second, List.of("approve"));
        fixture.complete(AMR_WANG, reviewed.getLast());
        fixture.runJobs();
        assertThat(fixture.tokens(reviewed.getLast())).containsExactly("transfer");
        assertThat(fixture.tokens(unsent)).containsExactly("review");
        assertThat(fixture.conformanceFindings())
                .hasSize(3)
                .allMatch(message -> message.contains("was migrated manually"));
    }

    @Test
    void twoPeopleRecordOnlyTheMigrationsDeviationsInAllItsCases() throws InterruptedException {
        String plain = fixture.submitAndRunJobs();
        String restarted = fixture.submitAndRunJobs();
        operations.restart(OPERATOR, restarted, List.of("review"), REASON);
        fixture.deploy(BPMN.replace("\"pay\"", "\"transfer\"")); // a step is gone, so it is not approved
        fixture.awaitBatch(
                fixture.startBatch(operations.dryRun(OPERATOR, Request.migration("letter", 1, 2, Map.of()))));
        fixture.deploy(BPMN.replace("Letter", "Newest letter"));
        DryRun moved = operations.dryRun(ADMIN, Request.migration("letter", 2, 3, Map.of()));
        Batch migration = fixture.awaitBatch(fixture.startBatch(ADMIN, moved, REASON));

        Request proposal = Request.proposal(migration);
        DryRun all = operations.dryRun(AUDITOR, proposal);
        assertThat(all.items()).extracting(ProcessAdminService.Item::id).containsExactlyInAnyOrder(plain, restarted);
        fixture.assertRejected("deviation.not-authorised", () -> fixture.startBatch(OPERATOR, all, REASON));
        fixture.assertRejected("operation.role", () -> fixture.startBatch(AUDITOR, moved, REASON));
        fixture.assertRejected(
                "operation.role", () -> operations.controlBatch(AUDITOR, migration.id(), BatchControl.REPEAT, REASON));
        String given = fixture.startBatch(AUDITOR, all, REASON);
        fixture.awaitBatch(given);
        assertThat(operations.failures(AUDITOR, given))
                .as("no judge has read the migration yet")
                .extracting(Failure::code)
                .containsExactly("operation.not-found-yet", "operation.not-found-yet");
        assertThat(fixture.conformanceFindings()).hasSize(5);
        fixture.assertRejected(
                "deviation.not-authorised",
                () -> operations.controlBatch(OPERATOR, given, BatchControl.REPEAT, REASON));
        operations.controlBatch(AUDITOR, given, BatchControl.REPEAT, REASON);
        assertThat(fixture.awaitBatch(given).done()).isEqualTo(2);
        assertThat(unrecordedDeviations(plain))
                .as("one person records nothing")
                .containsExactly("migrated", "migrated");

        Actor second = TestActors.person("p-admin-2", "it", Actor.Role.ADMINISTRATOR);
        DryRun confirmation = operations.dryRun(second, Request.confirmation(fixture.batch(given)));
        fixture.assertRejected("deviation.same-person", () -> fixture.startBatch(AUDITOR, confirmation, REASON));
        fixture.assertRejected("deviation.own-action", () -> fixture.startBatch(ADMIN, confirmation, REASON));
        fixture.assertRejected(
                "operation.no-reason", () -> fixture.startBatch(second, confirmation, Reason.LAW_CHANGED));
        assertThat(fixture.awaitBatch(fixture.startBatch(second, confirmation, REASON))
                        .done())
                .isEqualTo(2);

        assertThat(unrecordedDeviations(plain)).as("the earlier migration").containsExactly("migrated");
        assertThat(unrecordedDeviations(restarted)).containsExactly("modified", "migrated");
        assertThat(fixture.engine
                        .certifications()
                        .get(AUDITOR, plain)
                        .findings()
                        .getLast())
                .satisfies(recorded -> {
                    assertThat(recorded.proposals().getFirst().by().id()).isEqualTo(AUDITOR.personId());
                    assertThat(recorded.recorded().orElseThrow().by().id()).isEqualTo(second.personId());
                });
        assertThat(operations.dryRun(AUDITOR, proposal).items()).isEmpty();
        assertThat(fixture.conformanceFindings()).hasSize(5);
    }

    /** Runs the conformance checker to the end of the log, then returns the unrecorded deviation codes. */
    private List<String> unrecordedDeviations(String number) {
        fixture.conformanceFindings();
        return fixture.engine.certifications().get(AUDITOR, number).findings().stream()
                .filter(finding -> finding.recorded().isEmpty())
                .map(finding -> finding.ref().code())
                .toList();
    }

    @Test
    void calledProcessesMigrateTogetherWithoutTheRootProcess() throws InterruptedException {
        fixture.engine.models().deploy(ANALYST, "post", ProcessAdminFixture.files(POST));
        String number = fixture.submit("post");
        fixture.runJobs();
        fixture.deploy(BPMN.replace("\"review\"", "\"examine\""));
        assertThat(operations.services(OPERATOR).getFirst().versions())
                .extracting(ProcessAdminService.Version::number, ProcessAdminService.Version::open)
                .containsExactly(tuple(2, 0L), tuple(1, 1L));
        Request bare = Request.migration("letter", 1, 2, Map.of());
        assertThat(operations.mappings(OPERATOR, bare))
                .extracting(Mapping::element, Mapping::cases)
                .containsExactly(tuple("review", 1L));
        fixture.assertRejected("operation.unmapped", () -> operations.dryRun(OPERATOR, bare));

        DryRun preview = operations.dryRun(OPERATOR, Request.migration("letter", 1, 2, Map.of("review", "examine")));
        Batch migration = fixture.awaitBatch(fixture.startBatch(preview));
        assertThat(migration).extracting(Batch::total, Batch::done).containsExactly(1L, 1L);
        assertThat(fixture.engine.tasks().inbox(AMR_LI, number))
                .extracting(task -> task.element())
                .containsExactly("examine", "examine");
        assertThat(operations.executionState(OPERATOR, number).definitionId()).startsWith("post:1");
        assertThat(fixture.steps(number, "version-changed").getFirst().details())
                .containsEntry("called", "letter");
        fixture.engine.models().deploy(ANALYST, "post", ProcessAdminFixture.files(POST.replace("Post", "Newer post")));
        assertThat(operations.mappings(OPERATOR, Request.migration("post", 1, 2, Map.of())))
                .extracting(Mapping::element, Mapping::cases)
                .containsExactly(tuple("letters", 1L));
        fixture.complete(AMR_LI, number);
        assertThat(fixture.conformanceFindings())
                .hasSize(2)
                .allMatch(message -> message.contains("was migrated manually"));

        fixture.recordDeviations(migration);
        assertThat(unrecordedDeviations(number)).isEmpty();
    }

    @Test
    void whatAnOfficialSawStaysLockedWhenAMigrationTakesTheirTaskAway() throws InterruptedException {
        String plain = BPMN.replace("separateFrom", "custom:after");
        fixture.deploy(plain);
        String number = fixture.submitAndRunJobs();
        fixture.complete(AMR_LI, number);
        fixture.deploy(plain.replace("\"review\"", "\"examine\""));
        DryRun preview = operations.dryRun(OPERATOR, Request.migration("letter", 2, 3, Map.of()));
        assertThat(fixture.awaitBatch(fixture.startBatch(preview)).done()).isEqualTo(1);
        fixture.assertRejected(
                "operation.locked", () -> operations.editVariable(OPERATOR, number, "capital", "5", "6", REASON));
    }

    @Test
    void migratingUserCannotPerformEitherFourEyesStep() throws InterruptedException {
        Actor both = new Actor(
                AMR_LI.personId(), "amr", Set.of(Actor.Role.CLERK, Actor.Role.PROCESS_OPERATOR), AMR_LI.groups());
        fixture.deploy(BPMN.replace("separateFrom", "custom:after"));
        String number = fixture.submitAndRunJobs();
        String task = fixture.engine.tasks().inbox(both, number).getFirst().id();
        fixture.deploy(BPMN);
        fixture.awaitBatch(
                fixture.startBatch(both, operations.dryRun(both, Request.migration("letter", 2, 3, Map.of())), REASON));
        fixture.assertRejected(
                "task.four-eyes", () -> fixture.engine.tasks().complete(both, task, Map.of("verdict", "yes")));
    }

    @Test
    void noOperationBypassesTheFourEyesRule() throws InterruptedException {
        Actor both = new Actor(
                AMR_LI.personId(), "amr", Set.of(Actor.Role.CLERK, Actor.Role.PROCESS_OPERATOR), AMR_LI.groups());
        String number = fixture.submitAndRunJobs();
        fixture.complete(both, number);
        fixture.assertRejected(
                "task.four-eyes-modification",
                () -> operations.editVariable(both, number, "company", "天山乳业", "昆仑", REASON));
        fixture.assertRejected(
                "task.four-eyes-modification", () -> operations.restart(both, number, List.of("confirm"), REASON));

        fixture.deploy(BPMN.replace("\"review\"", "\"examine\""));
        DryRun refused = operations.dryRun(OPERATOR, Request.migration("letter", 1, 2, Map.of()));
        String id = fixture.startBatch(
                new DryRun(refused.request(), List.of(new ProcessAdminService.Item("main", number, number)), 0));
        fixture.awaitBatch(id);
        assertThat(operations.failures(OPERATOR, id))
                .isEqualTo(refused.refused())
                .containsExactly(new Failure(number, "operation.loses-four-eyes-history", "review"));

        fixture.deploy(BPMN.replace("Letter", "Newer letter"));
        String task = fixture.engine.tasks().inbox(AMR_WANG, number).getFirst().id();
        DryRun third = operations.dryRun(OPERATOR, Request.migration("letter", 1, 3, Map.of()));
        assertThat(fixture.awaitBatch(fixture.startBatch(third)).done()).isOne();
        fixture.assertRejected(
                "task.four-eyes", () -> fixture.engine.tasks().complete(both, task, Map.of("verdict", "yes")));
    }
}
