package org.chancery.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.chancery.engine.DutyOffice.ALMIGHTY;
import static org.chancery.engine.DutyOffice.CASHIER;
import static org.chancery.engine.DutyOffice.CHIEF;
import static org.chancery.engine.DutyOffice.COUNTER;
import static org.chancery.engine.casework.BareEngine.ADMIN;
import static org.chancery.engine.casework.BareEngine.AMR_LI;
import static org.chancery.engine.casework.BareEngine.AMR_WANG;
import static org.chancery.engine.casework.BareEngine.FOUNDER;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.chancery.engine.EngineException.ModelRefused;
import org.chancery.engine.Inboxes.Filter;
import org.chancery.engine.Inboxes.Whose;
import org.chancery.engine.conformance.Conformance;
import org.chancery.engine.conformance.Finding;
import org.chancery.engine.identity.Acting;
import org.chancery.ledger.Leaf;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.operaton.bpm.engine.ExternalTaskService;
import org.operaton.bpm.engine.RuntimeService;
import org.operaton.bpm.engine.TaskService;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;

/**
 * Tests that a model's separation of duties holds at every entry point. {@code FourEyesRestTest} covers the REST API
 * and workers.
 */
@EachDatabase
class FourEyesTest {

    private static DutyOffice office;
    private static RuntimeService runtime;

    @BeforeAll
    static void start(@TempDir Path folder) {
        office = new DutyOffice(folder, Clock.systemUTC());
        runtime = office.node.processEngine().getRuntimeService();
    }

    @AfterEach
    void everybodyIsBack() {
        office.duties.substitutions(ADMIN).stream()
                .filter(one -> one.cover().until().isAfter(Instant.now()))
                .forEach(one -> office.duties.endSubstitution(ADMIN, one.id()));
    }

    @AfterAll
    static void allIsInOrder() {
        try (DutyOffice stopping = office) {
            stopping.isInOrder(Clock.systemUTC());
        }
    }

    private static String checkedBy(Actor first) {
        String number = office.file("permit");
        office.complete(first, number, "check");
        return number;
    }

    private static void standsIn(Actor deputy, Actor absent) {
        Instant now = Instant.now();
        office.duties.substitute(
                absent,
                new Duties.Cover(absent.personId(), deputy.personId(), now, now.plus(Duration.ofDays(1)), Set.of()));
    }

    @Test
    void whoeverCheckedNeitherTakesNorCompletesTheApproval() {
        String number = checkedBy(AMR_LI);
        String task = office.task(number, "approve");
        office.refused("task.four-eyes", () -> office.tasks.claim(AMR_LI, task));
        office.refused("task.four-eyes", () -> office.tasks.complete(AMR_LI, task, Map.of()));
        assertThat(office.duties.handling(AMR_LI, task).barred()).isTrue();
        assertThat(office.duties.handling(AMR_WANG, task).barred()).isFalse();

        office.complete(AMR_WANG, number, "approve");
        assertThat(office.tokens(number)).containsExactly("pay");
        office.complete(AMR_LI, checkedBy(AMR_WANG), "approve"); // the rule applies only within one case
    }

    @Test
    void nobodyHandsItToThem() {
        String task = office.task(checkedBy(AMR_LI), "approve");
        office.refused("task.colleague-barred", () -> office.duties.assign(CHIEF, task, "p-li"));
        office.refused("task.colleague-barred", () -> office.duties.assign(ADMIN, task, "p-li"));
        office.tasks.claim(AMR_WANG, task);
        office.refused("task.colleague-barred", () -> office.duties.delegate(AMR_WANG, task, "p-li"));
        assertThat(office.duties.colleagues(AMR_WANG, task)).containsExactly("p-almighty", "p-chief");
    }

    @Test
    void noRoleIsExcepted() {
        String task = office.task(checkedBy(ALMIGHTY), "approve");
        office.refused("task.four-eyes", () -> office.tasks.complete(ALMIGHTY, task, Map.of()));
        office.refused("task.colleague-barred", () -> office.duties.assign(ALMIGHTY, task, "p-almighty"));
    }

    @Test
    void aScriptBelowTheFacesIsRefusedToo() {
        String task = office.task(checkedBy(AMR_LI), "approve");
        TaskService below = office.node.processEngine().getTaskService();
        office.refused("task.four-eyes", () -> Acting.as(AMR_LI, () -> below.claim(task, "p-li")));
        office.refused("task.colleague-barred", () -> Acting.as(ADMIN, () -> below.setAssignee(task, "p-li")));
        below.setAssignee(task, "p-li"); // without an actor
        office.refused("task.four-eyes", () -> Acting.as(AMR_LI, () -> below.complete(task)));
        office.refused("task.nobody-acts", () -> below.complete(task));
    }

    @Test
    void aBulkActLeavesOutWhatTheyCheckedAndSaysWhy() {
        String barred = office.task(checkedBy(AMR_LI), "approve");
        Set<String> both = Set.of(barred, office.task(checkedBy(AMR_WANG), "approve"));
        Filter all = Filter.of(Whose.GROUPS);
        Map<String, Bulk> acts = Map.of(
                "task.four-eyes",
                Bulk.dryRun(inboxes(), AMR_LI, new Bulk.Request(Bulk.Act.CLAIM, "", all, false, both)),
                "task.colleague-barred",
                Bulk.dryRun(inboxes(), CHIEF, new Bulk.Request(Bulk.Act.REASSIGN, "p-li", all, false, both)));
        acts.forEach((code, bulk) -> {
            assertThat(bulk.left()).as("by the dry run").isOne();
            while (bulk.left() > 0) {
                bulk.proceed();
            }
            assertThat(bulk.done()).isOne();
            assertThat(bulk.refused())
                    .map(refused -> refused.task().id() + " " + refused.why().code())
                    .containsExactly(barred + " " + code);
        });
    }

    @Test
    void whatIsBarredIsNotTheirNextTaskThoughTheyHoldIt() {
        Filter free = Filter.of(Whose.TO_DO).searching(checkedBy(AMR_LI));
        assertThat(inboxes().next(AMR_LI, free, "")).isEmpty();
        assertThat(inboxes().next(AMR_WANG, free, "")).isPresent();

        String number = office.file("survey");
        office.tasks.claim(AMR_LI, office.task(number, "outside"));
        office.complete(AMR_LI, number, "inside");
        assertThat(inboxes().next(AMR_LI, Filter.of(Whose.TO_DO).searching(number), ""))
                .map(next -> next.row().task().element())
                .contains("fileInside");
    }

    private static Inboxes inboxes() {
        return office.node.workplace().inboxes();
    }

    @Test
    void aBatchThatDoesBothInOneTransactionDoesNeither() {
        String number = office.file("survey");
        List<String> both = List.of(office.task(number, "inside"), office.task(number, "outside"));
        both.forEach(task -> office.tasks.claim(AMR_LI, task));
        var engine =
                (ProcessEngineConfigurationImpl) office.node.processEngine().getProcessEngineConfiguration();
        office.refused(
                "task.four-eyes",
                () -> Acting.as(
                        AMR_LI,
                        () -> engine.getCommandExecutorTxRequired().execute(context -> {
                            both.forEach(engine.getTaskService()::complete);
                            return both;
                        })));
        assertThat(office.tokens(number)).containsExactlyInAnyOrder("inside", "outside");
    }

    @Test
    void ofTwoTasksCompletedAtOneMomentByOnePersonOnePasses() {
        for (int round = 0; round < 8; round++) {
            String number = office.file("survey");
            String inside = office.task(number, "inside");
            String outside = office.task(number, "outside");
            assertThat(DutyOffice.race(
                            () -> office.tasks.complete(AMR_LI, inside, Map.of()),
                            () -> office.tasks.complete(AMR_LI, outside, Map.of())))
                    .map(refusal -> refusal.map(DutyOffice::code).orElse("done"))
                    .containsExactlyInAnyOrder("done", "task.four-eyes");
        }
    }

    @Test
    void aDeputyDoesNotDoItInTheNameOfWhoeverChecked() {
        String number = checkedBy(AMR_LI);
        standsIn(COUNTER, AMR_LI);
        office.refused("task.four-eyes-deputy", () -> office.complete(COUNTER, number, "approve"));
        office.refused("task.four-eyes-deputy", () -> office.tasks.claim(COUNTER, office.task(number, "approve")));
    }

    @Test
    void whoeverCheckedDoesNotDoItAsADeputy() {
        String number = checkedBy(AMR_LI);
        office.tasks.claim(AMR_WANG, office.task(number, "approve"));
        standsIn(AMR_LI, AMR_WANG);
        office.refused("task.four-eyes", () -> office.complete(AMR_LI, number, "approve"));
    }

    @Test
    void whatADeputyCheckedCountsForBoth() {
        standsIn(COUNTER, AMR_LI);
        String number = checkedBy(COUNTER);
        office.refused("task.four-eyes", () -> office.complete(AMR_LI, number, "approve"));
        office.refused("task.four-eyes", () -> office.complete(COUNTER, number, "approve"));
    }

    @Test
    void whoeverCheckedDoesNotLeaveTheApprovalOut() {
        String instance = office.instance(checkedBy(ALMIGHTY));
        office.refused(
                "task.four-eyes-course",
                () -> Acting.as(
                        ALMIGHTY,
                        () -> runtime.createProcessInstanceModification(instance)
                                .startAfterActivity("approve")
                                .cancelAllForActivity("approve")
                                .execute(true, true)));
    }

    @Test
    void norDoesWhoeverLeftTheCheckOutApprove(@TempDir Path folder) {
        try (DutyOffice own = new DutyOffice(folder, Clock.systemUTC())) { // a separate node, because a manual modification is a deviation
            String number = own.file("permit");
            Acting.as(
                    ALMIGHTY,
                    () -> own.node
                            .processEngine()
                            .getRuntimeService()
                            .createProcessInstanceModification(own.instance(number))
                            .startBeforeActivity("approve")
                            .cancelAllForActivity("check")
                            .execute());
            own.refused("task.four-eyes", () -> own.complete(ALMIGHTY, number, "approve"));
            own.complete(AMR_LI, number, "approve");
        }
    }

    @Test
    void theJudgeNamesALeaderThatLetsOnePersonDoBoth() throws IOException {
        standsIn(COUNTER, AMR_WANG);
        String number = checkedBy(AMR_LI);
        String first = lastRecord().at("/actor/key").asText();
        office.complete(COUNTER, number, "approve");
        JsonNode approval = lastRecord();
        assertThat(found(record -> record)).isEmpty();
        for (String second : List.of(
                approval.at("/actor/key").asText(), approval.findValue("for").asText())) {
            assertThat(found(record -> record.replace(second, first))).containsExactly("same-person approve");
        }
    }

    @Test
    void stepsOfACalledProcessAndOfItsCallerAreKeptApartWhicheverSaysSo() {
        String number = office.file("grant");
        standsIn(COUNTER, ALMIGHTY);
        office.complete(COUNTER, number, "propose");
        String read = office.task(number, "read");
        office.refused("task.four-eyes", () -> office.tasks.complete(ALMIGHTY, read, Map.of()));
        office.refused("task.four-eyes", () -> office.tasks.claim(COUNTER, read));
        office.refused("task.colleague-barred", () -> office.duties.assign(ADMIN, read, "p-almighty"));
        office.refused(
                "task.four-eyes-course",
                () -> Acting.as(
                        ALMIGHTY,
                        () -> runtime.createProcessInstanceModification(office.instance(number))
                                .startBeforeActivity("sign")
                                .cancelAllForActivity("vet")
                                .execute()));
        office.complete(AMR_LI, number, "read");

        String trace = office.work(number);
        workers().lock(trace, "w", 600_000);
        office.refused(
                "task.four-eyes", () -> Acting.as(ALMIGHTY, () -> workers().handleFailure(trace, "w", "", 1, 0)));
        office.refused("task.nobody-acts", () -> workers().handleFailure(trace, "w", "", 1, 0));
        Acting.as(CASHIER, () -> workers().handleFailure(trace, "w", "", 1, 0));
        office.complete(ALMIGHTY, number, "sign");
        office.refused("task.four-eyes", () -> office.complete(AMR_LI, number, "hand"));
        office.complete(AMR_WANG, number, "hand");
    }

    @Test
    void aFailureThatTheModelTakesForAnErrorIsTheWorkersVerdict() {
        String number = office.file("grant");
        office.complete(AMR_LI, number, "propose");
        office.complete(AMR_WANG, number, "read");
        String trace = office.work(number);
        Acting.as(ALMIGHTY, () -> workers().lock(trace, "w", 600_000));
        Acting.as(ALMIGHTY, () -> workers().handleFailure(trace, "w", "", 1, 0));
        office.refused("task.four-eyes", () -> office.complete(ALMIGHTY, number, "sign"));
    }

    private static ExternalTaskService workers() {
        return office.node.processEngine().getExternalTaskService();
    }

    @Test
    void theJudgeNamesOnePersonInTwoProcessesOfACase() throws IOException {
        String number = office.file("grant");
        office.complete(AMR_LI, number, "propose");
        String proposer = lastRecord().at("/actor/key").asText();
        office.complete(AMR_WANG, number, "read");
        String reader = lastRecord().at("/actor/key").asText();
        String trace = office.work(number);
        Acting.as(CASHIER, () -> workers().lock(trace, "w", 600_000));
        Acting.as(CASHIER, () -> workers().handleBpmnError(trace, "w", "doubt"));
        office.complete(ALMIGHTY, number, "sign");
        office.complete(CHIEF, number, "hand");
        String hander = lastRecord().at("/actor/key").asText();

        assertThat(found(record -> record.replace(reader, proposer))).containsExactly("same-person read");
        assertThat(found(record -> record.replace(hander, reader))).containsExactly("same-person hand");
    }

    @Test
    void aStepOfAnotherProcessHasToBeThereAndToStay() {
        assertThat(findings(DutyOffice.GRANT.replace("vetting/trace", "vetting/trice vetting/begun nothing/read")))
                .hasSize(6)
                .containsOnly("model.separate-from propose", "model.separate-from sign");
        assertThat(findings(DutyOffice.VETTING.replace("\"trace\"", "\"track\"")))
                .containsOnly("model.separate-needed vetting");
        office.node.models().deploy(ADMIN, "alone", DutyOffice.files(DutyOffice.VETTING.replace("g1", "g0")));
    }

    /** A running grant would call the new vetting process, which lacks the step that its model refers to. */
    @Test
    void aStepThatAnotherProcessNamesIsNotRenamedInBothAtOnce() {
        Map<String, byte[]> both = new HashMap<>(DutyOffice.files(DutyOffice.GRANT.replace("/trace", "/track")));
        String vetting = DutyOffice.VETTING.replace("\"trace\"", "\"track\"");
        both.put("vetting.bpmn", DutyOffice.files(vetting).get("permits.bpmn"));
        assertThat(findings(both)).containsOnly("model.separate-needed vetting");
    }

    private static List<String> findings(String sketch) {
        return findings(DutyOffice.files(sketch));
    }

    private static List<String> findings(Map<String, byte[]> files) {
        return catchThrowableOfType(
                        ModelRefused.class, () -> office.node.models().deploy(ADMIN, "mistaken", files))
                .findings()
                .stream()
                .map(finding -> finding.code() + " " + finding.element())
                .toList();
    }

    private static JsonNode lastRecord() throws IOException {
        return new ObjectMapper()
                .readTree(office.ledger.leaf(office.ledger.head().size() - 1).publicPart());
    }

    private static List<String> found(UnaryOperator<String> lie) {
        Conformance judge = new Conformance(office.node.models()::byHash);
        List<Finding> found = new ArrayList<>();
        for (Leaf leaf : office.ledger.leaves(0, office.ledger.head().size())) {
            found.addAll(judge.read(
                    leaf.index(),
                    lie.apply(new String(leaf.publicPart(), UTF_8)).getBytes(UTF_8)));
        }
        return found.stream().map(one -> one.code() + " " + one.element()).toList();
    }

    @Test
    void aSecondDefectsNoticeWaitsForTheAnswerToTheFirst() {
        String number = office.file("claim");
        office.complete(AMR_LI, number, "papers");
        office.refused("case.second-notice", () -> office.complete(AMR_WANG, number, "figures"));
        office.refused(
                "case.second-notice",
                () -> Acting.as(
                        ADMIN,
                        () -> runtime.createProcessInstanceModification(office.instance(number))
                                .cancelAllForActivity("mend")
                                .startBeforeActivity("tell")
                                .execute(true, true)));

        office.complete(FOUNDER, number, "mend");
        office.complete(AMR_WANG, number, "figures");
        assertThat(office.steps(number, "defects-notice"))
                .map(step -> step.details().get("round"))
                .containsExactly(1, 2);
    }

    @Test
    void ofTwoNoticesAtOneMomentOneIsGiven() {
        for (int round = 0; round < 4; round++) {
            String number = office.file("claim");
            String papers = office.task(number, "papers");
            String figures = office.task(number, "figures");
            assertThat(DutyOffice.race(
                            () -> office.tasks.complete(AMR_LI, papers, Map.of()),
                            () -> office.tasks.complete(AMR_WANG, figures, Map.of())))
                    .map(refusal -> refusal.map(DutyOffice::code).orElse("done"))
                    .containsExactlyInAnyOrder("done", "case.second-notice");
        }
    }

    @Test
    void aDutyThatWouldBindNobodyIsNotDeployed() {
        String mistaken = DutyOffice.BPMN
                .replace("[separateFrom=check]", "[separateFrom=chek]")
                .replace("[separateFrom=approve]", "[separateFrom=inside]")
                .replace("[separateFrom=outside]", "[separateFrom=fork]")
                .replace("[defectsNotice=mend]", "[defectsNotice=papers]");
        assertThat(findings(mistaken))
                .containsExactly(
                        "model.separate-from approve",
                        "model.separate-from pay",
                        "model.separate-from inside",
                        "model.defects-notice tell");
    }
}
