package org.chancery.features.exchange.engine;

import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.concurrent.DaemonThreads;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.cases.WaitingStep;
import org.chancery.engine.spi.form.FormInputValidator;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.features.exchange.ConnectorService;
import org.chancery.features.exchange.Endpoint;
import org.chancery.features.exchange.Exchange.Direction;
import org.chancery.features.exchange.Exchange.State;
import org.chancery.features.exchange.HttpTransport;
import org.chancery.features.exchange.HttpTransport.Reply;
import org.chancery.features.exchange.engine.ExchangeRepository.Row;
import org.chancery.features.exchange.engine.ExchangeRepository.Waiting;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.Sha256;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Sends the requests of waiting steps, each on a thread of its own, and ends the steps. All progress is in the ledger, so a
 * new leader repeats whatever has not ended, with the same id.
 */
final class CallDispatcher implements ConnectorService, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(CallDispatcher.class);

    /** Below the number of requests that another deployment lets one account have in progress. */
    private static final int MAX_RUNNING = 24;

    /** While the ledger does not grow, the database is searched only this often. */
    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(2);

    /** A slow search delays the next, so that searching takes about one part in this many of the time. */
    private static final int SEARCH_SHARE = 20;

    /** A call whose result cannot be saved this often gets an incident. */
    private static final int MAX_FAILURES = 5;

    private final ModuleContext context;
    private final FormInputValidator validator;
    private final Set<Waiting> running = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads =
            Executors.newCachedThreadPool(DaemonThreads.named("connector").factory());
    private final Map<Waiting, Integer> failures = new ConcurrentHashMap<>();
    private long earliestSearch = System.nanoTime();
    private long ledgerSize;
    private boolean hadGrown;
    private long searchedAt = System.nanoTime();

    /** Provides the result of one call. */
    @FunctionalInterface
    private interface Responder {
        CallResult respond(Connector connector, Row row, ExchangeContent content);
    }

    CallDispatcher(ModuleContext context) {
        this.context = context;
        validator = new FormInputValidator(context.config().checks());
    }

    @Override
    public synchronized void dispatch(HttpTransport transport) {
        if (!context.runsBackgroundWork()) {
            failures.clear();
            return;
        }
        long began = System.nanoTime();
        if (began - earliestSearch < 0 || !isSearchDue()) {
            return;
        }
        List<Waiting> due = findDue();
        earliestSearch = began + Math.min(SEARCH_SHARE * (System.nanoTime() - began), 5 * IDLE_INTERVAL.toNanos());
        Map<String, Long> counts =
                running.stream().collect(Collectors.groupingBy(Waiting::endpoint, Collectors.counting()));
        for (Waiting call : due) {
            if (!running.contains(call) && counts.merge(call.endpoint(), 1L, Long::sum) <= MAX_RUNNING) {
                running.add(call);
                threads.execute(() -> runInBackground(call, transport));
            }
        }
    }

    /** Searches once more after the ledger has stopped growing, because a record's rows become visible after it. */
    private boolean isSearchDue() {
        long size = context.ledger().head().size();
        boolean due = hadGrown || size != ledgerSize || System.nanoTime() - searchedAt > IDLE_INTERVAL.toNanos();
        hadGrown = size != ledgerSize;
        ledgerSize = size;
        searchedAt = due ? System.nanoTime() : searchedAt;
        return due;
    }

    /** Runs all calls at once, in a sandbox. */
    void drain(BiFunction<Connector, JsonNode, Reply> mocks) {
        for (List<Waiting> due = findDue(); !due.isEmpty(); due = findDue()) {
            due.forEach(call -> run(
                    call,
                    (connector, row, content) -> CallResult.ofReply(
                            connector, mocks.apply(connector, content.request().get("values")), validator)));
        }
    }

    /** Includes the calls whose step has gone, so that they are closed. */
    private List<Waiting> findDue() {
        return context.transactions().run(connection -> {
            List<Waiting> calls = ExchangeRepository.findWaiting(connection);
            Set<String> blocked = calls.isEmpty()
                    ? Set.of()
                    : WaitingStep.findAll(connection, ConnectorTask.TEMPLATE.name()).stream()
                            .filter(WaitingStep::blocked)
                            .map(WaitingStep::executionId)
                            .collect(Collectors.toSet());
            return calls.stream().filter(call -> !blocked.contains(call.step())).toList();
        });
    }

    private void runInBackground(Waiting call, HttpTransport transport) {
        try {
            run(call, (connector, row, content) -> send(transport, connector, row, content));
            failures.remove(call);
        } catch (RuntimeException failure) {
            String code = failure instanceof EngineException known ? known.code() : "failed";
            LOG.info(
                    "Call {} did not end: {} ({})",
                    call.id(),
                    code,
                    failure.getClass().getSimpleName());
            boolean outage = failure instanceof LedgerException || failure instanceof EngineException.NoQuorum;
            if (!outage && failures.merge(call, 1, Integer::sum) >= MAX_FAILURES) {
                failures.remove(call);
                tryRaiseIncident(call, code);
            }
            LockSupport.parkNanos(IDLE_INTERVAL.toNanos());
        } finally {
            running.remove(call);
        }
    }

    private void tryRaiseIncident(Waiting call, String code) {
        try {
            context.transactions().runWithRetry(connection -> {
                WaitingStep.find(connection, call.step()).ifPresent(step -> step.fail(code));
                return call;
            });
        } catch (EngineException unavailable) {
            LOG.info("Call {} will be repeated: {}", call.id(), unavailable.code());
        }
    }

    private void run(Waiting call, Responder responder) {
        Optional<Row> found = context.transactions()
                .run(connection ->
                        new ExchangeRepository(connection, call.endpoint()).find(call.id(), Direction.OUTBOUND))
                .filter(row -> row.exchange().state() == State.WAITING);
        Optional<WaitingStep> step =
                context.transactions().run(connection -> WaitingStep.find(connection, call.step()));
        if (found.isEmpty() || step.filter(WaitingStep::blocked).isPresent()) {
            return;
        }
        Row row = found.get();
        Optional<ExchangeContent> content = ExchangeContent.decrypt(context.keys(), call.id(), row.content());
        CallResult result = step.isEmpty() || content.isEmpty()
                ? CallResult.failed(State.DENIED)
                : responder.respond(
                        row.call()
                                .task()
                                .findConnector(context.models(), row.call().definitionId()),
                        row,
                        content.get());
        try {
            context.transactions().runWithRetry(connection -> end(connection, call, result));
        } catch (NotPermitted | InvalidInput | EngineException.NotFound | EngineException.Failed failure) {
            tryRaiseIncident(call, failure.code()); // a later step has failed, and no user would see that
        }
    }

    private CallResult send(HttpTransport transport, Connector connector, Row row, ExchangeContent content) {
        Optional<Endpoint> registered = context.transactions()
                .run(connection -> new EndpointRepository(connection).findActive(connector.endpoint()));
        JsonNode values = content.request().get("values");
        if (registered.isEmpty() && transport.usesMocks()) {
            return CallResult.ofReply(connector, connector.mock(values), validator);
        }
        Optional<CallResult> result = connector.callsPeer()
                ? registered
                        .filter(Endpoint::hasLedger)
                        .flatMap(peer -> transport
                                .send(peer, toPeerRequest(connector, row, content))
                                .map(reply -> CallResult.ofPeerReply(
                                        connector, reply, validator, peer, row.exchange(), content.salt())))
                : registered
                        .flatMap(endpoint -> transport.send(
                                endpoint, connector.toRequest(row.exchange().id(), values)))
                        .map(reply -> CallResult.ofReply(connector, reply, validator));
        return result.orElse(CallResult.failed(State.UNAVAILABLE));
    }

    private HttpTransport.Request toPeerRequest(Connector connector, Row row, ExchangeContent content) {
        ObjectNode body = (ObjectNode) content.request().deepCopy();
        body.put("salt", content.salt()).put("receipt", new ExchangeReceipts(context).issue(row));
        return new HttpTransport.Request(
                row.exchange().id(),
                "POST",
                "/api/exchange/offers/" + connector.offer(),
                body.toString(),
                connector.timeout(),
                connector.attempts());
    }

    /** Returns whether the call has ended. The retry of an incident has the same id, unless that would repeat the answer. */
    private boolean end(Connection connection, Waiting call, CallResult received) {
        ExchangeRepository exchanges = new ExchangeRepository(connection, call.endpoint());
        Row row = exchanges.lock(call.id(), Direction.OUTBOUND).orElseThrow();
        Optional<WaitingStep> step = WaitingStep.find(connection, call.step());
        if (row.exchange().state() != State.WAITING
                || step.filter(WaitingStep::blocked).isPresent()) {
            return false;
        }
        Optional<ExchangeContent> content = ExchangeContent.decrypt(context.keys(), call.id(), row.content());
        CallResult result = content.isPresent() ? received : CallResult.failed(State.DENIED);
        State state = step.isPresent() ? result.state() : State.CANCELLED;
        boolean uncaught =
                step.isPresent() && state != State.ANSWERED && !step.get().isCaught(state.code());
        if (uncaught && result.repeatable()) {
            step.get().fail("connector." + state.code());
            return false;
        }
        Set<String> subjects = ExchangeContent.subjectsOf(row.content());
        Optional<ExchangeContent> answered = result.response()
                .map(response ->
                        new ExchangeContent(content.get().salt(), content.get().request(), response));
        String response = answered.map(both -> ExchangeContent.commit(both.salt(), both.response()))
                .orElse("");
        exchanges.endCall(
                call.id(),
                state,
                context.clock().instant(),
                response,
                result.receipt(),
                answered.map(both -> both.encrypt(context.keys(), call.id(), subjects))
                        .orElse(row.content()));
        step.ifPresent(waiting -> {
            CaseEventRecorder events = new CaseEventRecorder(connection, waiting.rootId());
            events.add(events.newTransition("exchange-ended")
                    .with("exchange", call.id())
                    .with("response", response.isEmpty() ? null : response)
                    .with("peerReceipt", result.receipt().isEmpty() ? null : Sha256.base64Url(result.receipt())));
            if (uncaught) {
                new CallQueue(events, context.keys(), context.clock().instant())
                        .add(
                                row.call(),
                                call.endpoint(),
                                row.exchange().operation(),
                                content.orElseThrow().request(),
                                subjects);
                waiting.fail("connector." + state.code());
            } else if (state == State.ANSWERED) {
                waiting.complete(row.call().task().toVariables(result.values(), subjects));
            } else {
                waiting.throwError(state.code());
            }
        });
        return true;
    }

    /** Does not interrupt running calls, because an interrupt closes the files that they are writing. */
    @Override
    public void close() {
        threads.shutdown();
    }
}
