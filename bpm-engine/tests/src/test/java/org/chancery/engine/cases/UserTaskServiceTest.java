package org.chancery.engine.cases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.fixtures.TestActors.ADMIN;
import static org.chancery.engine.fixtures.TestActors.AMR_LI;
import static org.chancery.engine.fixtures.TestActors.AMR_WANG;
import static org.chancery.engine.fixtures.TestActors.FOUNDER;
import static org.chancery.engine.fixtures.TestActors.OTHER_APPLICANT;
import static org.chancery.engine.fixtures.TestActors.TAX_ZHAO;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import org.chancery.engine.EachDatabase;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.AlreadyDone;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.api.EngineException.NotFound;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.identity.ActorContext;
import org.chancery.engine.fixtures.SharedEngine;
import org.chancery.engine.fixtures.TestActors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests permissions to claim, hold and complete tasks, through every entry point. */
@EachDatabase
class UserTaskServiceTest {

    private static SharedEngine fixture;

    @BeforeAll
    static void open() {
        fixture = SharedEngine.borrow();
    }

    @AfterAll
    static void close() {
        fixture.close();
    }

    @Test
    void unknownVariableIsRejectedAtATask() {
        String number = fixture.submit("unknown");
        String task = fixture.task(AMR_LI, number);
        assertThatThrownBy(() -> fixture.tasks().complete(AMR_LI, task, Map.of("verdict", "grant", "approvedBy", "me")))
                .isInstanceOfSatisfying(
                        InvalidInput.class,
                        rejection -> assertThat(rejection.problems())
                                .containsExactly(new InvalidInput.Problem("approvedBy", "field.unknown", Map.of())));
        assertThatThrownBy(() -> fixture.tasks().complete(AMR_LI, task, Map.of("verdict", "burn")))
                .isInstanceOf(InvalidInput.class);
        assertThat(fixture.cases().view(FOUNDER, number).tokens()).containsExactly("register");
        assertThat(fixture.tasks().open(AMR_LI, task).task().assignee()).isEmpty();
    }

    @Test
    void oneConcurrentCompletionWinsAndTheOtherLearnsWho() throws Exception {
        for (int round = 0; round < 8; round++) {
            String number = fixture.submit("race " + round);
            String task = fixture.task(AMR_LI, number);
            CyclicBarrier start = new CyclicBarrier(2);
            List<Actor> won = new ArrayList<>();
            List<AlreadyDone> lost = new ArrayList<>();
            try (var threads = Executors.newFixedThreadPool(2)) {
                for (var done : threads.invokeAll(List.of(AMR_LI, AMR_WANG).stream()
                        .map(clerk -> (Callable<Void>) () -> {
                            start.await();
                            try {
                                fixture.tasks().complete(clerk, task, Map.of("verdict", "grant"));
                                synchronized (won) {
                                    won.add(clerk);
                                }
                            } catch (AlreadyDone e) {
                                synchronized (won) {
                                    lost.add(e);
                                }
                            }
                            return null;
                        })
                        .toList())) {
                    done.get();
                }
            }
            assertThat(won).hasSize(1);
            assertThat(lost)
                    .singleElement()
                    .satisfies(rejection -> assertThat(rejection.details())
                            .containsEntry("by", won.get(0).personId())
                            .containsKey("at"));
            assertThat(fixture.cases().view(FOUNDER, number).tokens()).containsExactly("tax");
        }
    }

    @Test
    void clerkOfAnotherDepartmentLearnsWhoOwnsTheTask() {
        String number = fixture.submit("department");
        String task = fixture.task(AMR_LI, number);
        for (ThrowingAction action : List.<ThrowingAction>of(
                () -> fixture.tasks().open(TAX_ZHAO, task),
                () -> fixture.tasks().claim(TAX_ZHAO, task),
                () -> fixture.tasks().complete(TAX_ZHAO, task, Map.of("verdict", "grant")))) {
            assertThatThrownBy(action::run).isInstanceOfSatisfying(NotPermitted.class, rejection -> {
                assertThat(rejection.code()).isEqualTo("task.other-department");
                assertThat(rejection.details()).containsEntry("group", "amr");
            });
        }
        assertThat(fixture.tasks().inbox(TAX_ZHAO))
                .noneMatch(found -> found.caseNumber().equals(number));
        Actor lent = new Actor("p-lent", "tax", Set.of(Role.CLERK), Set.of("amr"));
        assertThatThrownBy(() -> fixture.tasks().claim(lent, task)).isInstanceOf(NotPermitted.class);
    }

    @Test
    void onlyCandidatesLearnWhoCompletedATask() {
        String number = fixture.submit("past");
        String task = fixture.task(AMR_LI, number);
        fixture.tasks().complete(AMR_LI, task, Map.of("verdict", "supplement"));
        String supplement = fixture.task(FOUNDER, number);
        fixture.tasks().complete(FOUNDER, supplement, Map.of("plans", "x"));
        for (Actor other : List.of(TAX_ZHAO, OTHER_APPLICANT, FOUNDER)) {
            for (ThrowingAction action : taskActions(other, task)) {
                assertThatThrownBy(action::run).isInstanceOfSatisfying(NotPermitted.class, rejection -> {
                    assertThat(rejection.code()).isEqualTo("task.other-department");
                    assertThat(rejection.details()).containsOnlyKeys("group");
                });
            }
        }
        for (ThrowingAction action : taskActions(OTHER_APPLICANT, supplement)) {
            assertThatThrownBy(action::run)
                    .isInstanceOfSatisfying(
                            NotPermitted.class, e -> assertThat(e.code()).isEqualTo("task.other-person"));
        }
        for (ThrowingAction action : taskActions(AMR_WANG, task)) {
            assertThatThrownBy(action::run)
                    .isInstanceOfSatisfying(
                            AlreadyDone.class, e -> assertThat(e.details()).containsEntry("by", "p-li"));
        }
        for (ThrowingAction action : taskActions(FOUNDER, supplement)) {
            assertThatThrownBy(action::run).isInstanceOf(AlreadyDone.class);
        }
    }

    private static List<ThrowingAction> taskActions(Actor actor, String task) {
        return List.of(
                () -> fixture.tasks().open(actor, task),
                () -> fixture.tasks().claim(actor, task),
                () -> fixture.tasks().release(actor, task),
                () -> fixture.tasks().complete(actor, task, Map.of("verdict", "grant")));
    }

    @Test
    void outsiderCannotReleaseATaskOrLearnItsAssignee() {
        String task = fixture.task(AMR_LI, fixture.submit("release"));
        for (boolean claimed : List.of(false, true)) {
            if (claimed) {
                fixture.tasks().claim(AMR_LI, task);
            }
            for (Actor outsider : List.of(FOUNDER, TestActors.OTHER_APPLICANT, TAX_ZHAO)) {
                assertThatThrownBy(() -> fixture.tasks().release(outsider, task))
                        .isInstanceOfSatisfying(
                                NotPermitted.class, e -> assertThat(e.details()).doesNotContainKey("by"));
            }
        }
    }

    @Test
    void taskIsHeldByOnePersonUntilItIsGivenBack() {
        String number = fixture.submit("hold");
        String task = fixture.task(AMR_LI, number);
        fixture.tasks().claim(AMR_LI, task);
        assertThatThrownBy(() -> fixture.tasks().claim(AMR_WANG, task))
                .isInstanceOfSatisfying(
                        AlreadyDone.class, e -> assertThat(e.details()).containsEntry("by", "p-li"));
        assertThatThrownBy(() -> fixture.tasks().complete(AMR_WANG, task, Map.of("verdict", "grant")))
                .isInstanceOf(AlreadyDone.class);
        assertThatThrownBy(() -> fixture.tasks().release(AMR_WANG, task)).isInstanceOf(AlreadyDone.class);
        fixture.tasks().release(AMR_LI, task);
        fixture.tasks().claim(AMR_WANG, task);
        fixture.tasks().complete(AMR_WANG, task, Map.of("verdict", "grant"));
        assertThatThrownBy(() -> fixture.tasks().claim(AMR_LI, task))
                .isInstanceOfSatisfying(
                        AlreadyDone.class, e -> assertThat(e.details()).containsEntry("by", "p-wang"));
        assertThatThrownBy(() -> fixture.tasks().open(AMR_LI, "no such task")).isInstanceOf(NotFound.class);
    }

    @Test
    void clerkCannotDecideTheirOwnApplication() {
        Actor both = new Actor("p-both", "amr", Set.of(Role.APPLICANT, Role.CLERK), Set.of("amr"));
        String number = fixture.cases().start(both, "licence", LicenceModels.application(), "own");
        String task = fixture.task(AMR_LI, number);
        assertThatThrownBy(() -> fixture.tasks().complete(both, task, Map.of("verdict", "grant")))
                .isInstanceOfSatisfying(
                        NotPermitted.class, e -> assertThat(e.code()).isEqualTo("task.own-case"));
        assertThat(fixture.tasks().inbox(both))
                .noneMatch(found -> found.caseNumber().equals(number));
    }

    @Test
    void supplementFallsToTheApplicantOfThisCaseAlone() {
        String number = fixture.submit("supplement");
        fixture.tasks().complete(AMR_LI, fixture.task(AMR_LI, number), Map.of("verdict", "supplement"));
        String task = fixture.task(FOUNDER, number);
        for (Actor other : List.of(OTHER_APPLICANT, AMR_LI, ADMIN)) {
            assertThatThrownBy(() -> fixture.tasks().complete(other, task, Map.of("plans", "x")))
                    .isInstanceOfSatisfying(
                            NotPermitted.class, e -> assertThat(e.code()).isEqualTo("task.other-person"));
        }
        assertThatThrownBy(() -> fixture.tasks().release(FOUNDER, task)).isInstanceOf(NotPermitted.class);
    }

    @Test
    void applicantComesFromTheCaseAndNotFromAVariable() {
        String number = fixture.submit("forged");
        var runtime = fixture.engine.getRuntimeService();
        String instance = runtime.createProcessInstanceQuery()
                .processInstanceBusinessKey(number)
                .singleResult()
                .getId();
        runtime.setVariable(instance, "applicant", OTHER_APPLICANT.personId());
        fixture.tasks().complete(AMR_LI, fixture.task(AMR_LI, number), Map.of("verdict", "supplement"));
        var tasks = fixture.engine.getTaskService();
        var task = tasks.createTaskQuery().processInstanceBusinessKey(number).singleResult();
        assertThat(task.getAssignee()).as("the forgery worked").isEqualTo(OTHER_APPLICANT.personId());
        assertThat(fixture.tasks().inbox(OTHER_APPLICANT))
                .noneMatch(found -> found.caseNumber().equals(number));
        for (ThrowingAction action : List.<ThrowingAction>of(
                () -> fixture.tasks().open(OTHER_APPLICANT, task.getId()),
                () -> fixture.tasks().complete(OTHER_APPLICANT, task.getId(), Map.of("plans", "x")),
                () -> ActorContext.runAs(OTHER_APPLICANT, () -> tasks.complete(task.getId())))) {
            assertThatThrownBy(action::run)
                    .satisfiesAnyOf(
                            thrown -> assertThat(thrown).isInstanceOf(NotPermitted.class),
                            thrown -> assertThat(thrown).hasRootCauseInstanceOf(NotPermitted.class))
                    .hasMessageContaining("task.other-person");
        }
        ActorContext.runAs(ADMIN, () -> tasks.setAssignee(task.getId(), FOUNDER.personId()));
        fixture.tasks().complete(FOUNDER, task.getId(), Map.of("plans", "x"));
        assertThat(fixture.cases().view(FOUNDER, number).tokens()).containsExactly("register");
    }

    @Test
    void taskRulesAlsoApplyToDirectEngineCalls() {
        String number = fixture.submit("below");
        String task = fixture.task(AMR_LI, number);
        var tasks = fixture.engine.getTaskService();
        assertThatThrownBy(() -> tasks.complete(task)).hasRootCauseInstanceOf(NotPermitted.class);
        for (Actor actor : List.of(TAX_ZHAO, FOUNDER, ADMIN)) {
            assertThatThrownBy(() -> ActorContext.runAs(actor, () -> tasks.complete(task)))
                    .hasRootCauseInstanceOf(NotPermitted.class);
        }
        assertThatThrownBy(() -> ActorContext.runAs(AMR_LI, () -> tasks.complete(task)))
                .hasRootCauseInstanceOf(NotPermitted.class);
        assertThatThrownBy(() -> ActorContext.runAs(TAX_ZHAO, () -> tasks.setAssignee(task, "p-zhao")))
                .hasRootCauseInstanceOf(NotPermitted.class);
        assertThatThrownBy(() -> ActorContext.runAs(AMR_LI, () -> tasks.setAssignee(task, "p-wang")))
                .hasRootCauseInstanceOf(NotPermitted.class);
        ActorContext.runAs(ADMIN, () -> tasks.setAssignee(task, "p-wang"));
        assertThatThrownBy(() -> ActorContext.runAs(AMR_LI, () -> tasks.setAssignee(task, "p-li")))
                .hasRootCauseInstanceOf(AlreadyDone.class);
        assertThatThrownBy(() -> ActorContext.runAs(
                        ADMIN, () -> fixture.engine.getRuntimeService().startProcessInstanceByKey("licence")))
                .isInstanceOf(NotPermitted.class);
        assertThatThrownBy(() -> ActorContext.runAs(
                        ADMIN, () -> fixture.engine.getRuntimeService().startProcessInstanceByKey("licence", number)))
                .isInstanceOf(NotPermitted.class);
    }

    @FunctionalInterface
    private interface ThrowingAction {
        void run();
    }

    @Test
    void lostClaimNamesTheWinnerEvenAfterUnassignment() throws Exception {
        String task = fixture.task(AMR_LI, fixture.submit("to and fro"));
        try (var threads = Executors.newFixedThreadPool(2)) {
            var other = threads.submit(() -> claimAndRelease(AMR_LI, task, "p-wang"));
            claimAndRelease(AMR_WANG, task, "p-li");
            other.get();
        }
    }

    private static void claimAndRelease(Actor clerk, String task, String rival) {
        for (int round = 0; round < 100; round++) {
            try {
                fixture.tasks().claim(clerk, task);
            } catch (AlreadyDone lost) {
                assertThat(lost.details()).containsEntry("by", rival);
                continue;
            } catch (EngineException.NotCurrent lostEachTime) {
                continue;
            }
            fixture.tasks().release(clerk, task);
        }
    }
}
