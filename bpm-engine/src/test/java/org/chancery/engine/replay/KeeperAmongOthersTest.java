package org.chancery.engine.replay;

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
import org.chancery.engine.EngineException;
import org.chancery.engine.TrialRoster;
import org.chancery.engine.gate.Gate;
import org.chancery.engine.gate.GateSteps;
import org.chancery.engine.trial.InMemoryLedger;
import org.chancery.engine.trial.TrialLine;
import org.chancery.ledger.Leaf;
import org.junit.jupiter.api.Test;

/** Tests states that a real cluster reaches only by chance: slow ledger catch-up, and no healthy candidate. */
class KeeperAmongOthersTest extends OneNode {

    private static final long QUIET_MILLIS = 20_000;

    private final Map<String, UnaryOperator<byte[]>> answerers = new ConcurrentHashMap<>();

    @Test
    void aDatabaseThatIsAheadOfItsLedgerServesOnlyOnceThatHasCaughtUp() throws Exception {
        node.keeper.close();
        InMemoryLedger refilled = new InMemoryLedger();
        refilled.members(new TrialLine("voter-2", answerers));
        refilled.quorum(false); // like any follower, it has no writable term
        Gate gate = new Genesis(new SchemaScripts(List.of()))
                .prepare("node", node.database, refilled, Clock.systemUTC(), GateSteps.NONE, QUIET_MILLIS);
        try (Keeper keeper = new Keeper(gate, refilled, node.database)) {
            keeper.start();
            await("it has looked twice", () -> refilled.termsAsked() > 2);
            assertThatThrownBy(() -> keeper.awaitServing(100))
                    .isInstanceOf(EngineException.Failed.class)
                    .hasMessageContaining("this node's ledger has only 0");

            for (Leaf leaf : ledger.leaves(0, ledger.head().size())) {
                refilled.copy(leaf);
            }
            keeper.awaitServing(QUIET_MILLIS);
            assertThat(keeper.divergence()).isEmpty();
        }
    }

    @Test
    void aNodeThatStandsBackAndIsElectedExecutesOnlyIfNobodyRelievesIt() throws Exception {
        node.keeper.lead().standBack(true);
        long begun = System.nanoTime();
        ledger.nextTerm();
        await("a barrier", () -> ledger.leaf(ledger.head().size() - 1).term() == 2);
        assertThat(Duration.ofNanos(System.nanoTime() - begun)).isGreaterThanOrEqualTo(Lead.RELIEF);
        awaitOpen();
    }

    /** Otherwise leadership would stay with a node that rejects every request. */
    @Test
    @SuppressWarnings("try") // the monitors run on their own threads
    void aNodeWhoseRowsDifferMayLeadOnceTheSoundOneCannotAct() throws Exception {
        Member differing = new Member("voter-1");
        Member sound = new Member("voter-2");
        try (StandingBack one = StandingBack.start(differing, differing.lead, () -> true);
                StandingBack other = StandingBack.start(sound, sound.lead, () -> false)) {
            await("it stands back", () -> !differing.mayLead.get());
            assertThat(sound.mayLead).isTrue();
            sound.lead.give();
            await("it may lead", differing.mayLead::get);
        }
    }

    /** Simulates a very slow disk: heartbeats continue, so no election would be triggered. */
    @Test
    void aLeaderThatGetsNothingRecordedLeavesTheLeadUntilItDoes() throws Exception {
        Member slow = new Member("voter-1");
        ledger.members(slow);
        node.keeper.lead().begin();
        ledger.fail(InMemoryLedger.Fault.LOST_ANSWER_AND_ENTRY, Integer.MAX_VALUE);
        ledger.nextTerm();
        await("it leaves the lead", () -> !slow.mayLead.get());
        long asked = ledger.termsAsked();
        await("further turns", () -> ledger.termsAsked() > asked + 3);
        assertThat(slow.mayLead).isFalse();
        ledger.fail(InMemoryLedger.Fault.LOST_ANSWER_AND_ENTRY, 0);
        await("it may lead", slow.mayLead::get);
    }

    /** One of three voters; the third never responds. */
    private final class Member extends TrialRoster {
        final AtomicBoolean mayLead = new AtomicBoolean();
        final Lead lead;

        Member(String name) {
            super(name, answerers);
            InMemoryLedger own = new InMemoryLedger();
            own.members(this);
            lead = new Lead(own);
            lead.begin();
        }

        @Override
        public void mayLead(boolean can) {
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
