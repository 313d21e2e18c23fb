package org.chancery.engine.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.chancery.engine.FakeClusterMembership;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.fixtures.FakeClusterMessaging;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.engine.gate.CommitFailpoints;
import org.chancery.engine.gate.CommitGate;
import org.chancery.ledger.Leaf;
import org.junit.jupiter.api.Test;

/** Tests states that a real cluster reaches only by chance: slow ledger catch-up, and no healthy candidate. */
class RecoveryLeadershipTest extends SingleNodeFixture {

    private static final long QUIET_MILLIS = 20_000;

    private final Map<String, UnaryOperator<byte[]>> handlers = new ConcurrentHashMap<>();

    @Test
    void databaseThatIsAheadOfItsLedgerServesOnlyOnceThatHasCaughtUp() throws Exception {
        node.coordinator.close();
        InMemoryLedger refilled = new InMemoryLedger();
        refilled.members(new FakeClusterMessaging("voter-2", handlers));
        refilled.quorum(false); // like any follower, it has no writable term
        CommitGate gate = new GenesisInitializer(new SchemaInstaller(List.of()))
                .prepare("node", node.database, refilled, Clock.systemUTC(), CommitFailpoints.NONE, QUIET_MILLIS);
        try (RecoveryCoordinator coordinator = new RecoveryCoordinator(gate, refilled, node.database)) {
            coordinator.start();
            await("it has looked twice", () -> refilled.termQueries() > 2);
            assertThatThrownBy(() -> coordinator.awaitServing(100))
                    .isInstanceOf(EngineException.Failed.class)
                    .hasMessageContaining("this node's ledger has only 0");

            for (Leaf leaf : ledger.leaves(0, ledger.head().size())) {
                refilled.copy(leaf);
            }
            coordinator.awaitServing(QUIET_MILLIS);
            assertThat(coordinator.divergence()).isEmpty();
        }
    }

    @Test
    void ineligibleLeaderExecutesOnlyIfNoNodeTakesOver() throws Exception {
        node.coordinator.candidacy().setYielding(true);
        long started = System.nanoTime();
        ledger.nextTerm();
        await("a barrier", () -> ledger.leaf(ledger.head().size() - 1).term() == 2);
        assertThat(Duration.ofNanos(System.nanoTime() - started))
                .isGreaterThanOrEqualTo(LeadershipCandidacy.HANDOVER_TIMEOUT);
        awaitOpen();
    }

    /** Otherwise leadership would stay with a node that rejects every request. */
    @Test
    @SuppressWarnings("try") // the monitors run on their own threads
    void nodeWhoseRowsDifferMayLeadOnceTheSoundOneCannotAct() throws Exception {
        Member differing = new Member("voter-1");
        Member healthy = new Member("voter-2");
        try (LeaderEligibilityMonitor one = LeaderEligibilityMonitor.start(differing, differing.candidacy, () -> true);
                LeaderEligibilityMonitor other =
                        LeaderEligibilityMonitor.start(healthy, healthy.candidacy, () -> false)) {
            await("it stands back", () -> !differing.mayLead.get());
            assertThat(healthy.mayLead).isTrue();
            healthy.candidacy.stepDown();
            await("it may lead", differing.mayLead::get);
        }
    }

    /** Simulates a very slow disk: heartbeats continue, so no election would be triggered. */
    @Test
    void leaderThatCannotCommitStepsDownUntilItCan() throws Exception {
        Member slow = new Member("voter-1");
        ledger.members(slow);
        node.coordinator.candidacy().start();
        ledger.fail(InMemoryLedger.Fault.LOST_ANSWER_AND_ENTRY, Integer.MAX_VALUE);
        ledger.nextTerm();
        await("it leaves the lead", () -> !slow.mayLead.get());
        long polls = ledger.termQueries();
        await("further turns", () -> ledger.termQueries() > polls + 3);
        assertThat(slow.mayLead).isFalse();
        ledger.fail(InMemoryLedger.Fault.LOST_ANSWER_AND_ENTRY, 0);
        await("it may lead", slow.mayLead::get);
    }

    /** One of three voters; the third never responds. */
    private final class Member extends FakeClusterMembership {
        final AtomicBoolean mayLead = new AtomicBoolean();
        final LeadershipCandidacy candidacy;

        Member(String name) {
            super(name, handlers);
            InMemoryLedger own = new InMemoryLedger();
            own.members(this);
            candidacy = new LeadershipCandidacy(own);
            candidacy.start();
        }

        @Override
        public void setLeaderEligible(boolean can) {
            mayLead.set(can);
        }

        @Override
        public List<Node> nodes() {
            return Stream.of("voter-3", "voter-2", "voter-1")
                    .map(id -> new Node(id, "", "", true))
                    .toList();
        }
    }
}
