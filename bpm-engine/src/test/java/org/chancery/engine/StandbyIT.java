package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.chancery.engine.casework.BareEngine.ADMIN;
import static org.chancery.engine.casework.BareEngine.AMR_LI;
import static org.chancery.engine.casework.BareEngine.AMR_WANG;
import static org.chancery.engine.casework.BareEngine.ANALYST;
import static org.chancery.engine.casework.BareEngine.AUDITOR;
import static org.chancery.engine.casework.BareEngine.FOUNDER;
import static org.chancery.engine.casework.BareEngine.OFFICER;
import static org.chancery.engine.casework.BareEngine.SECOND_OFFICER;
import static org.chancery.engine.casework.BareEngine.TAX_ZHAO;

import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.chancery.engine.casework.LicenceParts;
import org.chancery.engine.trial.TestTimers;
import org.chancery.engine.trial.TrialDatabase;
import org.chancery.ledger.DiskSpace;
import org.chancery.ledger.Members;
import org.chancery.ledger.Quorum;
import org.chancery.ledger.Sealing;
import org.chancery.testkit.KeepInFastTier;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests three nodes with separate engines and databases: all accept requests, the leader executes them. */
@Requires(Tool.POSTGRESQL)
class StandbyIT extends OnThreeNodes {

    private static final long FLOOR = 1_000;

    private final Map<Integer, AtomicLong> free = new ConcurrentHashMap<>();

    @Override
    void start(int node) {
        AtomicLong left = free.computeIfAbsent(node, number -> new AtomicLong(2 * FLOOR));
        Quorum quorum = Quorum.start(config(node).watching(DiskSpace.measured(left::get, FLOOR)));
        Engine engine = EngineNode.start(
                new EngineConfig(
                                "engine-" + node,
                                database(node),
                                Clock.systemUTC(),
                                List.of(LicenceParts.bundle()),
                                LicenceParts.checks(),
                                true)
                        .keepingIn(folder(node).resolve("engine"))
                        .snapshottingEach(50)
                        .withTimers(TestTimers.FAST),
                quorum.ledger(),
                quorum.personKeys());
        quorum.ledger().witnesses().judge(engine::judge);
        nodes.put(node, new Node(quorum, engine));
    }

    /** One node uses PostgreSQL and the others use H2. Their state must be equal all the same. */
    private EngineConfig.Database database(int node) {
        return node == 3
                ? TrialDatabase.onServer(folder(node))
                : new EngineConfig.Database.H2(folder(node).resolve("engine/h2"));
    }

    private static String task(Engine engine, Actor clerk, String number) {
        return engine.tasks().inbox(clerk).stream()
                .filter(task -> task.caseNumber().equals(number))
                .findFirst()
                .orElseThrow()
                .id();
    }

    private void aHouseholdIsErasedThroughStandbys(Engine here, Engine there, String device) throws Exception {
        Households leading = nodes.get(leader()).engine().controlRoom().households();
        Households first = here.controlRoom().households();
        Households second = there.controlRoom().households();
        assertThat(first.key(ControlRoom.TWIN, device, 1)).isEmpty();
        byte[] key =
                leading.present(ControlRoom.TWIN, Set.of(device)).get(device).secret();
        assertThat(second.key(ControlRoom.TWIN, device, 1))
                .as("a standby has a key that was made just now")
                .hasValue(key);
        await(
                "also one that missed it before",
                () -> first.key(ControlRoom.TWIN, device, 1).isPresent());

        first.moveIn(ADMIN, device, 1);
        String id = first.request(OFFICER, device, 1, Erasures.Ground.PERSON_REQUEST);
        second.confirm(SECOND_OFFICER, id);

        await(
                "it is carried out on every voter",
                () -> second.erasure(OFFICER, id)
                        .filter(erasure -> erasure.purged().size() == nodes.size())
                        .isPresent());
        assertThat(List.of(leading, first, second))
                .allSatisfy(node ->
                        assertThat(node.key(ControlRoom.TWIN, device, 1)).isEmpty());
        assertThat(leading.present(ControlRoom.TWIN, Set.of(device)).get(device).tenancy())
                .isEqualTo(2);
        assertThat(second.certificate(OFFICER, id).text()).contains("tenancy-erased", device);
    }

    @Test
    @Tag(Suite.CLUSTER)
    void peopleWorkAtStandbysAsAtTheLeader() throws Exception {
        List<Engine> standbys = standbys();
        Engine here = standbys.getFirst();
        Engine there = standbys.getLast();

        String number = here.cases().start(FOUNDER, "licence", LicenceParts.application(), "a");
        ModelFiles licence = here.workbench().drafts().files(ANALYST, new Edition.Deployed("licence", 1));
        assertThat(here.workbench().checks().of(ANALYST, licence))
                .isEqualTo(nodes.get(leader()).engine().workbench().checks().of(ANALYST, licence));
        assertThat(here.cases().view(FOUNDER, number).summary().number())
                .as("what was written through a standby is read there at once")
                .isEqualTo(number);
        assertThat(here.cases().start(FOUNDER, "licence", LicenceParts.application(), "a"))
                .isEqualTo(number);

        Map<String, String> keys = here.controlRoom().devices().issue(ADMIN, List.of("lamp"), "");
        assertThat(nodes.get(leader()).engine().controlRoom().devices().credentials(ControlRoom.TWIN, 0))
                .as("the leader has the key that a standby has shown")
                .singleElement()
                .satisfies(lamp -> assertThat(lamp.key()).contains(keys.get("lamp")));
        aHouseholdIsErasedThroughStandbys(here, there, "lamp");

        await(
                "the other standby has it",
                () -> there.tasks().inbox(AMR_LI).stream()
                        .anyMatch(task -> task.caseNumber().equals(number)));
        String task = task(there, AMR_LI, number);
        Inboxes inboxes = there.workplace().inboxes();
        Inboxes.Filter mine = Inboxes.Filter.of(Inboxes.Whose.MINE);
        assertThat(inboxes.next(AMR_LI, Inboxes.Filter.of(Inboxes.Whose.TO_DO), ""))
                .isPresent();
        assertThat(inboxes.ids(AMR_LI, mine)).containsExactly(task);
        inboxes.move(AMR_LI, new Inboxes.Move(task, AMR_LI.personId(), ""));
        assertThat(inboxes.ids(AMR_LI, mine)).isEmpty();
        there.tasks().claim(AMR_LI, task);
        assertThat(there.tasks().open(AMR_LI, task).task().assignee()).contains(AMR_LI.personId());
        assertThatThrownBy(() -> here.tasks().complete(AMR_WANG, task, Map.of("verdict", "grant")))
                .isInstanceOfSatisfying(EngineException.AlreadyDone.class, refusal -> {
                    assertThat(refusal.code()).isEqualTo("task.held");
                    assertThat(refusal.details()).containsEntry("by", AMR_LI.personId());
                });
        there.tasks().complete(AMR_LI, task, Map.of("verdict", "grant"));
        assertThat(there.cases().view(FOUNDER, number).tokens()).containsExactly("tax");
        long begun = System.nanoTime();
        for (int i = 0; i < 20; i++) {
            there.models().services();
        }
        assertThat(Duration.ofNanos(System.nanoTime() - begun))
                .as("what is read at a standby waits for no gate to open")
                .isLessThan(Duration.ofSeconds(20));
        assertThat(there.cases().trail(FOUNDER, number))
                .filteredOn(step ->
                        step.transition().equals("completed") && step.element().equals("register"))
                .singleElement()
                .satisfies(step -> assertThat(step.actor()).isEqualTo(AMR_LI.personId()));
        agree();
    }

    /** The next leader serves all nodes, including the full one. Requests fail only if all disks are full. */
    @Test
    @Tag(Suite.CLUSTER)
    void aLeaderWhoseDiskIsFullIsRelievedByOneWithRoom() throws Exception {
        int full = leader();
        Engine engine = nodes.get(full).engine();
        free.get(full).set(FLOOR - 1);
        String number = engine.cases().start(FOUNDER, "licence", LicenceParts.application(), "a");
        await("it stands by", () -> engine.availability() == Availability.STANDBY);
        assertThat(leader()).isNotEqualTo(full);
        engine.tasks().complete(AMR_LI, task(engine, AMR_LI, number), Map.of("verdict", "grant"));

        free.values().forEach(left -> left.set(FLOOR - 1));
        await(
                "nobody records",
                () -> nodes.values().stream().noneMatch(node -> node.engine().availability() == Availability.OPEN));
        await("a refusal that no late answer has put in doubt", () -> {
            Throwable refusal =
                    catchThrowable(() -> engine.cases().start(FOUNDER, "licence", LicenceParts.application(), "b"));
            assertThat(refusal).isInstanceOfAny(EngineException.DiskFull.class, EngineException.UnknownOutcome.class);
            return refusal instanceof EngineException.DiskFull;
        });
        assertThat(engine.cases().view(FOUNDER, number).summary().number()).isEqualTo(number);

        free.values().forEach(left -> left.set(2 * FLOOR));
        engine.cases().start(FOUNDER, "licence", LicenceParts.application(), "b");
        agree();
    }

    /** The voter is stopped before a write can fail; the engine keeps running and catches up automatically. */
    @Test
    @Tag(Suite.CLUSTER)
    void aNodeWhoseDiskIsSpentStandsAsideAndComesBack() throws Exception {
        int leading = leader();
        int spent = leading % 3 + 1;
        Engine aside = nodes.get(spent).engine();
        Engine leader = nodes.get(leading).engine();
        free.get(spent).set(0);
        await("it says why it does nothing", () -> aside.availability() == Availability.DISK_FULL);
        leader.cases().start(FOUNDER, "licence", LicenceParts.application(), "a");
        assertThat(aside.workload().openCases()).as("its own database answers").isZero();

        free.get(spent).set(2 * FLOOR);
        await("it follows again", () -> aside.availability() == Availability.STANDBY);
        agree();
        assertThat(aside.workload().openCases()).isEqualTo(1);
    }

    /** No node can certify a case alone: each shows the certificates from the other nodes' witnesses. */
    @Test
    @Tag(Suite.CLUSTER)
    void aCaseIsSealedOnceTheWitnessesOfMostNodesHaveCertifiedIt() throws Exception {
        Engine here = standbys().getFirst();
        String number = here.cases().start(FOUNDER, "licence", LicenceParts.application(), "sealed");
        here.tasks().complete(AMR_LI, task(here, AMR_LI, number), Map.of("verdict", "grant"));
        here.tasks().complete(TAX_ZHAO, task(here, TAX_ZHAO, number), Map.of("quota", 5));
        catchUp();
        for (Node node : nodes.values()) {
            await(
                    "a sealed case at each node",
                    () -> node.engine().seals().of(AUDITOR, number).state() == Seals.State.SEALED);
            assertThat(node.engine().seals().of(AUDITOR, number).sealing().signatures())
                    .extracting(Sealing.Signature::witness)
                    .doesNotHaveDuplicates()
                    .hasSizeGreaterThanOrEqualTo(2);
            await(
                    "statements shown here",
                    () -> node.engine().ledger().witnesses().lawfulness().size() >= 2);
        }
    }

    /** Users of other nodes see only a delay: each application succeeds and creates exactly one case. */
    @Test
    @KeepInFastTier("I2: work survives the death of the leading node, and takes effect once")
    void aLeaderThatDiesLosesNothingAndNothingHappensTwice() throws Exception {
        int leader = leader();
        ConcurrentLinkedQueue<String> filed = new ConcurrentLinkedQueue<>();
        ConcurrentLinkedQueue<RuntimeException> failed = new ConcurrentLinkedQueue<>();
        List<Thread> clients = new ArrayList<>();
        for (Engine engine : standbys()) {
            String client = "client-" + clients.size();
            clients.add(Thread.ofPlatform().start(() -> {
                for (int i = 0; i < 12; i++) {
                    try {
                        String number =
                                engine.cases().start(FOUNDER, "licence", LicenceParts.application(), client + "-" + i);
                        engine.tasks().complete(AMR_LI, task(engine, AMR_LI, number), Map.of("verdict", "grant"));
                        filed.add(number);
                    } catch (RuntimeException e) {
                        failed.add(e);
                    }
                }
            }));
        }
        await("some filings", () -> filed.size() >= 4);
        nodes.remove(leader).die();
        for (Thread client : clients) {
            client.join();
        }
        assertThat(failed).isEmpty();
        assertThat(filed).hasSize(24).doesNotHaveDuplicates();
        Engine next = nodes.get(leader()).engine();
        assertThat(next.cases().list(AUDITOR, "", 0, 100)).hasSize(24);
        for (String number : filed) {
            assertThat(next.cases().trail(AUDITOR, number))
                    .as(number)
                    .filteredOn(step -> step.transition().equals("completed")
                            && step.element().equals("register"))
                    .hasSize(1);
        }
        agree();

        start(leader);
        agree();
    }

    /** The leader's database crashes; users of other nodes see only a delay. */
    @Test
    @Tag(Suite.CLUSTER)
    void aLeaderWithoutItsDatabaseGivesTheLead() throws Exception {
        for (int node = 1; node <= 2; node++) {
            members(node).mayLead(false);
            members(node).handOver();
        }
        await("node 3 leads", () -> nodes.get(3).engine().availability() == Availability.OPEN);
        for (int node = 1; node <= 2; node++) {
            members(node).mayLead(true);
        }
        Engine here = nodes.get(1).engine();
        String before = here.cases().start(FOUNDER, "licence", LicenceParts.application(), "before");
        TrialDatabase.server().kill();
        try {
            String meanwhile = here.cases().start(FOUNDER, "licence", LicenceParts.application(), "meanwhile");
            assertThat(meanwhile).isNotEqualTo(before);
            assertThat(leader()).isNotEqualTo(3);
            assertThat(nodes.get(3).engine().availability()).isEqualTo(Availability.NO_DATABASE);
        } finally {
            TrialDatabase.server().startAgain();
        }
        await("node 3 follows", () -> nodes.get(3).engine().availability() == Availability.STANDBY);
        agree();
    }

    /** Requests on other nodes wait until a node that can write becomes leader. */
    @Test
    @Tag(Suite.CLUSTER)
    void aNodeThatCannotWriteItsDatabaseNeitherLeadsNorSaysThatItStandsBy() throws Exception {
        members(3).mayLead(false);
        members(3).handOver();
        await("a node on H2 leads", () -> nodes.get(3).engine().availability() == Availability.STANDBY);
        int failing = leader();
        Engine engine = nodes.get(failing).engine();
        Engine here = nodes.get(failing % 3 + 1).engine();
        members(3).mayLead(true);
        behind(failing, "alter table CH_LEAF rename to GONE");
        try {
            here.cases().start(FOUNDER, "licence", LicenceParts.application(), "meanwhile");
            assertThat(leader()).isNotEqualTo(failing);
            await("it hears the next leader", () -> {
                Availability said = engine.availability();
                assertThat(said).isIn(Availability.NO_QUORUM, Availability.CATCHING_UP);
                return said == Availability.CATCHING_UP;
            });
        } finally {
            behind(failing, "alter table GONE rename to CH_LEAF");
        }
        await("it follows", () -> engine.availability() == Availability.STANDBY);
        assertThat(engine.integrity().check(PATIENCE).agrees()).isTrue();
        agree();
    }

    private Members members(int node) {
        return nodes.get(node).quorum().ledger().members().orElseThrow();
    }

    /** Starts a thread that continuously compares a node's rows with the ledger until stopped. */
    private Thread watch(Engine engine, BooleanSupplier on, Queue<Object> alarms, AtomicInteger rounds) {
        return Thread.ofPlatform().start(() -> {
            while (on.getAsBoolean()) {
                Integrity.Status status = engine.integrity().check(PATIENCE);
                if (status.agrees()) {
                    rounds.incrementAndGet();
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
        AtomicInteger filed = new AtomicInteger();
        Queue<Object> alarms = new ConcurrentLinkedQueue<>();
        Map<Integer, AtomicInteger> rounds = new LinkedHashMap<>();
        List<Thread> threads = new ArrayList<>();
        int first = leader();
        for (int node : List.copyOf(nodes.keySet())) {
            Engine engine = nodes.get(node).engine();
            rounds.put(node, new AtomicInteger());
            threads.add(watch(engine, () -> busy.get() && nodes.containsKey(node), alarms, rounds.get(node)));
            if (node != first) {
                threads.add(Thread.ofPlatform().start(() -> {
                    for (int i = 0; busy.get(); i++) {
                        engine.cases().start(FOUNDER, "licence", LicenceParts.application(), node + "-" + i);
                        filed.incrementAndGet();
                    }
                }));
            }
        }
        try {
            await("filings", () -> filed.get() >= 10);
            nodes.remove(first).stop();
            leader();
            int before = filed.get();
            await("filings with the next leader", () -> filed.get() >= before + 10);
            start(first);
            AtomicInteger again = new AtomicInteger();
            threads.add(watch(nodes.get(first).engine(), busy::get, alarms, again));
            int then = filed.get();
            await("filings beside the one that came back", () -> filed.get() >= then + 10 && again.get() >= 3);
        } finally {
            busy.set(false);
            for (Thread thread : threads) {
                thread.join();
            }
        }
        assertThat(alarms).isEmpty();
        assertThat(rounds.values()).allSatisfy(count -> assertThat(count.get()).isPositive());
        agree();
    }
}
