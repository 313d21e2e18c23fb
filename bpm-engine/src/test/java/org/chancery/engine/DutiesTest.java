package org.chancery.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.DutyOffice.CHIEF;
import static org.chancery.engine.DutyOffice.COUNTER;
import static org.chancery.engine.LicenceNode.until;
import static org.chancery.engine.casework.BareEngine.ADMIN;
import static org.chancery.engine.casework.BareEngine.AMR_LI;
import static org.chancery.engine.casework.BareEngine.AMR_WANG;
import static org.chancery.engine.casework.BareEngine.FOUNDER;
import static org.chancery.engine.casework.BareEngine.TAX_ZHAO;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.Duties.Cover;
import org.chancery.engine.Duties.Department;
import org.chancery.engine.Duties.Member;
import org.chancery.engine.Duties.Position;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.casefile.Sql;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.model.DeployedFiles;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.operaton.bpm.engine.impl.util.ClockUtil;

/** Tests task handover, the organisation chart and substitutes. */
@EachDatabase
class DutiesTest {

    private static volatile Duration ahead = Duration.ZERO;
    private static final InstantSource LATER = () -> Instant.now().plus(ahead);
    private static final Clock CLOCK = LATER.withZone(ZoneOffset.UTC);

    private static DutyOffice office;
    private static Duties duties;

    @BeforeAll
    static void start(@TempDir Path folder) {
        office = new DutyOffice(folder, CLOCK);
        duties = office.duties;
        duties.saveDepartment(ADMIN, new Department("north", "amr", "北区分局", Set.of("6501", "6502")));
        duties.savePosition(ADMIN, new Position("registrar", "north", "登记岗", Set.of("amr"), Set.of()));
    }

    @AfterEach
    void everybodyIsBack() {
        ahead = ahead.plusDays(10);
    }

    @AfterAll
    static void allIsInOrder() {
        try (DutyOffice stopping = office) {
            stopping.isInOrder(CLOCK);
            assertThat(stopping.ledger.leaves(0, stopping.ledger.head().size()))
                    .as("no record names anybody in public")
                    .noneMatch(leaf -> new String(leaf.publicPart(), UTF_8).matches(".*\"p-(li|wang|counter)\".*"));
        } finally {
            ClockUtil.reset();
        }
    }

    private static Cover cover(Actor absent, Actor deputy, int fromDay, int untilDay, String... services) {
        Instant now = CLOCK.instant();
        return new Cover(
                absent.personId(),
                deputy.personId(),
                now.plus(Duration.ofDays(fromDay)),
                now.plus(Duration.ofDays(untilDay)),
                Set.of(services));
    }

    private static Optional<String> holder(String task) {
        return office.tasks.open(CHIEF, task).task().assignee();
    }

    private static List<String> inbox(Actor actor) {
        return office.tasks.inbox(actor).stream().map(Tasks.Task::caseNumber).toList();
    }

    private static List<String> cases(Actor actor) {
        return office.node.cases().list(actor, "", 0, Cases.MOST).stream()
                .map(Cases.Summary::number)
                .toList();
    }

    /** Returns the actor of each matching step, and the other person that the step names. */
    private static List<String> both(String number, String transition) {
        return office.steps(number, transition).stream()
                .map(step -> step.actor() + " " + step.details().get("personId"))
                .toList();
    }

    private static Actor placed(String id, Role role, String position) {
        Actor actor = DutyOffice.staff(id, Set.of(role), "amr", "amr-counter");
        duties.enrol(List.of(actor));
        duties.place(ADMIN, id, position, true);
        return actor;
    }

    @Test
    void ofTwoWhoClaimAtOnceOneWinsAndTheOtherIsToldWho() {
        for (int round = 0; round < 5; round++) {
            String task = office.task(office.file("permit"), "check");
            List<Throwable> refusals =
                    DutyOffice.race(() -> office.tasks.claim(AMR_LI, task), () -> office.tasks.claim(AMR_WANG, task))
                            .stream()
                            .flatMap(Optional::stream)
                            .toList();
            assertThat(refusals)
                    .singleElement()
                    .isInstanceOfSatisfying(
                            EngineException.AlreadyDone.class,
                            lost -> assertThat(lost.details())
                                    .containsEntry("by", holder(task).orElseThrow()));
        }
    }

    @Test
    void aSupervisorOfTheGroupOrAnAdministratorAssigns() {
        String number = office.file("permit");
        String task = office.task(number, "check");
        Actor taxChief = new Actor("p-tax-chief", "tax", Set.of(Role.SUPERVISOR), Set.of("tax"));
        for (Actor other : List.of(AMR_WANG, taxChief, FOUNDER)) {
            office.refused("task.assign-others", () -> duties.assign(other, task, "p-li"));
            assertThat(duties.colleagues(other, task)).isEmpty();
        }
        office.refused("task.colleague-unfit", () -> duties.assign(CHIEF, task, TAX_ZHAO.personId()));
        office.refused("task.colleague-unknown", () -> duties.assign(ADMIN, task, "p-nobody"));

        duties.assign(CHIEF, task, "p-li");
        duties.assign(ADMIN, task, "p-wang");
        assertThat(both(number, "assigned")).containsExactly("p-chief p-li", "p-admin p-wang");
        office.refused("task.held", () -> office.complete(CHIEF, number, "check"));
        office.complete(AMR_WANG, number, "check");
    }

    @Test
    void itsHolderDelegatesAndTheRecordNamesBoth() {
        String number = office.file("permit");
        String task = office.task(number, "check");
        office.refused("task.delegate-unheld", () -> duties.delegate(AMR_LI, task, "p-wang"));
        office.tasks.claim(AMR_LI, task);
        office.refused("task.delegate-unheld", () -> duties.delegate(AMR_WANG, task, "p-wang"));
        office.refused("task.colleague-unfit", () -> duties.delegate(AMR_LI, task, "p-counter"));

        duties.delegate(AMR_LI, task, "p-wang");
        assertThat(both(number, "delegated")).containsExactly("p-li p-wang");
        office.refused("task.held", () -> office.complete(AMR_LI, number, "check"));
        office.complete(AMR_WANG, number, "check");
    }

    @Test
    void anApplicantsTaskGoesToNobodyElse() {
        String number = office.file("claim");
        office.complete(AMR_LI, number, "papers");
        String task = office.task(number, "mend");
        office.refused("task.of-applicant", () -> duties.assign(ADMIN, task, "p-li"));
        office.refused("task.of-applicant", () -> duties.delegate(FOUNDER, task, "p-li"));
    }

    @Test
    void aPositionConfinesToItsJurisdictionsAndGroups() {
        Actor clerk = placed("p-north", Role.CLERK, "registrar");
        Actor chief = placed("p-north-chief", Role.SUPERVISOR, "registrar");
        String own = office.file("permit", "650102");
        String other = office.file("permit", "653101");
        String task = office.task(other, "check");

        assertThat(inbox(clerk)).contains(own).doesNotContain(other);
        assertThat(cases(clerk)).contains(own).doesNotContain(other);
        office.refused("not-found", () -> office.node.cases().view(clerk, other));
        office.refused("task.other-jurisdiction", () -> office.tasks.claim(clerk, task));
        office.refused("task.other-jurisdiction", () -> office.complete(clerk, other, "check"));
        office.refused("task.colleague-unfit", () -> duties.assign(CHIEF, task, "p-north"));
        office.refused("task.assign-others", () -> duties.assign(chief, task, "p-li"));
        office.refused("person.substitute-others", () -> duties.substitute(chief, cover(AMR_LI, chief, 0, 1)));
        assertThat(duties.chart(clerk).members())
                .filteredOn(member -> member.personId().equals("p-north"))
                .map(Member::groups)
                .containsExactly(Set.of("amr"));
        office.complete(clerk, own, "check");
    }

    @Test
    void aPositionGrantsNothingAndWhoeverIsOffDutyTakesNothing() {
        Actor clerk = placed("p-leaving", Role.CLERK, "registrar");
        String task = office.task(office.file("permit"), "check");
        Actor moved = DutyOffice.staff("p-leaving", Set.of(Role.CLERK), "amr-counter");
        office.refused("task.other-department", () -> office.tasks.claim(moved, task));
        duties.enrol(List.of(moved));
        assertThat(duties.colleagues(CHIEF, task)).contains("p-li").doesNotContain("p-leaving");

        duties.place(ADMIN, "p-leaving", "", false);
        office.refused("task.other-position", () -> office.tasks.claim(clerk, task));
        office.refused("", () -> duties.enrol(List.of(moved, FOUNDER))); // nothing changed, so nothing is recorded
    }

    @Test
    void administratorsChangeTheChartAndItStaysSound() {
        Department south = new Department("south", "amr", "南区分局", Set.of("6531"));
        office.refused("person.chart-administrators", () -> duties.saveDepartment(CHIEF, south));
        office.refused("person.chart-administrators", () -> duties.place(CHIEF, "p-li", "registrar", true));
        office.refused("person.not-staff", () -> duties.chart(FOUNDER));
        duties.saveDepartment(ADMIN, south);
        office.refused(
                "field.chart-within",
                () -> duties.savePosition(ADMIN, new Position("desk", "south", "窗口", Set.of("amr"), Set.of("65"))));
        office.refused(
                "field.chart-groups",
                () -> duties.savePosition(ADMIN, new Position("desk", "south", "窗口", Set.of("tax"), Set.of())));
        duties.savePosition(ADMIN, new Position("desk", "south", "窗口", Set.of("amr"), Set.of("653101")));
        office.refused(
                "field.chart-within",
                () -> duties.saveDepartment(ADMIN, new Department("south", "amr", "南区分局", Set.of("6532"))));
        duties.saveDepartment(ADMIN, new Department("south", "amr", "南疆分局", Set.of("653")));
        office.refused("not-found", () -> duties.place(ADMIN, TAX_ZHAO.personId(), "desk", true));
        placed("p-south", Role.CLERK, "desk");
        office.refused("person.position-in-use", () -> duties.removePosition(ADMIN, "desk"));
        office.refused("person.department-in-use", () -> duties.removeDepartment(ADMIN, "south"));
        assertThat(duties.chart(TAX_ZHAO).departments()).isEmpty();
        assertThat(duties.chart(AMR_LI).departments()).map(Department::name).containsExactly("北区分局", "南疆分局");

        duties.place(ADMIN, "p-south", "", false);
        duties.removePosition(ADMIN, "desk");
        duties.removeDepartment(ADMIN, "south");
        assertThat(duties.chart(ADMIN).departments()).map(Department::code).containsExactly("north");
    }

    @Test
    void aDeputyDoesTheWorkFromTheFirstDayToTheLastAndTheRecordNamesBoth() {
        String held = office.file("permit");
        String free = office.file("permit");
        String outOfScope = office.file("survey");
        office.tasks.claim(AMR_LI, office.task(held, "check"));
        duties.substitute(AMR_LI, cover(AMR_LI, COUNTER, 1, 3, "permit"));
        assertThat(inbox(COUNTER)).isEmpty();
        office.refused("task.other-department", () -> office.complete(COUNTER, held, "check"));

        ahead = ahead.plusDays(2);
        assertThat(inbox(COUNTER)).contains(held, free).doesNotContain(outOfScope);
        assertThat(cases(COUNTER)).contains(held, free).doesNotContain(outOfScope);
        assertThat(office.node.cases().view(COUNTER, held).fields())
                .anyMatch(field -> field.value().equals(Optional.of(Moving.CITIZEN)));
        office.refused("task.other-department", () -> office.complete(COUNTER, outOfScope, "inside"));
        assertThat(duties.handling(COUNTER, office.task(held, "check")))
                .isEqualTo(new Duties.Handling(true, Optional.of("p-li"), false, false, true));
        office.complete(COUNTER, held, "check");
        assertThat(both(held, "stood-in")).containsExactly("p-counter p-li");
        String taken = office.task(free, "check");
        office.tasks.claim(COUNTER, taken);

        ahead = ahead.plusDays(1);
        assertThat(inbox(COUNTER)).isEmpty();
        office.refused("not-found", () -> office.node.cases().view(COUNTER, held));
        office.refused("task.other-department", () -> office.tasks.complete(COUNTER, taken, Map.of()));
        assertThat(holder(taken)).as("what was taken for somebody is theirs").contains("p-li");
    }

    @Test
    void aColleagueStandsInOnlyForWhatTheAbsentOneHoldsUntilItIsEnded() {
        String held = office.file("permit");
        String free = office.file("permit");
        String later = office.file("permit");
        office.tasks.claim(AMR_LI, office.task(held, "check"));
        office.tasks.claim(AMR_LI, office.task(later, "check"));
        duties.substitute(CHIEF, cover(AMR_LI, AMR_WANG, 0, 5));
        office.complete(AMR_WANG, held, "check");
        office.complete(AMR_WANG, free, "check");
        assertThat(both(held, "stood-in")).containsExactly("p-wang p-li");
        assertThat(both(free, "stood-in")).isEmpty();

        String id = duties.substitutions(AMR_WANG).getFirst().id();
        assertThat(duties.substitutions(TAX_ZHAO)).isEmpty();
        office.refused("not-found", () -> duties.endSubstitution(COUNTER, id));
        duties.endSubstitution(AMR_LI, id);
        office.refused("task.held", () -> office.complete(AMR_WANG, later, "check"));
    }

    @Test
    void nobodyNamesADeputyForAnotherAndThereAreNoChains() {
        office.refused("person.substitute-others", () -> duties.substitute(AMR_WANG, cover(AMR_LI, AMR_WANG, 0, 2)));
        office.refused("field.deputy", () -> duties.substitute(AMR_LI, cover(AMR_LI, TAX_ZHAO, 0, 2)));
        office.refused("field.period", () -> duties.substitute(AMR_LI, cover(AMR_LI, AMR_WANG, -3, -1)));
        assertThat(DutyOffice.race(
                        () -> duties.substitute(AMR_LI, cover(AMR_LI, AMR_WANG, 0, 2)),
                        () -> duties.substitute(AMR_WANG, cover(AMR_WANG, COUNTER, 1, 3))))
                .map(refusal -> refusal.map(DutyOffice::code).orElse("set"))
                .containsOnlyOnce("set")
                .containsAnyOf("field.deputy-absent", "field.absent-deputy");

        duties.substitute(AMR_LI, cover(AMR_LI, AMR_WANG, 4, 6, "permit"));
        duties.substitute(AMR_LI, cover(AMR_LI, COUNTER, 4, 6, "survey"));
        office.refused("field.covered-already", () -> duties.substitute(AMR_LI, cover(AMR_LI, CHIEF, 5, 7)));
    }

    @Test
    void theOrganisationHoldsInEveryShard(@TempDir Path folder) {
        ClockUtil.reset(); // this node uses the system clock
        try (MovingNode node = new MovingNode(folder)) {
            Engine engine = node.engine();
            Duties all = engine.workplace().duties();
            all.enrol(List.of(AMR_LI, AMR_WANG, COUNTER));
            all.saveDepartment(ADMIN, new Department("west", "amr", "西区分局", Set.of("65")));
            all.savePosition(ADMIN, new Position("west", "west", "登记岗", Set.of("amr"), Set.of()));
            all.place(ADMIN, "p-wang", "west", true);
            all.substitute(
                    AMR_LI,
                    new Cover("p-li", "p-counter", Instant.EPOCH, Instant.now().plusSeconds(3600), Set.of()));
            String number = Moving.file(engine, FOUNDER, "arrive", Moving.form("pine", "3101", ""));
            assertThat(node.engine().shards().of(number)).isEqualTo(MovingNode.EAST);

            String task = engine.tasks().inbox(COUNTER, number).getFirst().id();
            assertThat(all.colleagues(ADMIN, task)).containsExactly("p-li");
            all.assign(ADMIN, task, "p-li");
            engine.tasks().complete(COUNTER, task, Map.of());
            assertThat(engine.cases().trail(FOUNDER, number))
                    .filteredOn(step -> step.transition().equals("stood-in"))
                    .map(step -> step.details().get("personId"))
                    .containsExactly("p-li");
            node.isInOrder();
        }
    }
}
