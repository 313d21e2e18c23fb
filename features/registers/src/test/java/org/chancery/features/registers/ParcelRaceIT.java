package org.chancery.features.registers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.features.registers.RegisterFixture.PARCELS;
import static org.chancery.features.registers.RegisterFixture.REGISTRAR;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.chancery.audit.conformance.ConformanceChecker;
import org.chancery.engine.PermitFixture;
import org.chancery.engine.ThreeNodeFixture;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.fixtures.RetryingClient;
import org.chancery.engine.node.EngineNode;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Lets pairs of cases on two standbys compete for parcels, while the leader is killed. */
@Tag(Suite.CLUSTER)
class ParcelRaceIT extends ThreeNodeFixture {

    private static final int PAIRS = 100;
    private static final int CONCURRENT_PAIRS = 4;
    private static final RetryingClient RETRY = new RetryingClient(Duration.ofMinutes(3));

    private record Application(Actor applicant, String number) {}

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
        EngineConfig engine =
                RegisterFixture.config("engine-" + node, config.data().resolve("engine"), ParcelPack.files("closed"));
        return new Node(ledgerNode, EngineNode.start(engine, ledgerNode.ledger(), ledgerNode.subjectKeys()));
    }

    /** Even pairs compete to create the parcel, and odd ones to hold it. */
    private static Application apply(Engine engine, int pair, CyclicBarrier together) throws Exception {
        Actor applicant = PermitFixture.newApplicant();
        Map<String, Object> form = Map.of("parcel", "P-" + pair, "size", 1);
        together.await();
        return new Application(
                applicant,
                RETRY.call(() -> engine.cases().start(applicant, pair % 2 == 0 ? "create" : "reserve", form, "once")));
    }

    @Test
    void exactlyOneCaseOfEachPairWins() throws Exception {
        Process leader = forkFirstNodeAsLeader(FirstNode.class);
        List<Engine> survivors = nodes.values().stream().map(Node::engine).toList();
        List<Future<Application>> applications = new ArrayList<>();
        try (ExecutorService clients = Executors.newFixedThreadPool(2 * CONCURRENT_PAIRS)) {
            for (int pair = 0; pair < PAIRS; pair++) {
                int number = pair;
                CyclicBarrier together = new CyclicBarrier(2);
                survivors.forEach(engine -> applications.add(clients.submit(() -> apply(engine, number, together))));
            }
            applications.get(PAIRS).get();
            assertThat(isFirstNodeLeader()).as("node 1 is still the leader").isTrue();
            assertThat(applications.getLast()).as("the race is still running").isNotDone();
            assertThat(leader.destroyForcibly().waitFor())
                    .as("exit code of SIGKILL")
                    .isEqualTo(137);
        } finally {
            leader.destroyForcibly();
        }
        assertNodesConsistent();

        Engine engine = nodes.get(leader()).engine();
        RegisterService registers = engine.service(RegisterService.class);
        for (int pair = 0; pair < PAIRS; pair++) {
            List<String> winners = applications.subList(2 * pair, 2 * pair + 2).stream()
                    .map(Future::resultNow)
                    .filter(filed -> engine.cases()
                                    .view(filed.applicant(), filed.number())
                                    .summary()
                                    .status()
                            != CaseService.Status.REFUSED)
                    .map(Application::number)
                    .toList();
            assertThat(winners).as("winners of pair %d", pair).hasSize(1);
            assertThat(registers.isHeld(REGISTRAR, PARCELS, "P-" + pair)).isEqualTo(pair % 2 == 1);
            assertThat(registers.history(REGISTRAR, PARCELS, "P-" + pair, 9))
                    .map(entry -> entry.source().orElseThrow())
                    .isEqualTo(pair % 2 == 0 ? winners : List.of());
        }
        for (Engine node : survivors) {
            assertThat(RETRY.call(() -> node.service(RegisterService.class).extract(REGISTRAR, PARCELS, "P-98")))
                    .contains("\"exist\"");
        }
        ConformanceChecker witness = engine.newConformanceChecker();
        for (long leaf = 0; leaf < engine.ledger().head().size(); leaf++) {
            assertThat(witness.check(leaf, engine.ledger().record(leaf))).isEmpty();
        }
    }
}
