package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.InboxPermitFixture.CHIEF;
import static org.chancery.engine.fixtures.TestActors.AMR_LI;
import static org.chancery.engine.fixtures.TestActors.AMR_WANG;
import static org.chancery.engine.fixtures.TestActors.FOUNDER;
import static org.chancery.engine.fixtures.TestActors.TAX_ZHAO;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.AlreadyDone;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.integrity.ConformanceReport;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.task.BulkTaskOperation;
import org.chancery.engine.api.task.BulkTaskOperation.Action;
import org.chancery.engine.api.task.InboxService;
import org.chancery.engine.api.task.InboxService.Filter;
import org.chancery.engine.api.task.InboxService.Move;
import org.chancery.engine.api.task.InboxService.NextResult;
import org.chancery.engine.api.task.InboxService.Scope;
import org.chancery.engine.api.task.InboxService.Sort;
import org.chancery.engine.api.task.InboxService.Urgency;
import org.chancery.engine.api.task.UserTaskService;
import org.chancery.engine.fixtures.TestActors;
import org.chancery.engine.node.EngineNode;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests claiming the next task, and bulk operations, on a gated node. Each test uses its own district. */
@EachDatabase
@Tag(Suite.POSTGRES)
class BulkTaskOperationTest {

    private static final Filter ALL = Filter.of(Scope.GROUPS);

    private static final Actor AMR_WANG_AS_APPLICANT = new Actor("p-wang", "public", Set.of(Role.APPLICANT), Set.of());

    private static LicenceNodeFixture node;
    private static Engine engine;
    private static InboxService inboxes;

    @BeforeAll
    static void start(@TempDir Path directory) {
        node = new LicenceNodeFixture(directory);
        engine = node.start(node.keys, InboxPermitFixture.bundle());
        inboxes = engine.inboxes();
        engine.organisation().enrol(List.of(AMR_LI, AMR_WANG, CHIEF, TAX_ZHAO));
    }

    @AfterAll
    static void verifyAndStop() {
        try (Engine stopping = engine) {
            LicenceNodeFixture.assertMatchesLedger(stopping);
            assertThat(EngineNode.checkConformance(node.ledger, Locale.ENGLISH, Clock.systemUTC())
                            .findings())
                    .as("but that this model promises no date")
                    .allMatch(finding -> finding.kind() == ConformanceReport.Kind.OMISSION);
        }
    }

    /** @return the task ids, most urgent first */
    private static List<String> createTasks(String district, int count) {
        return IntStream.range(0, count)
                .mapToObj(at -> InboxPermitFixture.submit(
                        engine, district, "case " + at, Map.of("due", (2001 + at) + "-01-01T00:00:00")))
                .map(number -> InboxPermitFixture.task(engine, AMR_LI, number))
                .toList();
    }

    private static List<String> assignees(String district) {
        return InboxPermitFixture.rows(engine, CHIEF, ALL.withJurisdiction(district), Sort.URGENCY).stream()
                .map(row -> row.task().assignee().orElse(""))
                .toList();
    }

    private static BulkTaskOperation dryRun(Actor actor, Action action, String to, String district, String... except) {
        return BulkTaskOperation.dryRun(
                inboxes,
                actor,
                new BulkTaskOperation.Request(action, to, ALL.withJurisdiction(district), true, Set.of(except)));
    }

    private static BulkTaskOperation run(BulkTaskOperation bulk) {
        while (bulk.remaining() > 0) {
            bulk.executeNext();
        }
        return bulk;
    }

    private static List<String> rejectionCodes(BulkTaskOperation bulk) {
        return bulk.rejected().stream().map(one -> one.error().code()).toList();
    }

    @Test
    void nextTaskIsTheMostUrgentThatIsFreeOrOnesOwn() {
        List<String> tasks = createTasks("21", 3);
        engine.tasks().claim(AMR_WANG, tasks.get(0));

        NextResult next =
                inboxes.claimNext(AMR_LI, ALL.withJurisdiction("21"), "").orElseThrow();
        assertThat(next.row().task().id()).isEqualTo(tasks.get(1));
        assertThat(next.row().urgency()).isEqualTo(Urgency.OVERDUE);
        assertThat(next.alreadyAssigned()).isFalse();
        assertThat(assignees("21")).containsExactly("p-wang", "p-li", "");

        assertThat(inboxes.claimNext(AMR_LI, ALL.withJurisdiction("21"), ""))
                .map(NextResult::alreadyAssigned)
                .hasValue(true);
        assertThat(inboxes.claimNext(AMR_LI, ALL.withJurisdiction("21"), tasks.get(1)))
                .map(found -> found.row().task().id())
                .hasValue(tasks.get(2));
        assertThat(inboxes.claimNext(CHIEF, ALL.withJurisdiction("21"), "")).isEmpty();
    }

    @Test
    void concurrentClerksGetDifferentTasks() throws Exception {
        List<String> tasks = createTasks("22", 5);
        CyclicBarrier together = new CyclicBarrier(6);
        List<Future<Optional<String>>> requests = new ArrayList<>();
        try (ExecutorService clerks = Executors.newFixedThreadPool(6)) {
            for (int at = 0; at < 6; at++) {
                Actor clerk = TestActors.person("p-clerk-" + at, "amr", Role.CLERK, "amr");
                requests.add(clerks.submit(() -> {
                    together.await();
                    return inboxes.claimNext(clerk, ALL.withJurisdiction("22"), "")
                            .map(next -> next.row().task().id());
                }));
            }
        }
        List<String> got = new ArrayList<>();
        for (int at = 0; at < 6; at++) {
            String clerk = "p-clerk-" + at;
            requests.get(at).get().ifPresent(task -> {
                got.add(task);
                assertThat(assignees("22").get(tasks.indexOf(task))).isEqualTo(clerk);
            });
        }
        assertThat(got).containsExactlyInAnyOrderElementsOf(tasks);
    }

    /** Simulates a race between two nodes: another user claims the task after the list was read. */
    @Test
    void lostClaimFallsBackToTheNextTask() {
        List<String> tasks = createTasks("26", 2);
        InboxService overtaken = (InboxService) Proxy.newProxyInstance(
                InboxService.class.getClassLoader(),
                new Class<?>[] {InboxService.class},
                (proxy, method, arguments) -> {
                    if (method.getName().equals("claimNext")) {
                        return InvocationHandler.invokeDefault(proxy, method, arguments);
                    }
                    if (arguments[1] instanceof Move move) {
                        engine.tasks().claim(AMR_WANG, tasks.getFirst());
                        inboxes.move(AMR_LI, move);
                        return null;
                    }
                    return method.invoke(inboxes, arguments);
                });

        NextResult next =
                overtaken.claimNext(AMR_LI, ALL.withJurisdiction("26"), "").orElseThrow();
        assertThat(next.skipped()).isEqualTo(1);
        assertThat(assignees("26")).containsExactly("p-wang", "p-li");
    }

    @Test
    void dryRunChangesNothingAndPredictsTheResult() {
        List<String> tasks = createTasks("23", 6);
        engine.tasks().claim(AMR_WANG, tasks.get(0));
        engine.tasks().claim(AMR_LI, tasks.get(1));

        BulkTaskOperation bulk = dryRun(AMR_LI, Action.CLAIM, "", "23", tasks.get(5));
        assertThat(List.of(bulk.total(), bulk.remaining(), bulk.unchanged())).containsExactly(5, 3, 1);
        assertThat(rejectionCodes(bulk)).containsExactly("task.already-assigned");
        assertThat(assignees("23")).containsExactly("p-wang", "p-li", "", "", "", "");

        engine.tasks().claim(CHIEF, tasks.get(2));
        InboxPermitFixture.submit(engine, "23", "came since", Map.of());
        run(bulk);
        assertThat(bulk.done()).isEqualTo(2);
        assertThat(bulk.rejected()).map(one -> one.error().details().get("by")).containsExactly("p-wang", "p-chief");
        assertThat(assignees("23")).containsExactly("p-wang", "p-li", "p-chief", "p-li", "p-li", "", "");

        run(bulk.undo());
        assertThat(assignees("23")).containsExactly("p-wang", "p-li", "p-chief", "", "", "", "");
    }

    /** {@code -Dchancery.bulk.tasks=1240} gives the acceptance criterion's size and takes a minute or two. */
    @Test
    void allThatMatchAreReassignedAsTheDryRunSaidAndGivenBack() {
        int count = Integer.getInteger("chancery.bulk.tasks", 20);
        List<String> tasks = IntStream.range(0, count)
                .mapToObj(at -> InboxPermitFixture.submit(
                        engine, at % 10 == 0 ? AMR_WANG_AS_APPLICANT : FOUNDER, "27", "" + at, Map.of()))
                .map(number -> InboxPermitFixture.task(engine, AMR_LI, number))
                .toList();
        engine.tasks().claim(AMR_LI, tasks.get(1));
        engine.tasks().claim(AMR_WANG, tasks.get(2));
        int own = Math.ceilDiv(count, 10);
        Map<String, String> before = assigneesByTask("27");
        long head = node.ledger.head().size();

        BulkTaskOperation bulk = timed("dry run", () -> dryRun(CHIEF, Action.REASSIGN, "p-wang", "27"));
        assertThat(node.ledger.head().size()).isEqualTo(head);
        assertThat(List.of(bulk.total(), bulk.remaining(), bulk.unchanged()))
                .containsExactly(count, count - own - 1, 1);
        assertThat(rejectionCodes(bulk)).hasSize(own).containsOnly("task.assignee-ineligible");

        timed("reassigned", () -> run(bulk));
        assertThat(List.of(bulk.done(), bulk.rejected().size())).containsExactly(count - own - 1, own);
        assertThat(node.ledger.head().size()).isEqualTo(head + bulk.done());
        assertThat(assigneesByTask("27").values()).filteredOn("p-wang"::equals).hasSize(count - own);

        assertThat(timed("undone", () -> run(bulk.undo())).done()).isEqualTo(bulk.done());
        assertThat(assigneesByTask("27")).isEqualTo(before);
    }

    private static Map<String, String> assigneesByTask(String district) {
        return inboxes.page(CHIEF, ALL.withJurisdiction(district), Sort.URGENCY, 0, Integer.MAX_VALUE).rows().stream()
                .map(InboxService.Row::task)
                .collect(Collectors.toMap(
                        UserTaskService.Task::id, task -> task.assignee().orElse("")));
    }

    private static BulkTaskOperation timed(String what, Supplier<BulkTaskOperation> action) {
        long start = System.nanoTime();
        BulkTaskOperation bulk = action.get();
        System.out.printf(
                "%s: of %d, %d left, %d done, %d refused, in %.1f s%n",
                what,
                bulk.total(),
                bulk.remaining(),
                bulk.done(),
                bulk.rejected().size(),
                (System.nanoTime() - start) / 1e9);
        return bulk;
    }

    @Test
    void readOnlyNodePredictsRejections(@TempDir Path directory) {
        LicenceNodeFixture own = new LicenceNodeFixture(directory);
        try (Engine alone = own.start(own.keys, InboxPermitFixture.bundle())) {
            alone.organisation().enrol(List.of(AMR_WANG));
            InboxPermitFixture.submit(alone, "28", "another's", Map.of());
            InboxPermitFixture.submit(alone, AMR_WANG_AS_APPLICANT, "28", "his own", Map.of());
            own.ledger.quorum(false);
            assertThatThrownBy(() -> InboxPermitFixture.submit(alone, "28", "too late", Map.of()))
                    .isInstanceOf(EngineException.class);

            BulkTaskOperation.Request request =
                    new BulkTaskOperation.Request(Action.REASSIGN, "p-wang", ALL, true, Set.of());
            BulkTaskOperation bulk = BulkTaskOperation.dryRun(alone.inboxes(), CHIEF, request);
            assertThat(bulk.remaining()).isOne();
            assertThat(rejectionCodes(bulk)).containsExactly("task.assignee-ineligible");
        }
    }

    @Test
    void supervisorsUndoLeavesWhatHasMovedOn() {
        List<String> tasks = createTasks("24", 4);
        engine.tasks().claim(AMR_LI, tasks.get(0));

        BulkTaskOperation bulk = run(dryRun(CHIEF, Action.REASSIGN, "p-wang", "24"));
        assertThat(bulk.done()).isEqualTo(4);
        assertThat(assignees("24")).containsOnly("p-wang");

        engine.organisation().delegate(AMR_WANG, tasks.get(2), "p-li");
        engine.tasks().complete(AMR_WANG, tasks.get(3), Map.of());
        BulkTaskOperation undone = run(bulk.undo());
        assertThat(rejectionCodes(undone)).containsExactly("task.already-assigned", "task.done");
        assertThat(assignees("24")).containsExactly("p-li", "", "p-li");
    }

    @Test
    void eachItemIsAuthorisedLikeASingleCommand() {
        List<String> tasks = createTasks("25", 2);
        engine.tasks().claim(AMR_LI, tasks.get(0));

        assertThat(rejectionCodes(dryRun(CHIEF, Action.REASSIGN, "p-zhao", "25")))
                .containsExactly("task.assignee-ineligible", "task.assignee-ineligible");
        assertThat(rejectionCodes(dryRun(AMR_WANG, Action.RELEASE, "", "25"))).containsExactly("task.already-assigned");
        for (Move forged : List.of(
                new Move(tasks.get(0), "p-li", ""),
                new Move(tasks.get(0), "p-li", "p-wang"),
                new Move(tasks.get(1), "", "p-li"))) {
            assertThatThrownBy(() -> inboxes.move(AMR_WANG, forged))
                    .isInstanceOfAny(NotPermitted.class, AlreadyDone.class);
            assertThatThrownBy(() -> inboxes.move(TAX_ZHAO, forged)).hasMessageContaining("task.other-department");
        }
        assertThat(assignees("25")).containsExactly("p-li", "");

        BulkTaskOperation passed = run(dryRun(AMR_LI, Action.REASSIGN, "p-wang", "25"));
        assertThat(rejectionCodes(passed)).containsExactly("task.delegate-not-assignee");
        assertThat(rejectionCodes(run(passed.undo()))).containsExactly("task.assign-others");
        assertThat(assignees("25")).containsExactly("p-wang", "");
    }
}
