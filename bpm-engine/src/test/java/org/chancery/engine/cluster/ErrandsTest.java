package org.chancery.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException;
import org.chancery.engine.Tasks;
import org.chancery.engine.identity.ActId;
import org.chancery.engine.identity.Trace;
import org.chancery.engine.trial.InMemoryLedger;
import org.chancery.engine.trial.TrialLine;
import org.chancery.ledger.Committed;
import org.chancery.ledger.Entry;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests command forwarding with lost responses, leader failures and delayed messages. */
class ErrandsTest {

    private static final Actor CLERK = new Actor("p-1", "amr", Set.of(Actor.Role.CLERK), Set.of("amr"));

    /** The ledger's initial term. */
    private static final long TERM = 1;

    private static final Act CLAIM = new Act.Claim(CLERK, "t-1");

    private final InMemoryLedger ledger = new InMemoryLedger();
    private final List<String> claimed = new ArrayList<>();
    private boolean open = true;
    private Supplier<RuntimeException> failure = () -> null;

    /** A fake task service whose claims append a record, as the commit gate would. */
    private final Tasks tasks = (Tasks) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {Tasks.class}, (proxy, method, args) -> {
                claimed.add((String) args[1]);
                UUID id = ActId.next().orElseThrow();
                ledger.append(new Entry(id, "{}".getBytes(StandardCharsets.UTF_8), new byte[0]), 1);
                ActId.committed(id);
                RuntimeException thrown = failure.get();
                if (thrown != null) {
                    throw thrown;
                }
                return null;
            });

    private final ActDesk leader = new ActDesk(desks(tasks), ledger, () -> open);

    private static Desks desks(Tasks tasks) {
        return new Desks(null, null, tasks, null, null, null, null, null, null, null, null, null, Optional.empty());
    }

    /** A standby member. Each request uses the next queued connection. */
    private final class Standby extends TrialLine {
        private final Deque<UnaryOperator<byte[]>> connections = new ArrayDeque<>();
        private Duration patience = Duration.ZERO;

        Standby() {
            super("voter-2", new HashMap<>());
        }

        @Override
        public byte[] ask(String member, String topic, byte[] question, Duration longest) {
            patience = longest;
            return connections.size() > 1
                    ? connections.poll().apply(question)
                    : connections.element().apply(question);
        }
    }

    /** Appends a barrier, as every leader does before executing commands. */
    @BeforeEach
    void open() {
        ledger.append(new Entry(UUID.randomUUID(), "{}".getBytes(StandardCharsets.UTF_8), new byte[0]), TERM);
    }

    private static byte[] lost() {
        throw new LedgerException.Unavailable("the connection broke", null);
    }

    private Errands errands(Standby members) {
        return new Errands(members, leader, new Replay(false, true));
    }

    private record Replay(boolean hasDiverged, boolean keepsUp) implements Clustered.Replay {
        @Override
        public boolean await(long size) {
            return keepsUp;
        }
    }

    /** Otherwise a user would not find the case they submitted on this node, and would submit it again. */
    @Test
    void aNodeWhoseReplayHasStoppedSendsNothing() {
        Standby members = new Standby();
        members.connections.add(leader::answer);

        assertThatThrownBy(() -> new Errands(members, leader, new Replay(true, false)).perform(CLAIM))
                .isInstanceOf(EngineException.Diverged.class);
        assertThat(claimed).isEmpty();
    }

    @Test
    void aNodeThatCannotShowWhatWasDoneSaysSoAndDoesNotDoItAgain() {
        Standby members = new Standby();
        members.connections.add(leader::answer);

        assertThatThrownBy(() -> new Errands(members, leader, new Replay(false, false)).perform(CLAIM))
                .isInstanceOf(EngineException.UnknownOutcome.class);
        assertThat(claimed).containsExactly("t-1");
    }

    @Test
    void whoAskedAtAStandbyIsToldTheLeaf() {
        Standby members = new Standby();
        List<Committed> told = new ArrayList<>();
        members.connections.add(question ->
                CompletableFuture.supplyAsync(() -> leader.answer(question)).join());

        Trace.begin("4bf92f3577b34da6a3ce929d0e0e4736", told::add);
        try {
            errands(members).perform(CLAIM);
        } finally {
            Trace.end();
        }

        assertThat(told).extracting(Committed::index).containsExactly(1L);
    }

    @Test
    void anAnswerThatWasLostIsGivenByTheNextLeaderAndNothingIsDoneAgain() {
        Standby members = new Standby();
        members.connections.add(question -> {
            leader.answer(question);
            return lost();
        });
        members.connections.add(leader::answer);
        errands(members).perform(CLAIM);
        assertThat(claimed).containsExactly("t-1");
    }

    @Test
    void anActThatNeverArrivedIsDoneByTheNextLeader() {
        Standby members = new Standby();
        members.connections.add(question -> lost());
        members.connections.add(leader::answer);
        errands(members).perform(CLAIM);
        assertThat(claimed).containsExactly("t-1");
    }

    /** A paused or partitioned leader does not close its connections. */
    @Test
    void silenceLeavesTimeToAskTheNextLeader() {
        Standby members = new Standby();
        members.connections.add(leader::answer);
        errands(members).perform(CLAIM);
        assertThat(members.patience.multipliedBy(3)).isLessThan(Errands.PATIENCE);
    }

    /** The sender has since retried on the next leader, which may have rejected the command. */
    @Test
    void anActThatWasOnItsWaySinceAnEarlierTermIsNotDone() {
        byte[] late = Wire.write(new Wire.Errand(UUID.randomUUID(), CLAIM), TERM - 1);
        assertThatThrownBy(() -> Wire.answer(leader.answer(late))).isInstanceOf(EngineException.NotCurrent.class);
        assertThat(claimed).isEmpty();
    }

    /** Two transactions for one record would leave changes in the database that are not in the ledger. */
    @Test
    void aMessageThatComesLateChangesNothing() {
        byte[] errand = Wire.write(new Wire.Errand(UUID.randomUUID(), CLAIM), TERM);
        leader.answer(errand);
        leader.answer(errand);
        assertThat(claimed).containsExactly("t-1");
        assertThat(ledger.head().size()).isEqualTo(2);
    }

    /** A new leader's state is unreliable until it has resolved earlier outcomes. */
    @Test
    void aLeaderWhoseGateIsClosedDoesNothing() {
        open = false;
        byte[] answer = leader.answer(Wire.write(new Wire.Errand(UUID.randomUUID(), CLAIM), TERM));
        assertThatThrownBy(() -> Wire.answer(answer)).isInstanceOf(EngineException.NotCurrent.class);
        assertThat(claimed).isEmpty();
    }

    /** If a node stops during a command, the outcome is unknown. */
    @Test
    void aFailureOfANodeThatStopsIsNoAnswer() {
        failure = () -> {
            open = false;
            return new EngineException.Failed("the pool is closed", null);
        };
        byte[] errand = Wire.write(new Wire.Errand(UUID.randomUUID(), CLAIM), TERM);
        byte[] answer = leader.answer(errand);
        assertThatThrownBy(() -> Wire.answer(answer)).isInstanceOf(EngineException.UnknownOutcome.class);
        open = true;
        assertThat(Wire.answer(leader.answer(errand)).size()).isEqualTo(2);
        assertThat(claimed).containsExactly("t-1");
    }

    /** The gate stays open briefly. Reporting failure for a committed command would make the caller repeat it. */
    @ParameterizedTest
    @ValueSource(strings = {"find", "append", "head"})
    void aLeaderWhoseVoterStopsLeavesTheAnswerToTheNext(String stopsAt) {
        Supplier<RuntimeException> stop = () -> {
            ledger.quorum(false);
            return new LedgerException.Unavailable("Voter voter-1 is stopped", null);
        };
        Ledger stopping = (Ledger) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Ledger.class}, (proxy, method, args) -> {
                    if (method.getName().equals(stopsAt)) {
                        throw stop.get();
                    }
                    return method.invoke(ledger, args);
                });
        failure = () -> stopsAt.equals("append") ? new EngineException.Failed("in the engine", stop.get()) : null;
        Standby members = new Standby();
        members.connections.add(new ActDesk(desks(tasks), stopping, () -> true)::answer);
        members.connections.add(question -> {
            ledger.quorum(true);
            return leader.answer(question);
        });

        errands(members).perform(CLAIM);

        assertThat(claimed).containsExactly("t-1");
    }

    /** Its gate is still open, but the next leader may have reassigned or released the task. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLeaderThatIsCutOffAnswersNothingFromItsOwnRows(boolean heldByAnother) {
        Tasks reading = (Tasks) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Tasks.class}, (proxy, method, args) -> {
                    if (heldByAnother) {
                        throw new EngineException.AlreadyDone("task.held", Map.of());
                    }
                    return null;
                });
        ledger.members(new Standby());
        ActDesk cutOff = new ActDesk(desks(reading), ledger, () -> true);

        assertThatThrownBy(() -> cutOff.perform(new Wire.Errand(UUID.randomUUID(), CLAIM), true))
                .isInstanceOf(EngineException.NotCurrent.class);
    }

    static Stream<RuntimeException> failuresAfterTheRecord() {
        return Stream.of(
                new EngineException.NoQuorum(null),
                new EngineException.Failed("what was done could not be read", null),
                new IllegalStateException("a fault of the program"));
    }

    @ParameterizedTest
    @MethodSource("failuresAfterTheRecord")
    void ofAnActThatHasItsRecordNobodySaysThatNothingWasChanged(RuntimeException thrown) {
        failure = () -> thrown;

        assertThatThrownBy(() -> leader.perform(new Wire.Errand(UUID.randomUUID(), CLAIM), true))
                .isInstanceOf(EngineException.UnknownOutcome.class);
    }

    @Test
    void whatIsRefusedIsRefusedAtOnceInTheSameWords() {
        failure = () -> new EngineException.AlreadyDone(
                "task.done", Map.of("by", "p-2", "at", Instant.parse("2026-12-18T08:00:00Z")));
        Standby members = new Standby();
        members.connections.add(leader::answer);
        assertThatThrownBy(() -> errands(members).perform(CLAIM))
                .isInstanceOfSatisfying(EngineException.AlreadyDone.class, refusal -> {
                    assertThat(refusal.code()).isEqualTo("task.done");
                    assertThat(refusal.details())
                            .containsEntry("by", "p-2")
                            .containsEntry("at", Instant.parse("2026-12-18T08:00:00Z"));
                });
    }

    @Test
    void everyRefusalAndEveryActCrossesWhole() {
        List<EngineException> refusals = List.of(
                new EngineException.NoQuorum(null),
                new EngineException.NotCurrent(null),
                new EngineException.Diverged(null),
                new EngineException.DiskFull(null),
                new EngineException.UnknownOutcome(UUID.randomUUID(), null),
                new EngineException.NotPermitted("erasure.held", Map.of("cases", "A, B")),
                new EngineException.NotFound("case", "EST-1"),
                new EngineException.InvalidInput(
                        List.of(new EngineException.InvalidInput.Problem("name", "field.too-long", Map.of("max", 20)))),
                new EngineException.ModelRefused(List.of(new EngineException.ModelRefused.Finding(
                        "a.bpmn", "task", "model.script", Map.of("kind", "groovy")))),
                EngineException.Failed.tooLarge(null));
        for (EngineException refusal : refusals) {
            assertThatThrownBy(() -> Wire.answer(Wire.write(refusal)))
                    .isExactlyInstanceOf(refusal.getClass())
                    .isInstanceOfSatisfying(EngineException.class, crossed -> {
                        assertThat(crossed.code()).isEqualTo(refusal.code());
                        assertThat(crossed.details()).isEqualTo(refusal.details());
                    });
        }
        Act complete = new Act.Complete(
                CLERK,
                "t",
                Map.of("verdict", "grant", "amount", 12, "share", 0.5, "holders", List.of(Map.of("a", true))));
        Wire.Errand errand = new Wire.Errand(UUID.randomUUID(), complete);
        assertThat(Wire.errand(Wire.write(errand, TERM))).isEqualTo(errand);
    }
}
