package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.ListedPermits.CHIEF;
import static org.chancery.engine.casework.BareEngine.ADMIN;
import static org.chancery.engine.casework.BareEngine.AMR_LI;
import static org.chancery.engine.casework.BareEngine.AMR_WANG;
import static org.chancery.engine.casework.BareEngine.ANALYST;
import static org.chancery.engine.casework.BareEngine.FOUNDER;
import static org.chancery.engine.casework.BareEngine.OFFICER;
import static org.chancery.engine.casework.BareEngine.SECOND_OFFICER;
import static org.chancery.engine.casework.BareEngine.TAX_ZHAO;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.Inboxes.Column;
import org.chancery.engine.Inboxes.Condition;
import org.chancery.engine.Inboxes.Filter;
import org.chancery.engine.Inboxes.Page;
import org.chancery.engine.Inboxes.Row;
import org.chancery.engine.Inboxes.Saved;
import org.chancery.engine.Inboxes.Sort;
import org.chancery.engine.Inboxes.Urgency;
import org.chancery.engine.Inboxes.Value;
import org.chancery.engine.Inboxes.Whose;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.casefile.Sql;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.casework.BareEngine;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;

/** Lists, search and saved filters on a gated node. Each test has a district of its own. */
@EachDatabase
class InboxesTest {

    private static final Filter ALL = Filter.of(Whose.GROUPS);
    private static final String CITIZEN = "65010219900307451X";

    private static LicenceNode node;
    private static Engine engine;

    @BeforeAll
    static void start(@TempDir Path folder) {
        node = new LicenceNode(folder);
        engine = node.start(node.keys, ListedPermits.bundle());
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

    private static Inboxes inboxes() {
        return engine.workplace().inboxes();
    }

    private static String file(String district, String company, Map<String, Object> more) {
        return ListedPermits.file(engine, district, company, more);
    }

    private static List<String> titles(Actor actor, Filter filter) {
        return ListedPermits.titles(engine, actor, filter);
    }

    private static ProcessEngine operaton() {
        return ((EngineNode) engine).processEngine();
    }

    private static Transactions transactions() {
        return new Transactions((ProcessEngineConfigurationImpl) operaton().getProcessEngineConfiguration());
    }

    /** As the legal clock writes it. */
    private static void note(String number, String column) {
        transactions()
                .run(connection ->
                        Sql.change(connection, "update CH_CASE set " + column + " = ? where NUMBER_ = ?", 1L, number));
    }

    private static void refused(Runnable act, String code) {
        assertThatThrownBy(act::run).isInstanceOf(EngineException.class).hasMessageContaining(code);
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
        engine.tasks().claim(AMR_LI, ListedPermits.task(engine, AMR_LI, late));
        engine.tasks().claim(AMR_WANG, ListedPermits.task(engine, AMR_LI, soon));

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
        assertThat(ListedPermits.rows(engine, AMR_LI, Filter.of(Whose.TO_DO), Sort.URGENCY))
                .map(Row::task)
                .containsExactlyInAnyOrderElementsOf(engine.tasks().inbox(AMR_LI));
    }

    @Test
    void caseDataFilterAndSortAsNumbers() {
        file("12", "nine", Map.of("capital", 9));
        file("12", "none", Map.of());
        file("12", "hundred", Map.of("capital", 100));
        file("12", "half", Map.of("capital", 10.5));
        Filter here = ALL.in("12");

        assertThat(ListedPermits.rows(engine, AMR_LI, here, new Sort(Sort.By.COLUMN, "capital", true)))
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
            refused(() -> engine.models().deploy(ANALYST, "permit", ListedPermits.files(column)), "model.inbox-column");
        }
    }

    @Test
    void nobodySeesWhatIsNotTheirs() {
        Actor both = new Actor("p-both", "amr", Set.of(Role.CLERK, Role.APPLICANT), Set.of("amr"));
        Actor lent = new Actor("p-lent", "tax", Set.of(Role.CLERK), Set.of("amr"));
        String own = ListedPermits.file(engine, both, "13", "own", Map.of());
        file("13", "other", Map.of());
        String task = ListedPermits.task(engine, AMR_LI, own);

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
        Duties duties = engine.workplace().duties();
        duties.enrol(List.of(away, deputy));
        engine.tasks().claim(away, ListedPermits.task(engine, away, file("14", "held", Map.of())));
        Filter mine = Filter.of(Whose.MINE).in("14");
        assertThat(titles(deputy, mine)).isEmpty();

        Instant now = Instant.now();
        duties.substitute(away, new Duties.Cover("p-away", "p-deputy", now, now.plusSeconds(3600), Set.of()));
        assertThat(ListedPermits.rows(engine, deputy, mine, Sort.URGENCY))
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
        Duties duties = engine.workplace().duties();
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
        String task = ListedPermits.task(engine, AMR_LI, number);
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

    @Test
    void aSearchFindsWhatTheTasksFormShowsAndNothingElse() {
        String number = file(
                "17",
                "天山乳业",
                Map.of(
                        "address",
                        "示范路88号",
                        "citizen",
                        "430102198809120125",
                        "holders",
                        List.of(Map.of("name", "阿依古丽"))));
        file("17", "other", Map.of("address", "别处"));
        String task = ListedPermits.task(engine, AMR_LI, number);
        Filter here = ALL.in("17");
        for (String typed : List.of(
                " " + number.toLowerCase(Locale.ROOT).replace("-", " - ") + "\u200b\n",
                " " + task + "\u00a0",
                "乳业",
                "示范路８８",
                "430102 19880912 0125",
                "阿依古丽")) {
            assertThat(titles(AMR_LI, here.searching(typed))).as(typed).containsExactly("天山乳业");
        }
        assertThat(titles(AMR_LI, here.searching("43010219880912"))).isEmpty();

        engine.tasks().complete(AMR_LI, task, Map.of("licence", "91650100MA7WK3TX0N", "doubt", "shady"));
        assertThat(titles(AMR_LI, here.searching(number))).isEmpty();
        assertThat(titles(TAX_ZHAO, here.searching("9165 0100 ma7w"))).containsExactly("天山乳业");
        for (String hidden : List.of("430102198809120125", "阿依古丽", "shady")) {
            assertThat(titles(TAX_ZHAO, here.searching(hidden))).as(hidden).isEmpty();
        }
    }

    private static List<String> cases(Actor actor, String search) {
        return inboxes().cases(actor, search).stream()
                .map(Cases.Summary::number)
                .toList();
    }

    @Test
    void aSearchFindsCasesThatLieElsewhereOrHaveEndedForThoseWhoMayOpenThem() {
        String number = file("31", "博格达 Mills", Map.of("address", "友好路7号", "citizen", "110101198001010010"));
        String task = ListedPermits.task(engine, AMR_LI, number);
        assertThat(cases(AMR_LI, "友好路7号")).containsExactly(number);
        for (String typed : List.of(number, task, "友好路7号")) {
            assertThat(cases(TAX_ZHAO, typed)).as("before it has come to them").isEmpty();
        }

        engine.tasks().complete(AMR_LI, task, Map.of("licence", "91650100MA7WK3TX1R", "doubt", "forged lease"));
        assertThat(cases(AMR_LI, number)).containsExactly(number);
        engine.tasks().complete(TAX_ZHAO, ListedPermits.task(engine, TAX_ZHAO, number), Map.of());

        assertThat(engine.cases().view(AMR_LI, number).summary().ended()).isPresent();
        for (String typed : List.of(
                " " + number.toLowerCase(Locale.ROOT).replace("-", "") + "\u200b\n",
                " " + task + "\u00a0",
                "博格达mills",
                "友好路７号",
                "9165 0100 ma7w k3tx 1r")) {
            assertThat(cases(AMR_LI, typed)).as(typed).containsExactly(number);
            assertThat(cases(TAX_ZHAO, typed)).as(typed).containsExactly(number);
        }
        assertThat(cases(AMR_LI, "forged lease")).containsExactly(number);
        assertThat(cases(TAX_ZHAO, "forged lease")).as("another department's").isEmpty();
        assertThat(cases(AMR_LI, "110101198001010010")).as("personal").isEmpty();
        assertThat(cases(AMR_LI, " - ")).isEmpty();
    }

    @Test
    void aCaseIsFoundByWhatItSaysNow() {
        String number = file("32", "moved", Map.of("address", "旧街1号"));
        String root = operaton()
                .getRuntimeService()
                .createProcessInstanceQuery()
                .processInstanceBusinessKey(number)
                .singleResult()
                .getId();
        String far = "新街".repeat(400);

        operaton().getRuntimeService().setVariable(root, "address", far);
        assertThat(cases(AMR_LI, "旧街1号")).isEmpty();
        assertThat(cases(AMR_LI, far)).containsExactly(number);

        operaton().getRuntimeService().setVariable(root, "address", null);
        assertThat(cases(AMR_LI, far)).isEmpty();
        assertThat(cases(AMR_LI, root)).containsExactly(number);
    }

    @Test
    void theLeaderMakesTheCasesOfTheLastReleaseFindable() throws InterruptedException {
        String number = file("33", "from before", Map.of("address", "老巷3号"));
        engine.tasks().complete(AMR_LI, ListedPermits.task(engine, AMR_LI, number), Map.of("licence", "L-33"));
        engine.tasks().complete(TAX_ZHAO, ListedPermits.task(engine, TAX_ZHAO, number), Map.of());
        transactions().run(connection -> {
            String root =
                    new CaseTable(connection).byNumber(number).orElseThrow().rootId();
            assertThat(Sql.change(connection, "delete from CH_TERM where ROOT_ID_ = ?", root))
                    .isPositive();
            return Sql.change(connection, "update CH_CASE set INDEXED_ = null where NUMBER_ = ?", number);
        });

        LicenceNode.until("its texts are entered", () -> !cases(AMR_LI, "老巷3号").isEmpty());
        assertThat(cases(TAX_ZHAO, "l33")).containsExactly(number);
    }

    @Test
    void whoeverWasErasedIsFoundNoMore() {
        String erased = file("18", "erased", Map.of("citizen", CITIZEN));
        String keyless = file("18", "keyless", Map.of("citizen", CITIZEN));
        file("18", "kept", Map.of("citizen", CITIZEN));
        Filter search = ALL.searching(CITIZEN.toLowerCase(Locale.ROOT));
        assertThat(titles(AMR_LI, search)).containsExactly("erased", "keyless", "kept");

        Erasures erasures = engine.erasures();
        erasures.confirm(
                SECOND_OFFICER, erasures.request(OFFICER, erased, citizen(erased), Erasures.Ground.COURT_ORDER, true));
        assertThat(titles(AMR_LI, search)).containsExactly("keyless", "kept");

        // A key is destroyed before any record tells of it.
        erasures.request(OFFICER, keyless, citizen(keyless), Erasures.Ground.COURT_ORDER, true);
        assertThat(titles(AMR_LI, search)).containsExactly("keyless", "kept");
        node.keys.erase(citizen(keyless));
        assertThat(titles(AMR_LI, search)).containsExactly("kept");
        erasures.confirm(SECOND_OFFICER, erasures.list(OFFICER).getFirst().id());
    }

    private static String citizen(String number) {
        return engine.erasures().persons(OFFICER, number).stream()
                .filter(person -> !person.applicant())
                .findFirst()
                .orElseThrow()
                .id();
    }

    @Test
    void aFilterIsSavedSealedAndSharedWithOnesOwnGroupOnly() {
        Filter filter = ALL.listing(Whose.MINE, Optional.of(Urgency.OVERDUE))
                .about("permit", "check", List.of(new Condition("capital", Condition.Test.AT_LEAST, "5")));
        Sort sort = new Sort(Sort.By.COLUMN, "capital", true);
        inboxes().save(AMR_LI, "secret", "", ALL, Sort.URGENCY);
        inboxes().save(AMR_LI, "shared", "amr", ALL, Sort.URGENCY);
        inboxes().save(AMR_LI, " shared ", "amr", filter, sort);

        assertThat(inboxes().saved(AMR_LI)).map(Saved::name).containsExactly("secret", "shared");
        Saved shared = inboxes().saved(AMR_WANG).getFirst();
        assertThat(inboxes().saved(AMR_WANG))
                .containsExactly(new Saved(shared.id(), "shared", "amr", false, filter, sort));
        assertThat(inboxes().saved(TAX_ZHAO)).isEmpty();
        List<String> rows = new Transactions(
                        (ProcessEngineConfigurationImpl) operaton().getProcessEngineConfiguration())
                .run(connection -> Sql.ask(
                        connection,
                        "select SEALED_ from CH_FILTER",
                        row -> new String(row.getBytes(1), StandardCharsets.ISO_8859_1)));
        assertThat(rows).hasSize(2).noneMatch(row -> row.contains("secret") || row.contains("shared"));

        refused(() -> inboxes().save(AMR_LI, "x", "tax", ALL, sort), "task.filter-group");
        refused(() -> inboxes().save(AMR_LI, " ", "", ALL, sort), "task.filter-name");
        refused(() -> inboxes().save(AMR_LI, "x", "", ALL.searching(CITIZEN), sort), "task.filter-search");
        refused(() -> inboxes().save(FOUNDER, "x", "", ALL, sort), "task.inbox-staff");
        refused(() -> inboxes().discard(AMR_WANG, shared.id()), "task.filter-owner");
        refused(
                () -> inboxes()
                        .discard(CHIEF, inboxes().saved(AMR_LI).getFirst().id()),
                "not-found");
        inboxes().discard(CHIEF, shared.id());
        assertThat(inboxes().saved(AMR_LI)).map(Saved::name).containsExactly("secret");
    }

    @Test
    void tasksAndOptionsAreThereAfterARestart() {
        file("19", "before", Map.of("citizen", "110101199001010015"));
        inboxes().openNext(AMR_LI, true);
        inboxes().openNext(AMR_LI, true);
        inboxes().openNext(AMR_WANG, true);
        inboxes().openNext(AMR_WANG, false);
        engine.close();
        engine = node.start(node.keys, ListedPermits.bundle());

        assertThat(titles(AMR_LI, ALL.searching("110101199001010015"))).containsExactly("before");
        assertThat(inboxes().opensNext(AMR_LI)).isTrue();
        assertThat(inboxes().opensNext(AMR_WANG)).isFalse();
    }
}
