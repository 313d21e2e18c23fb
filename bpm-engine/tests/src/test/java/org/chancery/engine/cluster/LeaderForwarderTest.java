package org.chancery.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.math.BigDecimal;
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
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.AtMostOnceService;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.Permission;
import org.chancery.engine.api.identity.CommandIdContext;
import org.chancery.engine.api.identity.RequestTraceContext;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineAvailability;
import org.chancery.engine.api.task.UserTaskService;
import org.chancery.engine.command.ServiceCall;
import org.chancery.engine.command.ServiceInvoker;
import org.chancery.engine.command.ServiceRegistry;
import org.chancery.engine.fixtures.FakeClusterMessaging;
import org.chancery.engine.fixtures.ForwardingEngineFixture;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.ledger.AppendResult;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.LedgerException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests command forwarding with lost responses, leader failures and delayed messages. */
class LeaderForwarderTest {

    private static final Actor CLERK = new Actor("p-1", "amr", Set.of(Actor.Role.CLERK), Set.of("amr"));

    /** The ledger's initial term. */
    private static final long TERM = 1;

    private static final ServiceCall CLAIM =
            ServiceCallFixture.capture(UserTaskService.class, tasks -> tasks.claim(CLERK, "t-1"));

    private final InMemoryLedger ledger = new InMemoryLedger();
    private final List<String> claimed = new ArrayList<>();
    private boolean open = true;
    private Supplier<RuntimeException> failure = () -> null;

    private final Map<String, UnaryOperator<byte[]>> handlers = new HashMap<>();
    private final EchoNode first = new EchoNode("voter-1");
    private final EchoNode second = new EchoNode("voter-2");

    /** A fake task service whose claims append a record, as the commit gate would. */
    private final UserTaskService tasks = (UserTaskService) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {UserTaskService.class}, (proxy, method, args) -> {
                claimed.add((String) args[1]);
                UUID id = CommandIdContext.next().orElseThrow();
                ledger.append(new LedgerEntry(id, "{}".getBytes(StandardCharsets.UTF_8), new byte[0]), 1);
                CommandIdContext.markCommitted(id);
                RuntimeException thrown = failure.get();
                if (thrown != null) {
                    throw thrown;
                }
                return null;
            });

    private final IdempotentCommandExecutor leader = newExecutor(services(tasks), services(tasks), ledger, () -> open);

    private static ServiceRegistry services(UserTaskService tasks) {
        ServiceRegistry registry = new ServiceRegistry();
        registry.register(UserTaskService.class, tasks);
        return registry;
    }

    /** A standby member. Each request uses the next queued connection. */
    private final class Standby extends FakeClusterMessaging {
        private final Deque<UnaryOperator<byte[]>> connections = new ArrayDeque<>();
        private Duration lastTimeout = Duration.ZERO;

        Standby() {
            super("voter-2", new HashMap<>());
        }

        @Override
        public byte[] request(String member, String topic, byte[] payload, Duration timeout) {
            lastTimeout = timeout;
            return connections.size() > 1
                    ? connections.poll().apply(payload)
                    : connections.element().apply(payload);
        }
    }

    /** Appends a barrier, as every leader does before executing commands. */
    @BeforeEach
    void open() {
        ledger.append(new LedgerEntry(UUID.randomUUID(), "{}".getBytes(StandardCharsets.UTF_8), new byte[0]), TERM);
    }

    private static byte[] failConnection() {
        throw new LedgerException.Unavailable("the connection broke", null);
    }

    private LeaderForwarder forwarder(Standby members) {
        return forwarder(members, new Replay(false, true));
    }

    private LeaderForwarder forwarder(Standby members, Replay replay) {
        return new LeaderForwarder(
                services(tasks),
                services(tasks),
                ledger,
                members,
                () -> open,
                replay,
                new CommandSigner(ledger),
                router(ledger));
    }

    private static IdempotentCommandExecutor newExecutor(
            ServiceRegistry registry, ServiceInvoker next, Ledger ledger, BooleanSupplier open) {
        return new IdempotentCommandExecutor(registry, next, ledger, open, router(ledger), () -> true);
    }

    private static CommandRouter router(Ledger ledger) {
        return new CommandRouter(ledger, _ -> Optional.empty(), _ -> Optional.empty());
    }

    private static CommandCodec.Response decode(byte[] response) {
        return CommandCodec.decodeResponse(response, void.class);
    }

    private record Replay(boolean hasDiverged, boolean keepsUp) implements LeaderForwarder.Replay {
        @Override
        public boolean catchUp() {
            return keepsUp;
        }

        @Override
        public boolean await(long size) {
            return keepsUp;
        }
    }

    /** Otherwise a user would not find the case they submitted on this node, and would submit it again. */
    @Test
    void nodeWhoseReplayHasStoppedSendsNothing() {
        Standby members = new Standby();
        members.connections.add(leader::handleRequest);

        assertThatThrownBy(() -> forwarder(members, new Replay(true, false)).invoke(CLAIM))
                .isInstanceOf(EngineException.Diverged.class);
        assertThat(claimed).isEmpty();
    }

    @Test
    void nodeThatCannotShowWhatWasDoneSaysSoAndDoesNotDoItAgain() {
        Standby members = new Standby();
        members.connections.add(leader::handleRequest);

        assertThatThrownBy(() -> forwarder(members, new Replay(false, false)).invoke(CLAIM))
                .isInstanceOf(EngineException.UnknownOutcome.class);
        assertThat(claimed).containsExactly("t-1");
    }

    @Test
    void callerAtAStandbyReceivesTheLeaf() {
        Standby members = new Standby();
        List<AppendResult> appended = new ArrayList<>();
        members.connections.add(payload -> CompletableFuture.supplyAsync(() -> leader.handleRequest(payload))
                .join());

        RequestTraceContext.start("4bf92f3577b34da6a3ce929d0e0e4736", appended::add);
        try {
            forwarder(members).invoke(CLAIM);
        } finally {
            RequestTraceContext.end();
        }

        assertThat(appended).extracting(AppendResult::index).containsExactly(1L);
    }

    @Test
    void answerThatWasLostIsGivenByTheNextLeaderAndNothingIsDoneAgain() {
        Standby members = new Standby();
        members.connections.add(payload -> {
            leader.handleRequest(payload);
            return failConnection();
        });
        members.connections.add(leader::handleRequest);
        forwarder(members).invoke(CLAIM);
        assertThat(claimed).containsExactly("t-1");
    }

    @Test
    void commandThatNeverArrivedIsDoneByTheNextLeader() {
        Standby members = new Standby();
        members.connections.add(payload -> failConnection());
        members.connections.add(leader::handleRequest);
        forwarder(members).invoke(CLAIM);
        assertThat(claimed).containsExactly("t-1");
    }

    /** A paused or partitioned leader does not close its connections. */
    @Test
    void timeoutLeavesTimeToRetryOnTheNextLeader() {
        Standby members = new Standby();
        members.connections.add(leader::handleRequest);
        forwarder(members).invoke(CLAIM);
        assertThat(members.lastTimeout.multipliedBy(3)).isLessThan(LeaderForwarder.RETRY_TIMEOUT);
    }

    /** The sender has since retried on the next leader, which may have rejected the command. */
    @Test
    void commandFromAnEarlierTermIsNotExecuted() {
        byte[] late = CommandCodec.encode(UUID.randomUUID(), CLAIM, TERM - 1);
        assertThatThrownBy(() -> decode(leader.handleRequest(late))).isInstanceOf(EngineException.NotCurrent.class);
        assertThat(claimed).isEmpty();
    }

    /** Two transactions for one record would leave changes in the database that are not in the ledger. */
    @Test
    void messageThatComesLateChangesNothing() {
        byte[] request = CommandCodec.encode(UUID.randomUUID(), CLAIM, TERM);
        leader.handleRequest(request);
        leader.handleRequest(request);
        assertThat(claimed).containsExactly("t-1");
        assertThat(ledger.head().size()).isEqualTo(2);
    }

    /** During an upgrade the next leader may run the older release. */
    @Test
    void leaderThatLacksACommandRejectsItOnlyIfItWasNotCommitted() {
        ServiceRegistry none = new ServiceRegistry();
        IdempotentCommandExecutor older = newExecutor(none, none, ledger, () -> true);
        byte[] request = CommandCodec.encode(UUID.randomUUID(), CLAIM, TERM);
        assertThatThrownBy(() -> decode(older.handleRequest(request))).hasMessageContaining("nodes.other-release");

        leader.handleRequest(request);

        assertThatThrownBy(() -> decode(older.handleRequest(request)))
                .isInstanceOf(EngineException.UnknownOutcome.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"res", "{}"})
    void unreadableResponseIsRetriedAndNotTakenForSuccess(String response) {
        Standby members = new Standby();
        members.connections.add(payload -> response.getBytes(StandardCharsets.UTF_8));
        members.connections.add(leader::handleRequest);

        forwarder(members).invoke(CLAIM);

        assertThat(claimed).containsExactly("t-1");
    }

    /** A new leader's state is unreliable until it has resolved earlier outcomes. */
    @Test
    void leaderWhoseGateIsClosedDoesNothing() {
        open = false;
        byte[] response = leader.handleRequest(CommandCodec.encode(UUID.randomUUID(), CLAIM, TERM));
        assertThatThrownBy(() -> decode(response)).isInstanceOf(EngineException.NotCurrent.class);
        assertThat(claimed).isEmpty();
    }

    /** If a node stops during a command, the outcome is unknown. */
    @Test
    void failureOfAStoppingNodeIsNotFinal() {
        failure = () -> {
            open = false;
            return new EngineException.Failed("the pool is closed", null);
        };
        byte[] request = CommandCodec.encode(UUID.randomUUID(), CLAIM, TERM);
        byte[] response = leader.handleRequest(request);
        assertThatThrownBy(() -> decode(response)).isInstanceOf(EngineException.UnknownOutcome.class);
        open = true;
        assertThat(decode(leader.handleRequest(request)).size()).isEqualTo(2);
        assertThat(claimed).containsExactly("t-1");
    }

    /** The gate stays open briefly. Reporting failure for a committed command would make the caller repeat it. */
    @ParameterizedTest
    @ValueSource(strings = {"find", "append", "head"})
    void leaderWhoseVoterStopsLeavesTheAnswerToTheNext(String stopsAt) {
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
        members.connections.add(newExecutor(services(tasks), services(tasks), stopping, () -> true)::handleRequest);
        members.connections.add(payload -> {
            ledger.quorum(true);
            return leader.handleRequest(payload);
        });

        forwarder(members).invoke(CLAIM);

        assertThat(claimed).containsExactly("t-1");
    }

    /** Its gate is still open, but the next leader may have reassigned or released the task. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void leaderThatIsCutOffAnswersNothingFromItsOwnRows(boolean heldByAnother) {
        UserTaskService reading = (UserTaskService) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {UserTaskService.class}, (proxy, method, args) -> {
                    if (heldByAnother) {
                        throw new EngineException.AlreadyDone("task.already-assigned", Map.of());
                    }
                    return null;
                });
        ledger.members(new Standby());
        IdempotentCommandExecutor partitioned = newExecutor(services(reading), services(reading), ledger, () -> true);

        assertThatThrownBy(() -> partitioned.execute(UUID.randomUUID(), () -> CLAIM, true))
                .isInstanceOf(EngineException.NotCurrent.class);
    }

    static Stream<RuntimeException> failuresAfterTheRecord() {
        return Stream.of(
                new EngineException.NoQuorum(null),
                new EngineException.DiskFull(null),
                new EngineException.Failed("what was done could not be read", null),
                new IllegalStateException("a fault of the program"));
    }

    @ParameterizedTest
    @MethodSource("failuresAfterTheRecord")
    void committedCommandIsNeverReportedAsUnchanged(RuntimeException thrown) {
        failure = () -> thrown;

        assertThatThrownBy(() -> leader.execute(UUID.randomUUID(), () -> CLAIM, true))
                .isInstanceOf(EngineException.UnknownOutcome.class);
    }

    @Test
    void nestedCommandLeavesTheOuterCommandItsId() {
        UUID outer = UUID.randomUUID();

        UUID recorded = CommandIdContext.runWith(outer, () -> {
            CommandIdContext.runWith(UUID.randomUUID(), CommandIdContext::next);
            return CommandIdContext.nextOrRandom();
        });

        assertThat(recorded).isEqualTo(outer);
        assertThat(CommandIdContext.next()).isEmpty();
    }

    @Test
    void rejectionIsReturnedImmediatelyAndUnchanged() {
        failure = () -> new EngineException.AlreadyDone(
                "task.done", Map.of("by", "p-2", "at", Instant.parse("2026-12-18T08:00:00Z")));
        Standby members = new Standby();
        members.connections.add(leader::handleRequest);
        assertThatThrownBy(() -> forwarder(members).invoke(CLAIM))
                .isInstanceOfSatisfying(EngineException.AlreadyDone.class, rejection -> {
                    assertThat(rejection.code()).isEqualTo("task.done");
                    assertThat(rejection.details())
                            .containsEntry("by", "p-2")
                            .containsEntry("at", Instant.parse("2026-12-18T08:00:00Z"));
                });
    }

    @Test
    void everyCommandAndErrorSurvivesEncoding() {
        List<EngineException> rejections = List.of(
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
                new EngineException.NotPermitted("record-too-large", Map.of()));
        for (EngineException rejection : rejections) {
            assertThatThrownBy(() -> decode(CommandCodec.encode(rejection)))
                    .isExactlyInstanceOf(rejection.getClass())
                    .isInstanceOfSatisfying(EngineException.class, decoded -> {
                        assertThat(decoded.code()).isEqualTo(rejection.code());
                        assertThat(decoded.details()).isEqualTo(rejection.details());
                    });
        }
        Map<String, Object> values = Map.of(
                "verdict",
                "grant",
                "amount",
                12,
                "share",
                new BigDecimal("0.12345678901234567891"),
                "holders",
                List.of(Map.of("a", true)));
        ServiceCall complete =
                ServiceCallFixture.capture(UserTaskService.class, service -> service.complete(CLERK, "t", values));
        CommandCodec.Request request =
                CommandCodec.decodeRequest(CommandCodec.encode(UUID.randomUUID(), complete, TERM));
        assertThat(CommandCodec.decodeCall(request, services(tasks))).isEqualTo(complete);
    }

    public interface EchoService extends AtMostOnceService {
        @Permission(Permission.Check.NODE)
        @Command("echo")
        Optional<byte[]> echo(byte[] body);
    }

    /** A member with an at-most-once service. Only {@code voter-1} is writable at first. */
    private final class EchoNode implements EchoService {
        private final EchoService forwarded;
        private boolean writable;
        private boolean forwarding = true;
        private int executions;

        EchoNode(String name) {
            writable = name.equals("voter-1");
            Engine engine = ForwardingEngineFixture.create(
                    new FakeClusterMessaging(name, handlers), EngineAvailability.STANDBY);
            engine.register(EchoService.class, shard -> this);
            forwarded = engine.service(EchoService.class);
        }

        @Override
        public Optional<byte[]> echo(byte[] body) {
            if (!writable) {
                return Optional.empty();
            }
            executions++;
            return Optional.of(body);
        }

        @Override
        public boolean isWritable() {
            return writable;
        }

        @Override
        public boolean shouldForward() {
            return forwarding;
        }
    }

    /** Intercepts the requests to {@code voter-1}. */
    private void intercept(String topic, UnaryOperator<UnaryOperator<byte[]>> interceptor) {
        handlers.compute("voter-1" + topic, (same, handler) -> interceptor.apply(handler));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{\"fee\": 0.12345678901234567890}", "\0\377"})
    void atMostOnceCommandKeepsItsBytes(String text) {
        byte[] body = text.getBytes(StandardCharsets.ISO_8859_1);

        assertThat(second.forwarded.echo(body).orElseThrow()).isEqualTo(body);
        assertThat(first.executions).isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void atMostOnceCommandIsNotRetriedAfterALostOrUnreadableResponse(boolean lost) {
        intercept(LeaderForwarder.AT_MOST_ONCE_TOPIC, handler -> request -> {
            handler.apply(request);
            return lost ? failConnection() : "{}".getBytes(StandardCharsets.UTF_8);
        });

        assertThatThrownBy(() -> second.forwarded.echo(new byte[1])).isInstanceOf(EngineException.UnknownOutcome.class);
        assertThat(first.executions).isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void atMostOnceCommandIsNotSentToALeaderThatFailsTheProbe(boolean dead) {
        first.writable = false;
        intercept(LeaderForwarder.AT_MOST_ONCE_TOPIC, handler -> request -> failConnection());
        intercept(LeaderForwarder.PROBE_TOPIC, handler -> request -> {
            second.forwarding = false;
            return dead ? failConnection() : handler.apply(request);
        });

        assertThat(second.forwarded.echo(new byte[1])).isEmpty();
    }

    @Test
    void declinedAtMostOnceCommandRunsOnTheNextLeader() {
        intercept(LeaderForwarder.AT_MOST_ONCE_TOPIC, handler -> request -> {
            first.writable = false;
            second.writable = true;
            return handler.apply(request);
        });

        assertThat(second.forwarded.echo(new byte[1])).isPresent();
        assertThat(first.executions).isZero();
        assertThat(second.executions).isOne();
    }

    @Test
    void exactlyOnceCommandCannotBypassDeduplication() {
        FakeClusterMessaging members = new FakeClusterMessaging("voter-1", new HashMap<>());
        ForwardingEngineFixture.create(members, EngineAvailability.OPEN).register(UserTaskService.class, it -> tasks);
        byte[] request = CommandCodec.encode(UUID.randomUUID(), CLAIM, TERM);

        members.request("voter-1", LeaderForwarder.AT_MOST_ONCE_TOPIC, request, Duration.ZERO);

        assertThat(claimed).isEmpty();
    }
}
