package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.LicenceNodeFixture.assertMatchesLedger;
import static org.chancery.engine.LicenceNodeFixture.await;
import static org.chancery.engine.LicenceNodeFixture.submit;
import static org.chancery.engine.LicenceNodeFixture.task;
import static org.chancery.engine.fixtures.TestActors.AMR_LI;
import static org.chancery.engine.fixtures.TestActors.AMR_WANG;
import static org.chancery.engine.fixtures.TestActors.FOUNDER;

import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineAvailability;
import org.chancery.engine.cases.LicenceBundles;
import org.chancery.engine.fixtures.DatabaseFixture;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.SubjectKeyStore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.operaton.bpm.engine.ProcessEngines;

/** Tests a complete node on an in-memory ledger: restart, concurrent clerks and loss of quorum. */
@EachDatabase
class EngineNodeTest {

    @TempDir
    private Path directory;

    private LicenceNodeFixture node;
    private boolean noKeys;

    @BeforeEach
    void setUp() {
        node = new LicenceNodeFixture(directory, DatabaseFixture.emptyIn(directory));
    }

    @Test
    void stateSurvivesARestart() {
        String number;
        try (Engine engine = node.start()) {
            number = submit(engine, "a");
            assertThat(engine.availability()).isEqualTo(EngineAvailability.OPEN);
            assertMatchesLedger(engine);
        }
        try (Engine engine = node.start()) {
            engine.tasks().complete(AMR_LI, task(engine, number), Map.of("verdict", "grant"));
            assertThat(engine.cases().auditTrail(FOUNDER, number))
                    .extracting(CaseService.Step::transition)
                    .contains("started", "completed", "passed", "variable", "entered", "deadlines", "status");
            assertThat(engine.cases().auditTrail(FOUNDER, number))
                    .filteredOn(step -> step.transition().equals("entered"))
                    .singleElement()
                    .satisfies(step -> assertThat(step.details()).containsEntry("set", List.of("citizen", "holders")));
            assertThat(engine.cases().auditTrail(FOUNDER, number))
                    .extracting(CaseService.Step::actor)
                    .contains(FOUNDER.personId(), AMR_LI.personId());
            assertMatchesLedger(engine);
        }
    }

    @Test
    void withoutAQuorumReadsWorkAndWritesFailSayingSoThenWorkAgain() throws Exception {
        try (Engine engine = node.start()) {
            String number = submit(engine, "a");
            String task = task(engine, number);
            long head = node.ledger.head().size();
            node.ledger.quorum(false);
            assertThatThrownBy(() -> engine.tasks().complete(AMR_LI, task, Map.of("verdict", "grant")))
                    .isInstanceOf(EngineException.NoQuorum.class);
            assertThat(engine.availability()).isEqualTo(EngineAvailability.NO_QUORUM);
            assertThat(engine.tasks().open(AMR_LI, task).task().caseNumber()).isEqualTo(number);
            assertThat(node.ledger.head().size()).isEqualTo(head);
            node.ledger.quorum(true);
            await(engine, EngineAvailability.OPEN);
            engine.tasks().complete(AMR_LI, task, Map.of("verdict", "grant"));
            assertMatchesLedger(engine);
        }
    }

    /** Nodes that start together are under load and may hold a second election. */
    @ParameterizedTest
    @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void firstRecordIsWrittenOnceWhateverBecomesOfTheFirstAttempt(InMemoryLedger.Fault fault) {
        node.ledger.fail(fault, 1);

        try (Engine engine = node.start()) {
            submit(engine, "a");
            assertMatchesLedger(engine);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"createAll", "isErased"})
    void applicationWithoutAQuorumIsRejectedAsSuchWhicheverStoreNoticesFirst(String failingMethod) throws Exception {
        SubjectKeyStore failingKeys = (SubjectKeyStore) Proxy.newProxyInstance(
                SubjectKeyStore.class.getClassLoader(),
                new Class<?>[] {SubjectKeyStore.class},
                (proxy, method, args) -> {
                    if (method.getName().equals(failingMethod) && noKeys) {
                        throw new LedgerException.NoQuorum("switched off");
                    }
                    return method.invoke(node.keys, args);
                });
        try (Engine engine = node.start(failingKeys, LicenceBundles.bundle())) {
            submit(engine, "a");
            noKeys = true;
            assertThatThrownBy(() -> submit(engine, "b")).isInstanceOf(EngineException.NoQuorum.class);
            noKeys = false;
            node.ledger.quorum(false);
            for (int i = 0; i < 3; i++) {
                assertThatThrownBy(() -> submit(engine, "b")).isInstanceOf(EngineException.NoQuorum.class);
            }
            node.ledger.quorum(true);
            await(engine, EngineAvailability.OPEN);
            submit(engine, "b");
            assertMatchesLedger(engine);
        }
    }

    @Test
    void missingSubjectKeyQuorumIsNotShownAsAvailable() throws Exception {
        try (Engine engine = node.start()) {
            assertThat(engine.availability()).isEqualTo(EngineAvailability.OPEN);
            node.ledger.subjectKeys(false);
            await(engine, EngineAvailability.NO_SUBJECT_KEYS);
            submit(engine, "a"); // the commit gate itself stays open
            node.ledger.quorum(false);
            await(engine, EngineAvailability.NO_QUORUM);
            node.ledger.quorum(true);
            node.ledger.subjectKeys(true);
            await(engine, EngineAvailability.OPEN);
        }
    }

    @Test
    void oneConcurrentCompletionWinsAndTheOtherLearnsWho() throws Exception {
        try (Engine engine = node.start()) {
            for (int round = 0; round < 5; round++) {
                String task = task(engine, submit(engine, "race " + round));
                CyclicBarrier both = new CyclicBarrier(2);
                List<String> outcomes = new ArrayList<>();
                try (var threads = Executors.newFixedThreadPool(2)) {
                    for (var outcome : threads.invokeAll(List.<Callable<String>>of(
                            () -> complete(engine, AMR_LI, task, both),
                            () -> complete(engine, AMR_WANG, task, both)))) {
                        outcomes.add(outcome.get());
                    }
                }
                assertThat(outcomes)
                        .containsAnyOf("p-li won", "p-wang won")
                        .containsAnyOf("p-li lost to p-wang", "p-wang lost to p-li")
                        .hasSize(2);
            }
            assertMatchesLedger(engine);
        }
    }

    @Test
    void readDuringCompletionReturnsTheTaskOrWhoCompletedIt() throws Exception {
        try (Engine engine = node.start();
                var threads = Executors.newCachedThreadPool()) {
            for (int round = 0; round < 20; round++) {
                String task = task(engine, submit(engine, "look " + round));
                var done = threads.submit(() -> engine.tasks().complete(AMR_LI, task, Map.of("verdict", "grant")));
                Callable<Object> polling = () -> pollTaskUntil(done, engine, task);
                for (var result : threads.invokeAll(Collections.nCopies(4, polling))) {
                    assertThat(result.get()).isEqualTo(AMR_LI.personId());
                }
                done.get();
            }
        }
    }

    /** @return the user reported to have completed the task, or the task if it is still open */
    private static Object pollTaskUntil(Future<?> done, Engine engine, String task) {
        try {
            while (!done.isDone()) {
                engine.tasks().open(AMR_WANG, task);
            }
            return engine.tasks().open(AMR_WANG, task);
        } catch (EngineException.AlreadyDone e) {
            return e.details().get("by");
        }
    }

    private static String complete(Engine engine, Actor clerk, String task, CyclicBarrier both) throws Exception {
        both.await();
        try {
            engine.tasks().complete(clerk, task, Map.of("verdict", "grant"));
            return clerk.personId() + " won";
        } catch (EngineException.AlreadyDone e) {
            return clerk.personId() + " lost to " + e.details().get("by");
        }
    }

    /** An engine that was built but cannot be used would otherwise leak its threads. */
    @Test
    void startThatIsRejectedLeavesNoEngineBehind() {
        Set<String> before = Set.copyOf(ProcessEngines.getProcessEngines().keySet());
        ServiceBundle hostile =
                new ServiceBundle("hostile", Map.of("evil.groovy", "1".getBytes(StandardCharsets.UTF_8)), Map.of());
        assertThatThrownBy(() -> node.start(node.keys, hostile)).isInstanceOf(EngineException.ModelRefused.class);
        assertThat(ProcessEngines.getProcessEngines().keySet()).isEqualTo(before);
    }
}
