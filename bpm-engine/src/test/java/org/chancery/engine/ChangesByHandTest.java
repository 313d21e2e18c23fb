package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.chancery.engine.Mending.BPMN;
import static org.chancery.engine.Mending.OPERATOR;
import static org.chancery.engine.casework.BareEngine.ADMIN;
import static org.chancery.engine.casework.BareEngine.AMR_LI;
import static org.chancery.engine.casework.BareEngine.AMR_WANG;
import static org.chancery.engine.casework.BareEngine.ANALYST;
import static org.chancery.engine.casework.BareEngine.AUDITOR;
import static org.chancery.engine.casework.BareEngine.FOUNDER;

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
import org.chancery.engine.Operations.Batch;
import org.chancery.engine.Operations.DryRun;
import org.chancery.engine.Operations.Failure;
import org.chancery.engine.Operations.Ground;
import org.chancery.engine.Operations.Lock;
import org.chancery.engine.Operations.Mapping;
import org.chancery.engine.Operations.Move;
import org.chancery.engine.Operations.Request;
import org.chancery.engine.Operations.Steering;
import org.chancery.engine.Operations.Variable;
import org.chancery.engine.casework.BareEngine;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests an operator's changes to variables, tokens, suspension and process versions. */
@EachDatabase
class ChangesByHandTest {

    private static final Ground WHY = Ground.DEPARTMENT_ASKED;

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

    private Mending office;
    private Operations operations;

    @BeforeEach
    void open(@TempDir Path folder) {
        office = new Mending(folder);
        operations = office.operations();
    }

    @AfterEach
    void close() {
        try (Mending closing = office) {
            LicenceNode.agrees(closing.engine);
        }
    }

    @Test
    void aValueIsCorrectedWithBeforeAndAfterUnlessItIsSomebodyElses() throws Exception {
        String number = office.sent();
        operations.edit(OPERATOR, number, "capital", "5", "7654", Ground.WRONG_VALUE);
        Cases.Step edited = office.steps(number, "edited").getFirst();
        assertThat(edited.actor()).isEqualTo(OPERATOR.personId());
        assertThat(edited.details())
                .containsEntry("was", Map.of("capital", "5"))
                .containsEntry("now", Map.of("capital", "7654"))
                .containsEntry("ground", "WRONG_VALUE");
        assertThat(new String(office.engine.ledger().leaf(edited.leaf()).publicPart(), StandardCharsets.UTF_8))
                .doesNotContain("\"7654\"");

        office.refuses("operation.value-changed", () -> operations.edit(ADMIN, number, "capital", "5", "6", WHY));
        office.refuses("operation.other-type", () -> operations.edit(ADMIN, number, "capital", "7654", "x", WHY));
        office.refuses("field.min", () -> operations.edit(ADMIN, number, "capital", "7654", "0", WHY));
        office.refuses("not-found", () -> operations.edit(ADMIN, number, "citizen", "", "Somebody", WHY));
        office.refuses("operation.role", () -> operations.edit(AMR_LI, number, "capital", "7654", "6", WHY));
        Actor own = BareEngine.person(FOUNDER.personId(), "it", Actor.Role.PROCESS_OPERATOR);
        office.refuses("operation.own-case", () -> operations.edit(own, number, "capital", "7654", "6", WHY));

        CyclicBarrier both = new CyclicBarrier(2);
        try (ExecutorService two = Executors.newFixedThreadPool(2)) {
            List<Future<String>> race = two.invokeAll(Stream.of("昆仑乳业", "阿勒泰乳业")
                    .<Callable<String>>map(name -> () -> {
                        both.await();
                        operations.edit(OPERATOR, number, "company", "天山乳业", name, WHY);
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
                    .containsExactly(office.engine
                            .cases()
                            .view(OPERATOR, number)
                            .summary()
                            .title());
        }

        office.complete(AMR_LI, number);
        List<Variable> variables = operations.course(OPERATOR, number).variables();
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
                        tuple("staff", "3", Lock.STEERS),
                        tuple("verdict", "yes", Lock.DECIDED));
        variables.stream()
                .filter(variable -> variable.lock().isPresent())
                .forEach(locked -> office.refuses(
                        "operation.locked",
                        () -> operations.edit(ADMIN, number, locked.name(), locked.value(), "9", WHY)));
        assertThat(office.remarks()).isEmpty();
    }

    private void move(Actor who, String number, String from, String to) {
        operations.modify(who, number, new Move(List.of(from), List.of(from), List.of(to)), WHY);
    }

    @Test
    void tokensLeaveOutBrokenWorkAndGoBackButPassNobodysTask() {
        office.broken.set(true);
        String number = office.sent();
        assertThat(operations.course(OPERATOR, number).targets()).containsExactly("send", "review");
        office.refuses("operation.out-of-reach", () -> move(ADMIN, number, "send", "confirm"));
        move(OPERATOR, number, "send", "review");
        assertThat(operations.causes(OPERATOR)).isEmpty();
        office.refuses("operation.moved-on", () -> move(OPERATOR, number, "send", "review"));

        office.complete(AMR_LI, number);
        office.refuses("operation.out-of-reach", () -> move(ADMIN, number, "confirm", "pay"));
        move(OPERATOR, number, "confirm", "review");
        assertThat(office.tokens(number)).containsExactly("review");
        office.refuses("operation.out-of-reach", () -> move(ADMIN, number, "review", "confirm"));
        assertThat(office.steps(number, "course-changed").getLast().details())
                .containsEntry("stood", List.of("confirm"))
                .containsEntry("begun", List.of("review"))
                .containsEntry("role", "PROCESS_OPERATOR");

        office.broken.set(false);
        operations.restart(OPERATOR, number, List.of("review"), WHY);
        assertThat(office.tokens(number)).containsExactly("send");
        office.runJobs();
        assertThat(office.tokens(number)).containsExactly("review");
        assertThat(office.remarks())
                .as("each is one deviation, and no more")
                .hasSize(3)
                .allMatch(words -> words.contains("was changed manually:"));
    }

    @Test
    void whatIsSuspendedStandsStillUntilItIsResumed() throws InterruptedException {
        String number = office.sent();
        String task = office.engine.tasks().inbox(AMR_LI, number).getFirst().id();
        operations.suspend(OPERATOR, number, true, WHY);
        office.refuses("case.suspended", () -> office.engine.tasks().complete(AMR_LI, task, Map.of("verdict", "yes")));
        office.refuses("case.suspended", () -> move(OPERATOR, number, "review", "send"));
        office.refuses("operation.suspended-already", () -> operations.suspend(ADMIN, number, true, WHY));

        String unsent = office.file();
        operations.suspendService(OPERATOR, "letter", true, WHY);
        office.deploy(BPMN.replace("Letter", "Newer letter"));
        office.refuses("case.service-suspended", office::file);
        DryRun rest = operations.dryRun(OPERATOR, Request.suspension("letter", 1, true));
        assertThat(rest.items()).extracting(Operations.Item::id).containsExactly(unsent);
        office.finished(office.order(rest));
        office.runJobs();
        assertThat(office.tokens(unsent)).containsExactly("send");
        assertThat(operations.services(OPERATOR)).singleElement().satisfies(service -> {
            assertThat(service.suspended()).isTrue();
            assertThat(service.versions())
                    .extracting(Operations.Version::number, Operations.Version::open, Operations.Version::suspended)
                    .containsExactly(tuple(2, 0L, 0L), tuple(1, 2L, 2L));
        });

        operations.suspendService(OPERATOR, "letter", false, WHY);
        office.finished(office.order(operations.dryRun(OPERATOR, Request.suspension("letter", 1, false))));
        office.sent();
        office.complete(AMR_LI, number);
        assertThat(office.tokens(unsent)).containsExactly("review");
        assertThat(office.steps(number, "case-resumed")).hasSize(1);
        assertThat(office.remarks()).isEmpty();
    }

    @Test
    void aMigrationIsPreviewedExactlyBlockedByWhatIsUnmappedAndRepeatedWhereItFailed() throws InterruptedException {
        List<String> reviewed = List.of(office.sent(), office.sent());
        office.complete(AMR_LI, reviewed.getLast());
        String moving = office.sent();
        String unsent = office.file();
        office.deploy(BPMN.replace("\"confirm\"", "\"approve\"").replace("\"pay\"", "\"transfer\""));
        office.file();

        Request bare = Request.migration("letter", 1, 2, Map.of());
        assertThat(operations.mappings(OPERATOR, bare))
                .containsExactly(
                        new Mapping(
                                "confirm", 1, Optional.empty(), List.of("approve"), Optional.of("operation.unmapped")),
                        new Mapping("review", 2, Optional.of("review"), List.of(), Optional.empty()),
                        new Mapping("send", 1, Optional.of("send"), List.of(), Optional.empty()));
        office.refuses("operation.unmapped", () -> operations.dryRun(OPERATOR, bare));
        office.refuses(
                "operation.unfit-mapping",
                () -> operations.dryRun(OPERATOR, Request.migration("letter", 1, 2, Map.of("review", "approve"))));
        office.refuses(
                "operation.not-newer", () -> operations.dryRun(OPERATOR, Request.migration("letter", 2, 1, Map.of())));

        DryRun shown = operations.dryRun(OPERATOR, Request.migration("letter", 1, 2, Map.of("confirm", "approve")));
        assertThat(shown.items()).hasSize(4);
        office.refuses("operation.unmapped", () -> office.order(new DryRun(bare, shown.items(), 0)));
        // every item is rejected, because the requester is the applicant of these cases
        Actor own = BareEngine.person(FOUNDER.personId(), "it", Actor.Role.PROCESS_OPERATOR);
        String id = "00000000-0000-0000-0000-000000000001";
        operations.order(own, id, shown, Ground.MODEL_CORRECTED);
        assertThat(office.finished(id).failed()).isEqualTo(4);

        office.complete(AMR_LI, moving);
        office.complete(AMR_WANG, moving);
        operations.steer(OPERATOR, id, Steering.REPEAT, Ground.MODEL_CORRECTED);
        assertThat(office.finished(id)).extracting(Batch::done, Batch::failed).containsExactly(3L, 1L);
        assertThat(operations.failures(OPERATOR, id)).containsExactly(new Failure(moving, "operation.unmapped", "pay"));
        assertThat(operations.course(OPERATOR, moving).version()).isOne();

        String second =
                operations.services(OPERATOR).getFirst().versions().getFirst().definitionId();
        assertThat(office.engine.cases().view(FOUNDER, reviewed.getLast()))
                .extracting(Cases.View::definitionId, Cases.View::tokens)
                .containsExactly(second, List.of("approve"));
        office.complete(AMR_WANG, reviewed.getLast());
        office.runJobs();
        assertThat(office.tokens(reviewed.getLast())).containsExactly("transfer");
        assertThat(office.tokens(unsent)).containsExactly("review");
        assertThat(office.remarks()).hasSize(3).allMatch(words -> words.contains("was migrated manually"));
    }

    @Test
    void twoPersonsRecordWhatAMigrationLeftInAllItsCasesAndNothingElse() throws InterruptedException {
        String plain = office.sent();
        String restarted = office.sent();
        operations.restart(OPERATOR, restarted, List.of("review"), WHY);
        office.deploy(BPMN.replace("Letter", "Newer letter"));
        office.finished(office.order(operations.dryRun(OPERATOR, Request.migration("letter", 1, 2, Map.of()))));
        office.deploy(BPMN.replace("Letter", "Newest letter"));
        DryRun moved = operations.dryRun(ADMIN, Request.migration("letter", 2, 3, Map.of()));
        Batch migration = office.finished(office.order(ADMIN, moved, WHY));

        Request proposal = Request.proposal(migration);
        DryRun all = operations.dryRun(AUDITOR, proposal);
        assertThat(all.items()).extracting(Operations.Item::id).containsExactlyInAnyOrder(plain, restarted);
        office.refuses("deviation.not-authorised", () -> office.order(OPERATOR, all, WHY));
        office.refuses("operation.role", () -> office.order(AUDITOR, moved, WHY));
        office.refuses("operation.role", () -> operations.steer(AUDITOR, migration.id(), Steering.REPEAT, WHY));
        String given = office.order(AUDITOR, all, WHY);
        office.finished(given);
        assertThat(operations.failures(AUDITOR, given))
                .as("no judge has read the migration yet")
                .extracting(Failure::code)
                .containsExactly("operation.not-found-yet", "operation.not-found-yet");
        assertThat(office.remarks()).hasSize(5);
        office.refuses("deviation.not-authorised", () -> operations.steer(OPERATOR, given, Steering.REPEAT, WHY));
        operations.steer(AUDITOR, given, Steering.REPEAT, WHY);
        assertThat(office.finished(given).done()).isEqualTo(2);
        assertThat(unrecorded(plain)).as("one person records nothing").containsExactly("migrated", "migrated");

        Actor second = BareEngine.person("p-admin-2", "it", Actor.Role.ADMINISTRATOR);
        DryRun confirmation = operations.dryRun(second, Request.confirmation(office.batch(given)));
        office.refuses("deviation.same-person", () -> office.order(AUDITOR, confirmation, WHY));
        office.refuses("deviation.own-act", () -> office.order(ADMIN, confirmation, WHY));
        office.refuses("operation.no-ground", () -> office.order(second, confirmation, Ground.LAW_CHANGED));
        assertThat(office.finished(office.order(second, confirmation, WHY)).done())
                .isEqualTo(2);

        assertThat(unrecorded(plain)).as("the earlier migration").containsExactly("migrated");
        assertThat(unrecorded(restarted)).containsExactly("modified", "migrated");
        assertThat(office.engine.seals().of(AUDITOR, plain).remarks().getLast()).satisfies(recorded -> {
            assertThat(recorded.proposals().getFirst().by().id()).isEqualTo(AUDITOR.personId());
            assertThat(recorded.recorded().orElseThrow().by().id()).isEqualTo(second.personId());
        });
        assertThat(operations.dryRun(AUDITOR, proposal).items()).isEmpty();
        assertThat(office.remarks()).hasSize(5);
    }

    /** Runs the conformance checker to the end of the log, then returns the unrecorded deviation codes. */
    private List<String> unrecorded(String number) {
        office.remarks();
        return office.engine.seals().of(AUDITOR, number).remarks().stream()
                .filter(remark -> remark.recorded().isEmpty())
                .map(remark -> remark.place().code())
                .toList();
    }

    @Test
    void theProcessesThatACaseHasCalledGoOverTogetherAndItsOwnStays() throws InterruptedException {
        office.engine.models().deploy(ANALYST, "post", Mending.files(POST));
        String number = office.file("post");
        office.runJobs();
        office.deploy(BPMN.replace("\"review\"", "\"examine\""));
        assertThat(operations.services(OPERATOR).getFirst().versions())
                .extracting(Operations.Version::number, Operations.Version::open)
                .containsExactly(tuple(2, 0L), tuple(1, 1L));
        Request bare = Request.migration("letter", 1, 2, Map.of());
        assertThat(operations.mappings(OPERATOR, bare))
                .extracting(Mapping::element, Mapping::cases)
                .containsExactly(tuple("review", 1L));
        office.refuses("operation.unmapped", () -> operations.dryRun(OPERATOR, bare));

        DryRun shown = operations.dryRun(OPERATOR, Request.migration("letter", 1, 2, Map.of("review", "examine")));
        Batch migration = office.finished(office.order(shown));
        assertThat(migration).extracting(Batch::total, Batch::done).containsExactly(1L, 1L);
        assertThat(office.engine.tasks().inbox(AMR_LI, number))
                .extracting(task -> task.element())
                .containsExactly("examine", "examine");
        assertThat(operations.course(OPERATOR, number).definitionId()).startsWith("post:1");
        assertThat(office.steps(number, "version-changed").getFirst().details()).containsEntry("called", "letter");
        office.engine.models().deploy(ANALYST, "post", Mending.files(POST.replace("Post", "Newer post")));
        assertThat(operations.mappings(OPERATOR, Request.migration("post", 1, 2, Map.of())))
                .extracting(Mapping::element, Mapping::cases)
                .containsExactly(tuple("letters", 1L));
        office.complete(AMR_LI, number);
        assertThat(office.remarks()).hasSize(2).allMatch(words -> words.contains("was migrated manually"));

        office.record(migration);
        assertThat(unrecorded(number)).isEmpty();
    }

    @Test
    void whatAnOfficialSawStaysLockedWhenAMigrationTakesTheirTaskAway() throws InterruptedException {
        String plain = BPMN.replace("separateFrom", "after");
        office.deploy(plain);
        String number = office.sent();
        office.complete(AMR_LI, number);
        office.deploy(plain.replace("\"review\"", "\"examine\""));
        DryRun shown = operations.dryRun(OPERATOR, Request.migration("letter", 2, 3, Map.of()));
        assertThat(office.finished(office.order(shown)).done()).isEqualTo(1);
        office.refuses("operation.locked", () -> operations.edit(OPERATOR, number, "capital", "5", "6", WHY));
    }

    @Test
    void whoMigratesACaseToFourEyesIsNeitherPair() throws InterruptedException {
        Actor both = new Actor(
                AMR_LI.personId(), "amr", Set.of(Actor.Role.CLERK, Actor.Role.PROCESS_OPERATOR), AMR_LI.groups());
        office.deploy(BPMN.replace("separateFrom", "after"));
        String number = office.sent();
        String task = office.engine.tasks().inbox(both, number).getFirst().id();
        office.deploy(BPMN);
        office.finished(office.order(both, operations.dryRun(both, Request.migration("letter", 2, 3, Map.of())), WHY));
        office.refuses("task.four-eyes", () -> office.engine.tasks().complete(both, task, Map.of("verdict", "yes")));
    }

    @Test
    void noActLetsTheFirstPairOfEyesBeTheSecond() throws InterruptedException {
        Actor both = new Actor(
                AMR_LI.personId(), "amr", Set.of(Actor.Role.CLERK, Actor.Role.PROCESS_OPERATOR), AMR_LI.groups());
        String number = office.sent();
        office.complete(both, number);
        office.refuses("task.four-eyes-course", () -> operations.edit(both, number, "company", "天山乳业", "昆仑", WHY));
        office.refuses("task.four-eyes-course", () -> operations.restart(both, number, List.of("confirm"), WHY));

        office.deploy(BPMN.replace("\"review\"", "\"examine\""));
        String id = office.order(operations.dryRun(OPERATOR, Request.migration("letter", 1, 2, Map.of())));
        office.finished(id);
        assertThat(operations.failures(OPERATOR, id))
                .containsExactly(new Failure(number, "operation.forgets-hand", "review"));

        office.deploy(BPMN.replace("Letter", "Newer letter"));
        String task = office.engine.tasks().inbox(AMR_WANG, number).getFirst().id();
        DryRun third = operations.dryRun(OPERATOR, Request.migration("letter", 1, 3, Map.of()));
        assertThat(office.finished(office.order(third)).done()).isOne();
        office.refuses("task.four-eyes", () -> office.engine.tasks().complete(both, task, Map.of("verdict", "yes")));
    }
}
