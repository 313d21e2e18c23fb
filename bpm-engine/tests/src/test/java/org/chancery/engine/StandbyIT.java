package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.chancery.engine.fixtures.TestActors.AMR_LI;
import static org.chancery.engine.fixtures.TestActors.AMR_WANG;
import static org.chancery.engine.fixtures.TestActors.ANALYST;
import static org.chancery.engine.fixtures.TestActors.AUDITOR;
import static org.chancery.engine.fixtures.TestActors.FOUNDER;
import static org.chancery.engine.fixtures.TestActors.TAX_ZHAO;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.chancery.audit.conformance.CertificationStatus;
import org.chancery.audit.conformance.ConformanceService;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.cases.CaseCertificationService;
import org.chancery.engine.api.integrity.IntegrityService;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.ModelRevisionRef;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineAvailability;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.task.InboxService;
import org.chancery.engine.api.workbench.DraftService;
import org.chancery.engine.api.workbench.ModelCheckService;
import org.chancery.engine.cases.LicenceBundles;
import org.chancery.engine.fixtures.DatabaseFixture;
import org.chancery.engine.fixtures.TestEngines;
import org.chancery.engine.fixtures.TestTimers;
import org.chancery.engine.node.EngineNode;
import org.chancery.ledger.ClusterMessaging;
import org.chancery.ledger.DiskSpace;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.testkit.KeepInFastTier;
import org.chancery.testkit.OneClusterAtATime;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests three nodes with separate engines and databases: all accept requests, the leader executes them. */
@Requires(Tool.POSTGRESQL)
@ExtendWith(OneClusterAtATime.class)
class StandbyIT extends ThreeNodeFixture {

    private static final long MIN_FREE_BYTES = 1_000;

    private final Map<Integer, AtomicLong> free = new ConcurrentHashMap<>();

    @Override
    protected void start(int node) {
        AtomicLong left = free.computeIfAbsent(node, number -> new AtomicLong(2 * MIN_FREE_BYTES));
        LedgerNode ledgerNode =
                LedgerNode.start(config(node).withDiskSpace(DiskSpace.measuredBy(left::get, MIN_FREE_BYTES)));
        Engine engine = EngineNode.start(
                TestEngines.licenceConfig("engine-" + node, database(node))
                        .withDataDirectory(directory(node).resolve("engine"))
                        .withSnapshotInterval(50)
                        .withTimers(TestTimers.FAST),
                ledgerNode.ledger(),
                ledgerNode.subjectKeys());
        ConformanceService.of(ledgerNode.ledger().witnesses()).startChecking(engine::newConformanceChecker);
        nodes.put(node, new Node(ledgerNode, engine));
    }

    /** One node uses PostgreSQL and the others use H2. Their state must be equal all the same. */
    private EngineConfig.Database database(int node) {
        return node == 3
                ? DatabaseFixture.onServer(directory(node))
                : new EngineConfig.Database.H2(directory(node).resolve("engine/h2"));
    }

    private static String task(Engine engine, Actor clerk, String number) {
        return engine.tasks().inbox(clerk).stream()
                .filter(task -> task.caseNumber().equals(number))
                .findFirst()
                .orElseThrow()
                .id();
    }

    @Test
    @Tag(Suite.CLUSTER)
    void peopleWorkAtStandbysAsAtTheLeader() throws Exception {
        List<Engine> standbys = standbys();
        Engine here = standbys.getFirst();
        Engine there = standbys.getLast();

        String number = here.cases().start(FOUNDER, "licence", LicenceBundles.application(), "a");
        ModelFiles licence =
                here.service(DraftService.class).files(ANALYST, new ModelRevisionRef.DeployedVersion("licence", 1));
        assertThat(here.service(ModelCheckService.class).check(ANALYST, licence))
                .isEqualTo(nodes.get(leader())
                        .engine()
                        .service(ModelCheckService.class)
                        .check(ANALYST, licence));
        assertThat(here.cases().view(FOUNDER, number).summary().number())
                .as("what was written through a standby is read there at once")
                .isEqualTo(number);
        assertThat(here.cases().start(FOUNDER, "licence", LicenceBundles.application(), "a"))
                .isEqualTo(number);

        await(
                "the other standby has it",
                () -> there.tasks().inbox(AMR_LI).stream()
                        .anyMatch(task -> task.caseNumber().equals(number)));
        String task = task(there, AMR_LI, number);
        InboxService inboxes = there.inboxes();
        InboxService.Filter mine = InboxService.Filter.of(InboxService.Scope.MINE);
        assertThat(inboxes.claimNext(AMR_LI, InboxService.Filter.of(InboxService.Scope.TO_DO), ""))
                .isPresent();
        assertThat(inboxes.ids(AMR_LI, mine)).containsExactly(task);
        inboxes.move(AMR_LI, new InboxService.Move(task, AMR_LI.personId(), ""));
        assertThat(inboxes.ids(AMR_LI, mine)).isEmpty();
        there.tasks().claim(AMR_LI, task);
        assertThat(there.tasks().open(AMR_LI, task).task().assignee()).contains(AMR_LI.personId());
        assertThatThrownBy(() -> here.tasks().complete(AMR_WANG, task, Map.of("verdict", "grant")))
                .isInstanceOfSatisfying(EngineException.AlreadyDone.class, rejection -> {
                    assertThat(rejection.code()).isEqualTo("task.already-assigned");
                    assertThat(rejection.details()).containsEntry("by", AMR_LI.personId());
                });
        there.tasks().complete(AMR_LI, task, Map.of("verdict", "grant"));
        assertThat(there.cases().view(FOUNDER, number).tokens()).containsExactly("tax");
        long started = System.nanoTime();
        for (int i = 0; i < 20; i++) {
            there.models().services();
        }
        assertThat(Duration.ofNanos(System.nanoTime() - started))
                .as("what is read at a standby waits for no gate to open")
                .isLessThan(Duration.ofSeconds(20));
        assertThat(there.cases().auditTrail(FOUNDER, number))
                .filteredOn(step ->
                        step.transition().equals("completed") && step.element().equals("register"))
                .singleElement()
                .satisfies(step -> assertThat(step.actor()).isEqualTo(AMR_LI.personId()));
        assertNodesConsistent();
    }

    /** The next leader serves all nodes, including the full one. Requests fail only if all disks are full. */
    @Test
    @Tag(Suite.CLUSTER)
    void leaderWithAFullDiskHandsOverToANodeWithSpace() throws Exception {
        int full = leader();
        Engine engine = nodes.get(full).engine();
        free.get(full).set(MIN_FREE_BYTES - 1);
        String number = engine.cases().start(FOUNDER, "licence", LicenceBundles.application(), "a");
        await("it stands by", () -> engine.availability() == EngineAvailability.STANDBY);
        assertThat(leader()).isNotEqualTo(full);
        engine.tasks().complete(AMR_LI, task(engine, AMR_LI, number), Map.of("verdict", "grant"));

        free.values().forEach(left -> left.set(MIN_FREE_BYTES - 1));
        await(
                "nobody records",
                () -> nodes.values().stream()
                        .noneMatch(node -> node.engine().availability() == EngineAvailability.OPEN));
        await("a refusal that no late answer has put in doubt", () -> {
            Throwable rejection =
                    catchThrowable(() -> engine.cases().start(FOUNDER, "licence", LicenceBundles.application(), "b"));
            assertThat(rejection).isInstanceOfAny(EngineException.DiskFull.class, EngineException.UnknownOutcome.class);
            return rejection instanceof EngineException.DiskFull;
        });
        assertThat(engine.cases().view(FOUNDER, number).summary().number()).isEqualTo(number);

        free.values().forEach(left -> left.set(2 * MIN_FREE_BYTES));
        engine.cases().start(FOUNDER, "licence", LicenceBundles.application(), "b");
        assertNodesConsistent();
    }

    /** The voter is stopped before a write can fail; the engine keeps running and catches up automatically. */
    @Test
    @Tag(Suite.CLUSTER)
    void nodeWithAnExhaustedDiskLeavesAndRejoins() throws Exception {
        int leading = leader();
        int spent = leading % 3 + 1;
        Engine aside = nodes.get(spent).engine();
        Engine leader = nodes.get(leading).engine();
        free.get(spent).set(0);
        await("it says why it does nothing", () -> aside.availability() == EngineAvailability.DISK_FULL);
        leader.cases().start(FOUNDER, "licence", LicenceBundles.application(), "a");
        assertThat(aside.workload().openCases()).as("its own database answers").isZero();

        free.get(spent).set(2 * MIN_FREE_BYTES);
        await("it follows again", () -> aside.availability() == EngineAvailability.STANDBY);
        assertNodesConsistent();
        assertThat(aside.workload().openCases()).isEqualTo(1);
    }

    /** No node can certify a case alone: each shows the certificates from the other nodes' witnesses. */
    @Test
    @Tag(Suite.CLUSTER)
    void caseIsCertifiedByAMajorityOfWitnesses() throws Exception {
        Engine here = standbys().getFirst();
        String number = here.cases().start(FOUNDER, "licence", LicenceBundles.application(), "sealed");
        here.tasks().complete(AMR_LI, task(here, AMR_LI, number), Map.of("verdict", "grant"));
        here.tasks().complete(TAX_ZHAO, task(here, TAX_ZHAO, number), Map.of("quota", 5));
        catchUp();
        for (Node node : nodes.values()) {
            await(
                    "a sealed case at each node",
                    () -> node.engine().certifications().get(AUDITOR, number).state()
                            == CaseCertificationService.State.CERTIFIED);
            assertThat(node.engine()
                            .certifications()
                            .get(AUDITOR, number)
                            .status()
                            .signatures())
                    .extracting(CertificationStatus.Signature::witness)
                    .doesNotHaveDuplicates()
                    .hasSizeGreaterThanOrEqualTo(2);
            await(
                    "statements shown here",
                    () -> ConformanceService.of(node.engine().ledger().witnesses())
                                    .conformanceStatements()
                                    .size()
                            >= 2);
        }
    }

    /** Users of other nodes see only a delay: each application succeeds and creates exactly one case. */
    @Test
    @KeepInFastTier("I2: work survives the death of the leading node, and takes effect once")
    void leaderThatDiesLosesNothingAndNothingHappensTwice() throws Exception {
        int leader = leader();
        ConcurrentLinkedQueue<String> submitted = new ConcurrentLinkedQueue<>();
        ConcurrentLinkedQueue<RuntimeException> failed = new ConcurrentLinkedQueue<>();
        List<Thread> clients = new ArrayList<>();
        for (Engine engine : standbys()) {
            String client = "client-" + clients.size();
            clients.add(Thread.ofPlatform().start(() -> {
                for (int i = 0; i < 12; i++) {
                    try {
                        String number = engine.cases()
                                .start(FOUNDER, "licence", LicenceBundles.application(), client + "-" + i);
                        engine.tasks().complete(AMR_LI, task(engine, AMR_LI, number), Map.of("verdict", "grant"));
                        submitted.add(number);
                    } catch (RuntimeException e) {
                        failed.add(e);
                    }
                }
            }));
        }
        await("some filings", () -> submitted.size() >= 4);
        nodes.remove(leader).crash();
        for (Thread client : clients) {
            client.join();
        }
        assertThat(failed).isEmpty();
        assertThat(submitted).hasSize(24).doesNotHaveDuplicates();
        Engine next = nodes.get(leader()).engine();
        assertThat(next.cases().list(AUDITOR, "", 0, 100)).hasSize(24);
        for (String number : submitted) {
            assertThat(next.cases().auditTrail(AUDITOR, number))
                    .as(number)
                    .filteredOn(step -> step.transition().equals("completed")
                            && step.element().equals("register"))
                    .hasSize(1);
        }
        assertNodesConsistent();

        start(leader);
        assertNodesConsistent();
    }

    /** The leader's database crashes; users of other nodes see only a delay. */
    @Test
    @Tag(Suite.CLUSTER)
    void leaderWithoutItsDatabaseStepsDown() throws Exception {
        for (int node = 1; node <= 2; node++) {
            members(node).setLeaderEligible(false);
            members(node).transferLeadership();
        }
        await("node 3 leads", () -> nodes.get(3).engine().availability() == EngineAvailability.OPEN);
        for (int node = 1; node <= 2; node++) {
            members(node).setLeaderEligible(true);
        }
        Engine here = nodes.get(1).engine();
        String before = here.cases().start(FOUNDER, "licence", LicenceBundles.application(), "before");
        DatabaseFixture.server().kill();
        try {
            String meanwhile = here.cases().start(FOUNDER, "licence", LicenceBundles.application(), "meanwhile");
            assertThat(meanwhile).isNotEqualTo(before);
            assertThat(leader()).isNotEqualTo(3);
            assertThat(nodes.get(3).engine().availability()).isEqualTo(EngineAvailability.NO_DATABASE);
        } finally {
            DatabaseFixture.server().restart();
        }
        await("node 3 follows", () -> nodes.get(3).engine().availability() == EngineAvailability.STANDBY);
        assertNodesConsistent();
    }

    /** Requests on other nodes wait until a node that can write becomes leader. */
    @Test
    @Tag(Suite.CLUSTER)
    void nodeThatCannotWriteIsNeitherLeaderNorStandby() throws Exception {
        members(3).setLeaderEligible(false);
        members(3).transferLeadership();
        await("a node on H2 leads", () -> nodes.get(3).engine().availability() == EngineAvailability.STANDBY);
        int failing = leader();
        Engine engine = nodes.get(failing).engine();
        Engine here = nodes.get(failing % 3 + 1).engine();
        members(3).setLeaderEligible(true);
        executeBypassingGate(failing, "alter table CH_LEAF rename to GONE");
        try {
            here.cases().start(FOUNDER, "licence", LicenceBundles.application(), "meanwhile");
            assertThat(leader()).isNotEqualTo(failing);
            await("it hears the next leader", () -> {
                EngineAvailability availability = engine.availability();
                assertThat(availability).isIn(EngineAvailability.NO_QUORUM, EngineAvailability.CATCHING_UP);
                return availability == EngineAvailability.CATCHING_UP;
            });
        } finally {
            executeBypassingGate(failing, "alter table GONE rename to CH_LEAF");
        }
        await("it follows", () -> engine.availability() == EngineAvailability.STANDBY);
        assertThat(engine.integrity().check(TIMEOUT).isConsistent()).isTrue();
        assertNodesConsistent();
    }

    private ClusterMessaging members(int node) {
        return nodes.get(node).ledgerNode().ledger().messaging().orElseThrow();
    }

    /** Starts a thread that continuously compares a node's rows with the ledger until stopped. */
    private Thread startIntegrityScans(Engine engine, BooleanSupplier on, Queue<Object> alarms, AtomicInteger scans) {
        return Thread.ofPlatform().start(() -> {
            while (on.getAsBoolean()) {
                IntegrityService.Status status = engine.integrity().check(TIMEOUT);
                if (status.isConsistent()) {
                    scans.incrementAndGet();
                } else {
                    alarms.add(List.of(engine.integrity().differences(AUDITOR), status));
                }
            }
        });
    }

    /** In-flight commits, standby replay, promotion and restart must not be reported as tampering. */
    @Test
    @Tag(Suite.CLUSTER)
    void noNodeIsAlarmedWhileNodesComeAndGoUnderLoad() throws Exception {
        AtomicBoolean busy = new AtomicBoolean(true);
        AtomicInteger submitted = new AtomicInteger();
        Queue<Object> alarms = new ConcurrentLinkedQueue<>();
        Map<Integer, AtomicInteger> scans = new LinkedHashMap<>();
        List<Thread> threads = new ArrayList<>();
        int first = leader();
        for (int node : List.copyOf(nodes.keySet())) {
            Engine engine = nodes.get(node).engine();
            scans.put(node, new AtomicInteger());
            threads.add(
                    startIntegrityScans(engine, () -> busy.get() && nodes.containsKey(node), alarms, scans.get(node)));
            if (node != first) {
                threads.add(Thread.ofPlatform().start(() -> {
                    for (int i = 0; busy.get(); i++) {
                        engine.cases().start(FOUNDER, "licence", LicenceBundles.application(), node + "-" + i);
                        submitted.incrementAndGet();
                    }
                }));
            }
        }
        try {
            await("filings", () -> submitted.get() >= 10);
            nodes.remove(first).stop();
            leader();
            int before = submitted.get();
            await("filings with the next leader", () -> submitted.get() >= before + 10);
            start(first);
            AtomicInteger again = new AtomicInteger();
            threads.add(startIntegrityScans(nodes.get(first).engine(), busy::get, alarms, again));
            int then = submitted.get();
            await("filings beside the one that came back", () -> submitted.get() >= then + 10 && again.get() >= 3);
        } finally {
            busy.set(false);
            for (Thread thread : threads) {
                thread.join();
            }
        }
        assertThat(alarms).isEmpty();
        assertThat(scans.values()).allSatisfy(count -> assertThat(count.get()).isPositive());
        assertNodesConsistent();
    }
}
