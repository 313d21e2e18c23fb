package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.ListedPermits.CHIEF;
import static org.chancery.engine.casework.BareEngine.AMR_LI;
import static org.chancery.engine.casework.BareEngine.AMR_WANG;
import static org.chancery.engine.casework.BareEngine.FOUNDER;
import static org.chancery.engine.casework.BareEngine.TAX_ZHAO;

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
import org.chancery.engine.Actor.Role;
import org.chancery.engine.Bulk.Act;
import org.chancery.engine.EngineException.AlreadyDone;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.Inboxes.Filter;
import org.chancery.engine.Inboxes.Move;
import org.chancery.engine.Inboxes.Next;
import org.chancery.engine.Inboxes.Sort;
import org.chancery.engine.Inboxes.Urgency;
import org.chancery.engine.Inboxes.Whose;
import org.chancery.engine.casework.BareEngine;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests claiming the next task, and bulk operations, on a gated node. Each test uses its own district. */
@EachDatabase
class BulkTest {

    private static final Filter ALL = Filter.of(Whose.GROUPS);

    private static final Actor AMR_WANG_AT_HOME = new Actor("p-wang", "public", Set.of(Role.APPLICANT), Set.of());

    private static LicenceNode node;
    private static Engine engine;
    private static Inboxes inboxes;

    @BeforeAll
    static void start(@TempDir Path folder) {
        node = new LicenceNode(folder);
        engine = node.start(node.keys, ListedPermits.bundle());
        inboxes = engine.workplace().inboxes();
        engine.workplace().duties().enrol(List.of(AMR_LI, AMR_WANG, CHIEF, TAX_ZHAO));
    }

    @AfterAll
    static void allIsInOrder() {
        try (Engine stopping = engine) {
            LicenceNode.agrees(stopping);
            assertThat(EngineNode.conformance(node.ledger, Locale.ENGLISH, Clock.systemUTC())
                            .remarks())
                    .as("but that this model promises no date")
                    .allMatch(remark -> remark.kind() == ConformanceReport.Kind.OMISSION);
        }
    }

    /** @return the task ids, most urgent first */
    private static List<String> tasks(String district, int count) {
        return IntStream.range(0, count)
                .mapToObj(at -> ListedPermits.file(
                        engine, district, "case " + at, Map.of("due", (2001 + at) + "-01-01T00:00:00")))
                .map(number -> ListedPermits.task(engine, AMR_LI, number))
                .toList();
    }

    private static List<String> holders(String district) {
        return ListedPermits.rows(engine, CHIEF, ALL.in(district), Sort.URGENCY).stream()
                .map(row -> row.task().assignee().orElse(""))
                .toList();
    }

    private static Bulk dryRun(Actor actor, Act act, String to, String district, String... except) {
        return Bulk.dryRun(inboxes, actor, new Bulk.Request(act, to, ALL.in(district), true, Set.of(except)));
    }

    private static Bulk run(Bulk bulk) {
        while (bulk.left() > 0) {
            bulk.proceed();
        }
        return bulk;
    }

    private static List<String> reasons(Bulk bulk) {
        return bulk.refused().stream().map(one -> one.why().code()).toList();
    }

    @Test
    void theNextTaskIsTheMostUrgentThatIsFreeOrOnesOwn() {
        List<String> tasks = tasks("21", 3);
        engine.tasks().claim(AMR_WANG, tasks.get(0));

        Next next = inboxes.next(AMR_LI, ALL.in("21"), "").orElseThrow();
        assertThat(next.row().task().id()).isEqualTo(tasks.get(1));
        assertThat(next.row().urgency()).isEqualTo(Urgency.OVERDUE);
        assertThat(next.held()).isFalse();
        assertThat(holders("21")).containsExactly("p-wang", "p-li", "");

        assertThat(inboxes.next(AMR_LI, ALL.in("21"), "")).map(Next::held).hasValue(true);
        assertThat(inboxes.next(AMR_LI, ALL.in("21"), tasks.get(1)))
                .map(found -> found.row().task().id())
                .hasValue(tasks.get(2));
        assertThat(inboxes.next(CHIEF, ALL.in("21"), "")).isEmpty();
    }

    @Test
    void ofClerksWhoAskAtOnceEachGetsAnotherTask() throws Exception {
        List<String> tasks = tasks("22", 5);
        CyclicBarrier together = new CyclicBarrier(6);
        List<Future<Optional<String>>> asked = new ArrayList<>();
        try (ExecutorService clerks = Executors.newFixedThreadPool(6)) {
            for (int at = 0; at < 6; at++) {
                Actor clerk = BareEngine.person("p-clerk-" + at, "amr", Role.CLERK, "amr");
                asked.add(clerks.submit(() -> {
                    together.await();
                    return inboxes.next(clerk, ALL.in("22"), "")
                            .map(next -> next.row().task().id());
                }));
            }
        }
        List<String> got = new ArrayList<>();
        for (int at = 0; at < 6; at++) {
            String clerk = "p-clerk-" + at;
            asked.get(at).get().ifPresent(task -> {
                got.add(task);
                assertThat(holders("22").get(tasks.indexOf(task))).isEqualTo(clerk);
            });
        }
        assertThat(got).containsExactlyInAnyOrderElementsOf(tasks);
    }

    /** Simulates a race between two nodes: another user claims the task after the list was read. */
    @Test
    void whoLosesAClaimGetsTheTaskAfterIt() {
        List<String> tasks = tasks("26", 2);
        Inboxes overtaken = (Inboxes) Proxy.newProxyInstance(
                Inboxes.class.getClassLoader(), new Class<?>[] {Inboxes.class}, (proxy, method, arguments) -> {
                    if (arguments[1] instanceof Move move) {
                        engine.tasks().claim(AMR_WANG, tasks.getFirst());
                        inboxes.move(AMR_LI, move);
                        return null;
                    }
                    return method.invoke(inboxes, arguments);
                });

        Next next = NextTask.take(overtaken, AMR_LI, ALL.in("26"), "").orElseThrow();
        assertThat(next.passed()).isEqualTo(1);
        assertThat(holders("26")).containsExactly("p-wang", "p-li");
    }

    @Test
    void aDryRunChangesNothingAndTheActDoesWhatItCounted() {
        List<String> tasks = tasks("23", 6);
        engine.tasks().claim(AMR_WANG, tasks.get(0));
        engine.tasks().claim(AMR_LI, tasks.get(1));

        Bulk bulk = dryRun(AMR_LI, Act.CLAIM, "", "23", tasks.get(5));
        assertThat(List.of(bulk.total(), bulk.left(), bulk.unchanged())).containsExactly(5, 3, 1);
        assertThat(reasons(bulk)).containsExactly("task.held");
        assertThat(holders("23")).containsExactly("p-wang", "p-li", "", "", "", "");

        engine.tasks().claim(CHIEF, tasks.get(2));
        ListedPermits.file(engine, "23", "came since", Map.of());
        run(bulk);
        assertThat(bulk.done()).isEqualTo(2);
        assertThat(bulk.refused()).map(one -> one.why().details().get("by")).containsExactly("p-wang", "p-chief");
        assertThat(holders("23")).containsExactly("p-wang", "p-li", "p-chief", "p-li", "p-li", "", "");

        run(bulk.undo());
        assertThat(holders("23")).containsExactly("p-wang", "p-li", "p-chief", "", "", "", "");
    }

    /** {@code -Dchancery.bulk.tasks=1240} gives the acceptance criterion's size and takes a minute or two. */
    @Test
    void allThatMatchAreReassignedAsTheDryRunSaidAndGivenBack() {
        int count = Integer.getInteger("chancery.bulk.tasks", 20);
        List<String> tasks = IntStream.range(0, count)
                .mapToObj(at ->
                        ListedPermits.file(engine, at % 10 == 0 ? AMR_WANG_AT_HOME : FOUNDER, "27", "" + at, Map.of()))
                .map(number -> ListedPermits.task(engine, AMR_LI, number))
                .toList();
        engine.tasks().claim(AMR_LI, tasks.get(1));
        engine.tasks().claim(AMR_WANG, tasks.get(2));
        int own = Math.ceilDiv(count, 10);
        Map<String, String> before = byTask("27");
        long head = node.ledger.head().size();

        Bulk bulk = timed("dry run", () -> dryRun(CHIEF, Act.REASSIGN, "p-wang", "27"));
        assertThat(node.ledger.head().size()).isEqualTo(head);
        assertThat(List.of(bulk.total(), bulk.left(), bulk.unchanged())).containsExactly(count, count - own - 1, 1);
        assertThat(reasons(bulk)).hasSize(own).containsOnly("task.colleague-unfit");

        timed("reassigned", () -> run(bulk));
        assertThat(List.of(bulk.done(), bulk.refused().size())).containsExactly(count - own - 1, own);
        assertThat(node.ledger.head().size()).isEqualTo(head + bulk.done());
        assertThat(byTask("27").values()).filteredOn("p-wang"::equals).hasSize(count - own);

        assertThat(timed("undone", () -> run(bulk.undo())).done()).isEqualTo(bulk.done());
        assertThat(byTask("27")).isEqualTo(before);
    }

    private static Map<String, String> byTask(String district) {
        return inboxes.page(CHIEF, ALL.in(district), Sort.URGENCY, 0, Integer.MAX_VALUE).rows().stream()
                .map(Inboxes.Row::task)
                .collect(
                        Collectors.toMap(Tasks.Task::id, task -> task.assignee().orElse("")));
    }

    private static Bulk timed(String what, Supplier<Bulk> act) {
        long start = System.nanoTime();
        Bulk bulk = act.get();
        System.out.printf(
                "%s: of %d, %d left, %d done, %d refused, in %.1f s%n",
                what, bulk.total(), bulk.left(), bulk.done(), bulk.refused().size(), (System.nanoTime() - start) / 1e9);
        return bulk;
    }

    @Test
    void aNodeThatMayNotWriteTellsWhatTheGuardsWouldSay(@TempDir Path folder) {
        LicenceNode own = new LicenceNode(folder);
        try (Engine alone = own.start(own.keys, ListedPermits.bundle())) {
            alone.workplace().duties().enrol(List.of(AMR_WANG));
            ListedPermits.file(alone, "28", "another's", Map.of());
            ListedPermits.file(alone, AMR_WANG_AT_HOME, "28", "his own", Map.of());
            own.ledger.quorum(false);
            assertThatThrownBy(() -> ListedPermits.file(alone, "28", "too late", Map.of()))
                    .isInstanceOf(EngineException.class);

            Bulk.Request request = new Bulk.Request(Act.REASSIGN, "p-wang", ALL, true, Set.of());
            Bulk bulk = Bulk.dryRun(alone.workplace().inboxes(), CHIEF, request);
            assertThat(bulk.left()).isOne();
            assertThat(reasons(bulk)).containsExactly("task.colleague-unfit");
        }
    }

    @Test
    void aSupervisorsUndoLeavesWhatHasMovedOn() {
        List<String> tasks = tasks("24", 4);
        engine.tasks().claim(AMR_LI, tasks.get(0));

        Bulk bulk = run(dryRun(CHIEF, Act.REASSIGN, "p-wang", "24"));
        assertThat(bulk.done()).isEqualTo(4);
        assertThat(holders("24")).containsOnly("p-wang");

        engine.workplace().duties().delegate(AMR_WANG, tasks.get(2), "p-li");
        engine.tasks().complete(AMR_WANG, tasks.get(3), Map.of());
        Bulk undone = run(bulk.undo());
        assertThat(reasons(undone)).containsExactly("task.held", "task.done");
        assertThat(holders("24")).containsExactly("p-li", "", "p-li");
    }

    @Test
    void eachMoveMeetsTheGuardsOfASingleAct() {
        List<String> tasks = tasks("25", 2);
        engine.tasks().claim(AMR_LI, tasks.get(0));

        assertThat(reasons(dryRun(CHIEF, Act.REASSIGN, "p-zhao", "25")))
                .containsExactly("task.colleague-unfit", "task.colleague-unfit");
        assertThat(reasons(dryRun(AMR_WANG, Act.RELEASE, "", "25"))).containsExactly("task.held");
        for (Move forged : List.of(
                new Move(tasks.get(0), "p-li", ""),
                new Move(tasks.get(0), "p-li", "p-wang"),
                new Move(tasks.get(1), "", "p-li"))) {
            assertThatThrownBy(() -> inboxes.move(AMR_WANG, forged))
                    .isInstanceOfAny(NotPermitted.class, AlreadyDone.class);
            assertThatThrownBy(() -> inboxes.move(TAX_ZHAO, forged)).hasMessageContaining("task.other-department");
        }
        assertThat(holders("25")).containsExactly("p-li", "");

        Bulk passed = run(dryRun(AMR_LI, Act.REASSIGN, "p-wang", "25"));
        assertThat(reasons(passed)).containsExactly("task.delegate-unheld");
        assertThat(reasons(run(passed.undo()))).containsExactly("task.assign-others");
        assertThat(holders("25")).containsExactly("p-wang", "");
    }
}
