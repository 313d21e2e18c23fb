package org.chancery.features.appointments;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.awaitility.Awaitility;
import org.chancery.audit.conformance.ConformanceChecker;
import org.chancery.engine.PermitFixture;
import org.chancery.engine.ThreeNodeFixture;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException.AlreadyDone;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.fixtures.DatabaseFixture;
import org.chancery.engine.fixtures.RetryingClient;
import org.chancery.engine.node.EngineNode;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Lets pairs of people on two standbys compete for the last place in a slot, while the leader is killed. */
@Tag(Suite.CLUSTER)
class LastSlotRaceIT extends ThreeNodeFixture {

    private static final int PAIRS = 100;
    private static final int CONCURRENT_PAIRS = 4;
    private static final RetryingClient RETRY = new RetryingClient(Duration.ofMinutes(3));

    /** @param won what the person was told */
    private record Attempt(Actor person, boolean won) {}

    /** Runs node 1 from its directory, until it is killed or the test's JVM ends. */
    public static final class FirstNode {

        public static void main(String[] arguments) throws IOException {
            start(1, config(Path.of(arguments[0])));
            System.in.readAllBytes();
            Runtime.getRuntime().halt(0);
        }
    }

    @Override
    protected void start(int node) {
        nodes.put(node, start(node, config(node)));
    }

    private static Node start(int node, LedgerNodeConfig config) {
        LedgerNode ledgerNode = LedgerNode.start(config);
        EngineConfig engine = new EngineConfig(
                "engine-" + node,
                DatabaseFixture.in(config.data().resolve("engine")),
                Clock.systemUTC(),
                List.of(new ServiceBundle("inspection", InspectionPack.files(), Map.of())),
                Map.of(),
                false);
        return new Node(ledgerNode, EngineNode.start(engine, ledgerNode.ledger(), ledgerNode.subjectKeys()));
    }

    /** @param from the slot of a visit that the person books first and then moves; empty to book a new one */
    private static Attempt compete(Engine engine, Instant slot, Optional<Instant> from, CyclicBarrier together)
            throws Exception {
        AppointmentService visits = engine.service(AppointmentService.class);
        Actor person = PermitFixture.newApplicant();
        Optional<String> own = from.map(earlier -> book(visits, person, earlier));
        together.await();
        try {
            own.ifPresentOrElse(id -> RETRY.run(() -> visits.move(person, id, slot)), () -> book(visits, person, slot));
            return new Attempt(person, true);
        } catch (NotPermitted refused) {
            assertThat(refused.code()).isEqualTo("visit.slot-taken");
            return new Attempt(person, false);
        }
    }

    private static String book(AppointmentService visits, Actor person, Instant slot) {
        try {
            return RETRY.call(() -> visits.book(person, "hall", slot));
        } catch (AlreadyDone byAnAttemptWithUnknownOutcome) {
            return Awaitility.await()
                    .ignoreExceptions()
                    .until(() -> visits.list(person), list -> !list.isEmpty())
                    .getFirst()
                    .id();
        }
    }

    @Test
    void exactlyOnePersonOfEachPairGetsTheSlot() throws Exception {
        List<Instant> slots =
                InspectionPack.laterSlots(nodes.get(2).engine().service(AppointmentService.class), "hall");
        Process leader = forkFirstNodeAsLeader(FirstNode.class);
        List<Future<Attempt>> attempts = new ArrayList<>();

        try (ExecutorService clients = Executors.newFixedThreadPool(2 * CONCURRENT_PAIRS)) {
            for (int pair = 0; pair < PAIRS; pair++) {
                Instant slot = slots.get(pair);
                Optional<Instant> from = pair % 2 == 0 ? Optional.empty() : Optional.of(slots.get(PAIRS + pair));
                CyclicBarrier together = new CyclicBarrier(2);
                attempts.add(clients.submit(() -> compete(nodes.get(2).engine(), slot, Optional.empty(), together)));
                attempts.add(clients.submit(() -> compete(nodes.get(3).engine(), slot, from, together)));
            }
            attempts.get(PAIRS).get();
            assertThat(isFirstNodeLeader()).as("node 1 is still the leader").isTrue();
            assertThat(attempts.getLast()).as("the race is still running").isNotDone();
            assertThat(leader.destroyForcibly().waitFor())
                    .as("exit code of SIGKILL")
                    .isEqualTo(137);
        } finally {
            leader.destroyForcibly();
        }

        assertNodesConsistent();
        Engine engine = nodes.get(leader()).engine();
        AppointmentService visits = engine.service(AppointmentService.class);
        for (int pair = 0; pair < PAIRS; pair++) {
            Instant slot = slots.get(pair);
            List<Attempt> both = attempts.subList(2 * pair, 2 * pair + 2).stream()
                    .map(Future::resultNow)
                    .toList();
            assertThat(both)
                    .filteredOn(attempt -> visits.list(attempt.person()).stream()
                            .anyMatch(visit -> visit.start().equals(slot)))
                    .as("holders of slot %d", pair)
                    .hasSize(1)
                    .isEqualTo(both.stream().filter(Attempt::won).toList());
        }
        ConformanceChecker witness = engine.newConformanceChecker();
        for (long leaf = 0; leaf < engine.ledger().head().size(); leaf++) {
            assertThat(witness.check(leaf, engine.ledger().record(leaf))).isEmpty();
        }
    }
}
