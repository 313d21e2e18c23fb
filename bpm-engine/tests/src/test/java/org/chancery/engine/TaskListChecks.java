package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.fixtures.TestActors.ADMIN;
import static org.chancery.engine.fixtures.TestActors.AMR_LI;
import static org.chancery.engine.fixtures.TestActors.AMR_WANG;
import static org.chancery.engine.fixtures.TestActors.ANALYST;
import static org.chancery.engine.fixtures.TestActors.FOUNDER;
import static org.chancery.engine.fixtures.TestActors.TAX_ZHAO;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.account.OrganisationService;
import org.chancery.engine.api.task.InboxService;
import org.chancery.engine.api.task.InboxService.Column;
import org.chancery.engine.api.task.InboxService.Condition;
import org.chancery.engine.api.task.InboxService.Filter;
import org.chancery.engine.api.task.InboxService.Page;
import org.chancery.engine.api.task.InboxService.Row;
import org.chancery.engine.api.task.InboxService.Scope;
import org.chancery.engine.api.task.InboxService.Sort;
import org.chancery.engine.api.task.InboxService.Urgency;
import org.chancery.engine.api.task.InboxService.Value;
import org.chancery.engine.fixtures.TestActors;
import org.chancery.engine.spi.sql.Jdbc;
import org.junit.jupiter.api.Test;

/** Tests the visibility and order of tasks in task lists. */
abstract class TaskListChecks extends AbstractInboxChecks {

    TaskListChecks(InboxNodeFixture fixture) {
        super(fixture);
    }

    /** Sets the column as the legal clock would. */
    private void setClockColumn(String number, String column) {
        transactions()
                .run(connection ->
                        Jdbc.update(connection, "update CH_CASE set " + column + " = ? where NUMBER_ = ?", 1L, number));
    }

    @Test
    void listsAreOrderedAsPublishedAndCountedExactly() {
        String paused = submit("11", "paused", Map.of("due", "2001-01-01T00:00:00"));
        submit("11", "later", Map.of());
        String soon = submit("11", "soon", Map.of("due", "2098-01-01T00:00:00"));
        String risky = submit("1101", "risky", Map.of());
        String late = submit("11", "late", Map.of("due", "2002-01-01T00:00:00"));
        Filter here = ALL.withJurisdiction("11");
        assertThat(titles(AMR_LI, here)).containsExactly("paused", "late", "soon", "later", "risky");

        setClockColumn(risky, "AT_RISK_AT_");
        setClockColumn(paused, "PAUSED_AT_");
        engine().tasks().claim(AMR_LI, InboxPermitFixture.task(engine(), AMR_LI, late));
        engine().tasks().claim(AMR_WANG, InboxPermitFixture.task(engine(), AMR_LI, soon));

        assertThat(titles(AMR_LI, here)).containsExactly("late", "risky", "soon", "later", "paused");
        assertThat(inboxes()
                        .counts(
                                AMR_LI,
                                List.of(
                                        here,
                                        here.withScope(Scope.TO_DO, Optional.empty()),
                                        here.withScope(Scope.UNASSIGNED, Optional.empty()),
                                        here.withScope(Scope.MINE, Optional.of(Urgency.OVERDUE)),
                                        here.withScope(Scope.MINE, Optional.of(Urgency.AT_RISK)),
                                        here.withScope(Scope.GROUPS, Optional.of(Urgency.AT_RISK)),
                                        here.withJurisdiction("1101"),
                                        here.withService("permit", "check", List.of()),
                                        here.withService("permit", "tax", List.of()),
                                        here.withService("other", "", List.of()))))
                .containsExactly(5, 4, 3, 1, 0, 1, 1, 5, 0, 0);
        Page second = inboxes().page(AMR_LI, here, Sort.URGENCY, 2, 2);
        assertThat(second.total()).isEqualTo(5);
        assertThat(second.rows()).map(row -> row.task().title()).containsExactly("soon", "later");
        assertThat(InboxPermitFixture.rows(engine(), AMR_LI, Filter.of(Scope.TO_DO), Sort.URGENCY))
                .map(Row::task)
                .containsExactlyInAnyOrderElementsOf(engine().tasks().inbox(AMR_LI));
    }

    @Test
    void caseDataFilterAndSortAsNumbers() {
        submit("12", "nine", Map.of("capital", 9));
        submit("12", "none", Map.of());
        submit("12", "hundred", Map.of("capital", 100));
        submit("12", "half", Map.of("capital", 10.5));
        Filter here = ALL.withJurisdiction("12");

        assertThat(InboxPermitFixture.rows(engine(), AMR_LI, here, new Sort(Sort.By.COLUMN, "capital", true)))
                .map(row -> row.task().title())
                .containsExactly("hundred", "half", "nine", "none");
        List<Condition> between = List.of(
                new Condition("capital", Condition.Operator.AT_LEAST, "10"),
                new Condition("capital", Condition.Operator.AT_MOST, "99"));
        assertThat(titles(AMR_LI, here.withService("", "", between))).containsExactly("half");
        assertThat(titles(
                        AMR_LI,
                        here.withService("", "", List.of(new Condition("capital", Condition.Operator.IS, "9")))))
                .containsExactly("nine");
        assertThat(inboxes().filterOptions(AMR_LI).columns()).map(Column::key).containsExactly("capital", "licence");
    }

    @Test
    void columnIsPublicAndForAllDepartments() {
        for (String column : List.of("citizen", "doubt", "nothing")) {
            assertRejected(
                    () -> engine().models().deploy(ANALYST, "permit", InboxPermitFixture.files(column)),
                    "model.inbox-column");
        }
    }

    @Test
    void usersSeeOnlyTheirOwnTasks() {
        Actor both = new Actor("p-both", "amr", Set.of(Role.CLERK, Role.APPLICANT), Set.of("amr"));
        Actor lent = new Actor("p-lent", "tax", Set.of(Role.CLERK), Set.of("amr"));
        String own = InboxPermitFixture.submit(engine(), both, "13", "own", Map.of());
        submit("13", "other", Map.of());
        String task = InboxPermitFixture.task(engine(), AMR_LI, own);

        assertThat(titles(AMR_LI, ALL.withJurisdiction("13"))).containsExactly("own", "other");
        assertThat(titles(both, ALL.withJurisdiction("13"))).containsExactly("other");
        for (Actor unauthorised : List.of(both, lent, TAX_ZHAO, FOUNDER, ADMIN)) {
            assertThat(inboxes().ids(unauthorised, ALL.withSearch(own))).isEmpty();
            assertThat(inboxes().rows(unauthorised, Set.of(task))).isEmpty();
        }
    }

    @Test
    void substituteSeesTheAbsentUsersTasksUntilTheEnd() {
        Actor away = TestActors.person("p-away", "amr", Role.CLERK, "amr");
        Actor deputy = TestActors.person("p-deputy", "amr", Role.CLERK, "amr");
        OrganisationService organisation = engine().organisation();
        organisation.enrol(List.of(away, deputy));
        engine().tasks().claim(away, InboxPermitFixture.task(engine(), away, submit("14", "held", Map.of())));
        Filter mine = Filter.of(Scope.MINE).withJurisdiction("14");
        assertThat(titles(deputy, mine)).isEmpty();

        Instant now = Instant.now();
        organisation.createSubstitution(
                away,
                new OrganisationService.SubstitutionTerms("p-away", "p-deputy", now, now.plusSeconds(3600), Set.of()));
        assertThat(InboxPermitFixture.rows(engine(), deputy, mine, Sort.URGENCY))
                .map(Row::onBehalfOf)
                .containsExactly(Optional.of("p-away"));

        organisation.endSubstitution(
                away, organisation.substitutions(away).getFirst().id());
        assertThat(titles(deputy, mine)).isEmpty();
    }

    @Test
    void positionConfinesTheListToItsJurisdictions() {
        Actor local = TestActors.person("p-local", "amr", Role.CLERK, "amr");
        submit("1501", "near", Map.of());
        submit("1502", "far", Map.of());
        OrganisationService organisation = engine().organisation();
        organisation.enrol(List.of(local));
        organisation.saveDepartment(ADMIN, new OrganisationService.Department("near", "amr", "Near", Set.of("1501")));
        organisation.savePosition(
                ADMIN, new OrganisationService.Position("desk", "near", "Desk", Set.of("amr"), Set.of()));
        organisation.assignPosition(ADMIN, "p-local", "desk", true);

        assertThat(titles(local, ALL)).containsExactly("near");
        assertThat(inboxes().filterOptions(local).jurisdictions())
                .map(InboxService.Jurisdiction::code)
                .containsExactly("1501");
    }

    @Test
    void listReflectsChangesFromEveryEntryPoint() {
        String number = submit("16", "moved", Map.of());
        String task = InboxPermitFixture.task(engine(), AMR_LI, number);
        Filter here = ALL.withJurisdiction("16");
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
        assertThat(inboxes().claimNext(AMR_LI, here, "")).isEmpty();
    }
}
