package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.casework.BareEngine.AMR_LI;
import static org.chancery.engine.casework.BareEngine.ANALYST;
import static org.chancery.engine.casework.BareEngine.FOUNDER;

import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.chancery.engine.Inboxes.Filter;
import org.chancery.engine.Inboxes.Row;
import org.chancery.engine.Inboxes.Sort;
import org.chancery.engine.Inboxes.Whose;
import org.chancery.engine.casefile.Sql;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.inbox.InboxDesk;
import org.chancery.engine.model.DeployedFiles;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.PersonKeys;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;

/** Tests how a node loads the open tasks that it caches in memory. */
class InboxReadingTest {

    private static final Filter ALL = Filter.of(Whose.GROUPS);

    private static LicenceNode node;
    private static Engine engine;

    @BeforeAll
    static void start(@TempDir Path folder) {
        node = new LicenceNode(folder).withFastTimers();
        engine = node.start(node.keys, ListedPermits.bundle());
    }

    @AfterAll
    static void stop() {
        engine.close();
    }

    private static void restart(PersonKeys keys) {
        engine.close();
        engine = node.start(keys, ListedPermits.bundle());
    }

    private static ProcessEngine operaton() {
        return ((EngineNode) engine).processEngine();
    }

    private static Transactions transactions() {
        return new Transactions((ProcessEngineConfigurationImpl) operaton().getProcessEngineConfiguration());
    }

    private static <T> T watched(Class<T> face, T real, String call, Consumer<Object> told) {
        return face.cast(Proxy.newProxyInstance(face.getClassLoader(), new Class<?>[] {face}, (proxy, method, args) -> {
            if (method.getName().equals(call)) {
                told.accept(args[0]);
            }
            return method.invoke(real, args);
        }));
    }

    private static String newTask(String district) {
        return ListedPermits.task(engine, AMR_LI, ListedPermits.file(engine, district, "new", Map.of()));
    }

    @Test
    void afterAStartTasksAndTheirPersonsAreReadBeforeAnybodyAsks() throws InterruptedException {
        String number = ListedPermits.file(engine, "30", "early", Map.of("citizen", "650102199001010011"));
        List<String> persons = transactions()
                .run(connection -> Sql.ask(
                        connection,
                        "select PERSON_ID_ from CH_FIELD where CASE_NUMBER_ = ? and FIELD_ = 'citizen'",
                        row -> row.getString(1),
                        number));
        Set<Object> opened = ConcurrentHashMap.newKeySet();

        restart(watched(PersonKeys.class, node.keys, "find", opened::add));

        LicenceNode.until("the person's field to be read", () -> opened.contains(persons.getFirst()));
        assertThat(ListedPermits.titles(engine, AMR_LI, ALL.searching("650102199001010011")))
                .containsExactly("early");
    }

    /** Cancels prefetching, as a node does when it stops. */
    @Test
    void readingAheadThatIsNoLongerWantedLeavesRecordsToWhoeverAsksNext() {
        AtomicInteger opened = new AtomicInteger();
        Ledger ledger = watched(Ledger.class, node.ledger, "leaf", index -> opened.incrementAndGet());
        DeployedFiles files = new DeployedFiles(operaton().getRepositoryService());
        InboxDesk desk = new InboxDesk(
                operaton(), transactions(), ledger, node.keys, files, null, null, null, Clock.systemUTC());
        desk.ids(AMR_LI, ALL);
        String first = newTask("32");
        int records = 520;
        for (int at = 0; at < records; at++) {
            engine.workplace().inboxes().openNext(AMR_LI, at % 2 == 0);
        }
        String last = newTask("32");

        desk.prepare(() -> opened.get() == 0);

        assertThat(opened).hasValueBetween(1, records - 1);
        assertThat(desk.ids(AMR_LI, ALL.in("32"))).containsExactlyInAnyOrder(first, last);
    }

    @ParameterizedTest
    @ValueSource(strings = {"check.form", "permit.bpmn"})
    void aTaskWhoseModelOrFormCannotBeReadIsListedPlainlyBesideTheOthers(String file) throws InterruptedException {
        Filter here = ALL.in(file);
        engine.models().deploy(ANALYST, "permit", ListedPermits.files("capital"));
        Map<String, Object> data = Map.of("capital", 5, "address", "Elm Street");
        String number = ListedPermits.file(engine, file, "broken", data);
        String definition = ListedPermits.rows(engine, AMR_LI, here, Sort.URGENCY)
                .getFirst()
                .task()
                .definitionId();
        transactions()
                .run(connection -> Sql.change(
                        connection,
                        "update ACT_GE_BYTEARRAY set BYTES_ = ? where NAME_ = ? and DEPLOYMENT_ID_ ="
                                + " (select DEPLOYMENT_ID_ from ACT_RE_PROCDEF where ID_ = ?)",
                        "<".getBytes(StandardCharsets.UTF_8),
                        file,
                        definition));
        restart(node.keys);
        engine.models().deploy(ANALYST, "permit", ListedPermits.files("licence, capital"));
        ListedPermits.file(engine, file, "sound", data);

        List<Row> rows = ListedPermits.rows(engine, AMR_LI, here, Sort.URGENCY);
        assertThat(rows).extracting(row -> row.task().title()).containsExactly("broken", "sound");
        assertThat(rows.getLast().values()).containsKey("capital");
        assertThat(engine.workplace().inboxes().choices(AMR_LI).steps()).isNotEmpty();
        assertThat(engine.models().texts(definition, "en")).isEmpty();
        assertThat(ListedPermits.titles(engine, AMR_LI, here.searching(number))).containsExactly("broken");
        assertThat(ListedPermits.titles(engine, AMR_LI, here.searching("Elm"))).containsExactly("sound");

    }

    @Test
    void aCaseIsToldItsPlaceInThePublishedOrderAmongTasksThatNobodyHolds() {
        String last = ListedPermits.file(engine, "33", "last", Map.of("due", "2001-01-03T00:00:00"));
        String first = ListedPermits.file(engine, "34", "first", Map.of("due", "2001-01-01T00:00:00"));
        ListedPermits.file(engine, "35", "second", Map.of("due", "2001-01-02T00:00:00"));
        assertThat(List.of(ahead(first), ahead(last))).containsExactly(0, 2);

        engine.tasks().claim(AMR_LI, ListedPermits.task(engine, AMR_LI, first));
        assertThat(ahead(last)).isEqualTo(1);
    }

    private static int ahead(String number) {
        return engine.workplace()
                .deadlines()
                .waiting(FOUNDER, number)
                .orElseThrow()
                .ahead();
    }
}
