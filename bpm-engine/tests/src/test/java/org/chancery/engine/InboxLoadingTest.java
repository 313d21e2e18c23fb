package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.fixtures.TestActors.AMR_LI;
import static org.chancery.engine.fixtures.TestActors.ANALYST;
import static org.chancery.engine.fixtures.TestActors.FOUNDER;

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
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.task.InboxService.Filter;
import org.chancery.engine.api.task.InboxService.Row;
import org.chancery.engine.api.task.InboxService.Scope;
import org.chancery.engine.api.task.InboxService.Sort;
import org.chancery.engine.deployment.DeploymentResourceCache;
import org.chancery.engine.inbox.DefaultInboxService;
import org.chancery.engine.node.EngineNode;
import org.chancery.engine.operaton.CommandTransactionRunner;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.SubjectKeyStore;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;

/** Tests how a node loads the open tasks that it caches in memory. */
class InboxLoadingTest {

    private static final Filter ALL = Filter.of(Scope.GROUPS);

    private static LicenceNodeFixture node;
    private static Engine engine;

    @BeforeAll
    static void start(@TempDir Path directory) {
        node = new LicenceNodeFixture(directory).withFastTimers();
        engine = node.start(node.keys, InboxPermitFixture.bundle());
    }

    @AfterAll
    static void stop() {
        engine.close();
    }

    private static void restart(SubjectKeyStore keys) {
        engine.close();
        engine = node.start(keys, InboxPermitFixture.bundle());
    }

    private static ProcessEngine operaton() {
        return ((EngineNode) engine).processEngine();
    }

    private static TransactionRunner transactions() {
        return new CommandTransactionRunner(
                (ProcessEngineConfigurationImpl) operaton().getProcessEngineConfiguration());
    }

    private static <T> T spy(Class<T> type, T real, String call, Consumer<Object> listener) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, args) -> {
            if (method.getName().equals(call)) {
                listener.accept(args[0]);
            }
            return method.invoke(real, args);
        }));
    }

    private static String newTask(String district) {
        return InboxPermitFixture.task(engine, AMR_LI, InboxPermitFixture.submit(engine, district, "new", Map.of()));
    }

    @Test
    void tasksAndTheirPersonsArePreloadedAtStartup() throws InterruptedException {
        String number = InboxPermitFixture.submit(engine, "30", "early", Map.of("citizen", "650102199001010011"));
        List<String> persons = transactions()
                .run(connection -> Jdbc.query(
                        connection,
                        "select PERSON_ID_ from CH_FIELD where CASE_NUMBER_ = ? and FIELD_ = 'citizen'",
                        row -> row.getString(1),
                        number));
        Set<Object> opened = ConcurrentHashMap.newKeySet();

        restart(spy(SubjectKeyStore.class, node.keys, "find", opened::add));

        LicenceNodeFixture.awaitCondition("the person's field to be read", () -> opened.contains(persons.getFirst()));
        assertThat(InboxPermitFixture.titles(engine, AMR_LI, ALL.withSearch("650102199001010011")))
                .containsExactly("early");
    }

    /** Cancels prefetching, as a node does when it stops. */
    @Test
    void cancelledPreloadLeavesRecordsToTheNextQuery() {
        AtomicInteger opened = new AtomicInteger();
        Ledger ledger = spy(Ledger.class, node.ledger, "leaf", index -> opened.incrementAndGet());
        DeploymentResourceCache files = new DeploymentResourceCache(operaton().getRepositoryService());
        DefaultInboxService service = new DefaultInboxService(
                operaton(), transactions(), ledger, node.keys, files, null, null, null, Clock.systemUTC());
        service.ids(AMR_LI, ALL);
        String first = newTask("32");
        int records = 520;
        for (int at = 0; at < records; at++) {
            engine.inboxes().setAutoAdvance(AMR_LI, at % 2 == 0);
        }
        String last = newTask("32");

        service.warmUp(() -> opened.get() == 0);

        assertThat(opened).hasValueBetween(1, records - 1);
        assertThat(service.ids(AMR_LI, ALL.withJurisdiction("32"))).containsExactlyInAnyOrder(first, last);
    }

    @ParameterizedTest
    @ValueSource(strings = {"check.form", "permit.bpmn"})
    void taskWhoseModelOrFormCannotBeReadIsListedPlainlyBesideTheOthers(String file) throws InterruptedException {
        Filter here = ALL.withJurisdiction(file);
        engine.models().deploy(ANALYST, "permit", InboxPermitFixture.files("capital"));
        Map<String, Object> data = Map.of("capital", 5, "address", "Elm Street");
        String number = InboxPermitFixture.submit(engine, file, "broken", data);
        String definition = InboxPermitFixture.rows(engine, AMR_LI, here, Sort.URGENCY)
                .getFirst()
                .task()
                .definitionId();
        transactions()
                .run(connection -> Jdbc.update(
                        connection,
                        "update ACT_GE_BYTEARRAY set BYTES_ = ? where NAME_ = ? and DEPLOYMENT_ID_ ="
                                + " (select DEPLOYMENT_ID_ from ACT_RE_PROCDEF where ID_ = ?)",
                        "<".getBytes(StandardCharsets.UTF_8),
                        file,
                        definition));
        restart(node.keys);
        engine.models().deploy(ANALYST, "permit", InboxPermitFixture.files("licence, capital"));
        InboxPermitFixture.submit(engine, file, "sound", data);

        List<Row> rows = InboxPermitFixture.rows(engine, AMR_LI, here, Sort.URGENCY);
        assertThat(rows).extracting(row -> row.task().title()).containsExactly("broken", "sound");
        assertThat(rows.getLast().values()).containsKey("capital");
        assertThat(engine.inboxes().filterOptions(AMR_LI).steps()).isNotEmpty();
        assertThat(engine.models().texts(definition, "en")).isEmpty();
        assertThat(InboxPermitFixture.titles(engine, AMR_LI, here.withSearch(number)))
                .containsExactly("broken");
        assertThat(InboxPermitFixture.titles(engine, AMR_LI, here.withSearch("Elm")))
                .containsExactly("sound");
    }

    @Test
    void queuePositionCountsUnassignedTasksInThePublishedOrder() {
        String last = InboxPermitFixture.submit(engine, "33", "last", Map.of("due", "2001-01-03T00:00:00"));
        String first = InboxPermitFixture.submit(engine, "34", "first", Map.of("due", "2001-01-01T00:00:00"));
        InboxPermitFixture.submit(engine, "35", "second", Map.of("due", "2001-01-02T00:00:00"));
        assertThat(List.of(tasksAhead(first), tasksAhead(last))).containsExactly(0, 2);

        engine.tasks().claim(AMR_LI, InboxPermitFixture.task(engine, AMR_LI, first));
        assertThat(tasksAhead(last)).isEqualTo(1);
    }

    private static int tasksAhead(String number) {
        return engine.sla().waitState(FOUNDER, number).orElseThrow().ahead();
    }
}
