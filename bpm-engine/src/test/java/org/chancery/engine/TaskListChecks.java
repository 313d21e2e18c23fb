package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.casework.BareEngine.ADMIN;
import static org.chancery.engine.casework.BareEngine.AMR_LI;
import static org.chancery.engine.casework.BareEngine.AMR_WANG;
import static org.chancery.engine.casework.BareEngine.ANALYST;
import static org.chancery.engine.casework.BareEngine.FOUNDER;
import static org.chancery.engine.casework.BareEngine.TAX_ZHAO;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.Inboxes.Column;
import org.chancery.engine.Inboxes.Condition;
import org.chancery.engine.Inboxes.Filter;
import org.chancery.engine.Inboxes.Page;
import org.chancery.engine.Inboxes.Row;
import org.chancery.engine.Inboxes.Sort;
import org.chancery.engine.Inboxes.Urgency;
import org.chancery.engine.Inboxes.Value;
import org.chancery.engine.Inboxes.Whose;
import org.chancery.engine.casefile.Sql;
import org.chancery.engine.casework.BareEngine;
import org.junit.jupiter.api.Test;

/** Tests the visibility and order of tasks in task lists. */
abstract class TaskListChecks extends InboxChecks {

    TaskListChecks(InboxOffice office) {
        super(office);
    }

    /** Sets the column as the legal clock would. */
    private void note(String number, String column) {
        transactions()
                .run(connection ->
                        Sql.change(connection, "update CH_CASE set " + column + " = ? where NUMBER_ = ?", 1L, number));
    }

    @Test
    void theListsAreOrderedAsPublishedAndCountedExactly() {
        String paused = file("11", "paused", Map.of("due", "2001-01-01T00:00:00"));
        file("11", "later", Map.of());
        String soon = file("11", "soon", Map.of("due", "2098-01-01T00:00:00"));
        String risky = file("1101", "risky", Map.of());
        String late = file("11", "late", Map.of("due", "2002-01-01T00:00:00"));
        Filter here = ALL.in("11");
        assertThat(titles(AMR_LI, here)).containsExactly("paused", "late", "soon", "later", "risky");

        note(risky, "AT_RISK_AT_");
        note(paused, "PAUSED_AT_");
        engine().tasks().claim(AMR_LI, ListedPermits.task(engine(), AMR_LI, late));
        engine().tasks().claim(AMR_WANG, ListedPermits.task(engine(), AMR_LI, soon));

        assertThat(titles(AMR_LI, here)).containsExactly("late", "risky", "soon", "later", "paused");
        assertThat(inboxes()
                        .counts(
                                AMR_LI,
                                List.of(
                                        here,
                                        here.listing(Whose.TO_DO, Optional.empty()),
                                        here.listing(Whose.UNASSIGNED, Optional.empty()),
                                        here.listing(Whose.MINE, Optional.of(Urgency.OVERDUE)),
                                        here.listing(Whose.MINE, Optional.of(Urgency.AT_RISK)),
                                        here.listing(Whose.GROUPS, Optional.of(Urgency.AT_RISK)),
                                        here.in("1101"),
                                        here.about("permit", "check", List.of()),
                                        here.about("permit", "tax", List.of()),
                                        here.about("other", "", List.of()))))
                .containsExactly(5, 4, 3, 1, 0, 1, 1, 5, 0, 0);
        Page second = inboxes().page(AMR_LI, here, Sort.URGENCY, 2, 2);
        assertThat(second.total()).isEqualTo(5);
        assertThat(second.rows()).map(row -> row.task().title()).containsExactly("soon", "later");
        assertThat(ListedPermits.rows(engine(), AMR_LI, Filter.of(Whose.TO_DO), Sort.URGENCY))
                .map(Row::task)
                .containsExactlyInAnyOrderElementsOf(engine().tasks().inbox(AMR_LI));
    }

    @Test
    void caseDataFilterAndSortAsNumbers() {
        file("12", "nine", Map.of("capital", 9));
        file("12", "none", Map.of());
        file("12", "hundred", Map.of("capital", 100));
        file("12", "half", Map.of("capital", 10.5));
        Filter here = ALL.in("12");

        assertThat(ListedPermits.rows(engine(), AMR_LI, here, new Sort(Sort.By.COLUMN, "capital", true)))
                .map(row -> row.task().title())
                .containsExactly("hundred", "half", "nine", "none");
        List<Condition> between = List.of(
                new Condition("capital", Condition.Test.AT_LEAST, "10"),
                new Condition("capital", Condition.Test.AT_MOST, "99"));
        assertThat(titles(AMR_LI, here.about("", "", between))).containsExactly("half");
        assertThat(titles(AMR_LI, here.about("", "", List.of(new Condition("capital", Condition.Test.IS, "9")))))
                .containsExactly("nine");
        assertThat(inboxes().choices(AMR_LI).columns()).map(Column::key).containsExactly("capital", "licence");
    }

    @Test
    void aColumnIsPublicAndForAllDepartments() {
        for (String column : List.of("citizen", "doubt", "nothing")) {
            refused(
                    () -> engine().models().deploy(ANALYST, "permit", ListedPermits.files(column)),
                    "model.inbox-column");
        }
    }

    @Test
    void nobodySeesWhatIsNotTheirs() {
        Actor both = new Actor("p-both", "amr", Set.of(Role.CLERK, Role.APPLICANT), Set.of("amr"));
        Actor lent = new Actor("p-lent", "tax", Set.of(Role.CLERK), Set.of("amr"));
        String own = ListedPermits.file(engine(), both, "13", "own", Map.of());
        file("13", "other", Map.of());
        String task = ListedPermits.task(engine(), AMR_LI, own);

        assertThat(titles(AMR_LI, ALL.in("13"))).containsExactly("own", "other");
        assertThat(titles(both, ALL.in("13"))).containsExactly("other");
        for (Actor stranger : List.of(both, lent, TAX_ZHAO, FOUNDER, ADMIN)) {
            assertThat(inboxes().ids(stranger, ALL.searching(own))).isEmpty();
            assertThat(inboxes().rows(stranger, Set.of(task))).isEmpty();
        }
    }

    @Test
    void aDeputySeesTheAbsentOnesTasksUntilThatEnds() {
        Actor away = BareEngine.person("p-away", "amr", Role.CLERK, "amr");
        Actor deputy = BareEngine.person("p-deputy", "amr", Role.CLERK, "amr");
        Duties duties = engine().workplace().duties();
        duties.enrol(List.of(away, deputy));
        engine().tasks().claim(away, ListedPermits.task(engine(), away, file("14", "held", Map.of())));
        Filter mine = Filter.of(Whose.MINE).in("14");
        assertThat(titles(deputy, mine)).isEmpty();

        Instant now = Instant.now();
        duties.substitute(away, new Duties.Cover("p-away", "p-deputy", now, now.plusSeconds(3600), Set.of()));
        assertThat(ListedPermits.rows(engine(), deputy, mine, Sort.URGENCY))
                .map(Row::standsFor)
                .containsExactly(Optional.of("p-away"));

        duties.endSubstitution(away, duties.substitutions(away).getFirst().id());
        assertThat(titles(deputy, mine)).isEmpty();
    }

    @Test
    void aPositionConfinesTheListToItsJurisdictions() {
        Actor local = BareEngine.person("p-local", "amr", Role.CLERK, "amr");
        file("1501", "near", Map.of());
        file("1502", "far", Map.of());
        Duties duties = engine().workplace().duties();
        duties.enrol(List.of(local));
        duties.saveDepartment(ADMIN, new Duties.Department("near", "amr", "Near", Set.of("1501")));
        duties.savePosition(ADMIN, new Duties.Position("desk", "near", "Desk", Set.of("amr"), Set.of()));
        duties.place(ADMIN, "p-local", "desk", true);

        assertThat(titles(local, ALL)).containsExactly("near");
        assertThat(inboxes().choices(local).jurisdictions())
                .map(Inboxes.Place::code)
                .containsExactly("1501");
    }

    @Test
    void whateverWayInChangesATaskTheListFollows() {
        String number = file("16", "moved", Map.of());
        String task = ListedPermits.task(engine(), AMR_LI, number);
        Filter here = ALL.in("16");
        assertThat(titles(TAX_ZHAO, here)).isEmpty();

        operaton().getTaskService().addCandidateGroup(task, "tax");
        assertThat(titles(TAX_ZHAO, here)).containsExactly("moved");
        operaton().getTaskService().deleteCandidateGroup(task, "tax");
        assertThat(titles(TAX_ZHAO, here)).isEmpty();

        String instance = operaton()
                .getTaskService()
                .createTaskQuery()
                .taskId(task)
                .singleResult()
                .getProcessInstanceId();
        operaton().getRuntimeService().setVariable(instance, "capital", 7);
        assertThat(inboxes().rows(AMR_LI, Set.of(task)).getFirst().values()).containsEntry("capital", Value.of("7"));
        operaton().getRuntimeService().suspendProcessInstanceById(instance);
        assertThat(inboxes().rows(AMR_LI, Set.of(task))).map(Row::urgency).containsExactly(Urgency.SUSPENDED);
        assertThat(inboxes().next(AMR_LI, here, "")).isEmpty();
    }
}
