package org.chancery.features.exchange.engine;

import java.sql.Connection;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.api.RecordId;
import org.chancery.engine.api.identity.ActorContext;
import org.chancery.engine.api.identity.CommandIdContext;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.form.FormInputValidator;
import org.chancery.engine.spi.form.FormSchema;
import org.chancery.engine.spi.module.CaseRuntime;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.features.exchange.Endpoint;
import org.chancery.features.exchange.Exchange;
import org.chancery.features.exchange.Exchange.Direction;
import org.chancery.features.exchange.Exchange.State;
import org.chancery.features.exchange.OfferService;
import org.chancery.ledger.Sha256;
import tools.jackson.databind.JsonNode;

/** Opens a case, delivers a message or stores a batch in the same record that marks the request as served. */
record DefaultInboundService(ModuleContext context) implements InboundService {

    /** The private value of a record that holds a feed's batch. */
    static final String BATCH = "facts.batch";

    @Override
    public void loadDemoRows(String feed, String rows) {
        var request = new OfferService.Request(feed, "{\"values\":{\"rows\":" + rows.strip() + "}}", "", "");
        var exchange = new Exchange(feed, Direction.INBOUND, feed, State.WAITING, 0, Sha256.hex(request.body()), "");
        ActorContext.runAsEngine(
                () -> serveOnce(new Submission("demo", exchange, request, "", true, "", Set.of()), connection -> {}));
    }

    @Override
    public Entry serve(Actor caller, Submission submission) {
        return ActorContext.runAs(
                caller,
                () -> serveOnce(submission, connection -> requireStillAdmitted(connection, caller, submission)));
    }

    private void requireStillAdmitted(Connection connection, Actor caller, Submission submission) {
        CatalogueRepository.Declared declared = new CatalogueRepository(connection)
                .requireOffer(submission.exchange().operation());
        LocalDate today =
                LocalDate.ofInstant(context.clock().instant(), context.config().zone());
        boolean registered = context.isSandbox()
                || new EndpointRepository(connection)
                        .requireCaller(caller)
                        .name()
                        .equals(submission.endpoint());
        boolean granted = submission.exchange().state() == State.REFUSED
                || Offer.parse(declared.file())
                        .findGrantedFields(connection, declared.process(), submission.endpoint(), today)
                        .filter(fields -> fields.containsAll(submission.fields()))
                        .isPresent();
        if (!registered || !granted) {
            throw new EngineException.NotCurrent(null);
        }
    }

    private Entry serveOnce(Submission submission, Consumer<Connection> check) {
        UUID record = CommandIdContext.nextOrRandom();
        return CommandIdContext.runWith(
                record,
                () -> context.transactions().runWithRetry(connection -> {
                    check.accept(connection);
                    return new ExchangeRepository(connection, submission.endpoint())
                            .find(submission.exchange().id(), Direction.INBOUND)
                            .map(row -> new Entry(
                                    row.exchange(),
                                    row.served().record(),
                                    row.served().result()))
                            .orElseGet(() -> insert(connection, submission, RecordId.format(record)));
                }));
    }

    private Entry insert(Connection connection, Submission submission, String record) {
        Exchange exchange = submission.exchange();
        Instant now = context.clock().instant();
        BusinessTransition event = new BusinessTransition(ExchangeReceipts.SERVED, now);
        State state = exchange.state();
        String response = exchange.response();
        Map<String, Object> result = Map.of();
        if (state == State.WAITING) {
            Optional<Map<String, Object>> executed = execute(connection, submission, event, record);
            state = executed.isPresent() ? State.ANSWERED : State.ABSENT;
            result = executed.orElse(Map.of());
            response = submission.salt().isEmpty()
                    ? ""
                    : ExchangeContent.commit(submission.salt(), CallResult.toMessage(state.code(), result));
        }
        Exchange served = new Exchange(
                exchange.id(),
                Direction.INBOUND,
                exchange.operation(),
                state,
                now.toEpochMilli(),
                exchange.request(),
                response);
        new ExchangeRepository(connection, submission.endpoint())
                .insert(
                        new ExchangeRepository.Row(
                                served,
                                submission.peerReceipt(),
                                JsonCodec.write(new ExchangeRepository.Served(record, result)),
                                ""),
                        result.getOrDefault(Offer.CASE, "").toString());
        Exchange shown = submission.published()
                ? served
                : new Exchange(served.id(), Direction.INBOUND, served.operation(), state, served.at(), "", "");
        CaseEventRecorder.annotate(connection, ExchangeReceipts.describe(event, submission.endpoint(), shown));
        return new Entry(served, record, result);
    }

    /** Returns the response's values; empty if no case waits for the message. */
    private Optional<Map<String, Object>> execute(
            Connection connection, Submission submission, BusinessTransition event, String record) {
        Offer offer = Offer.parse(new CatalogueRepository(connection)
                .requireOffer(submission.exchange().operation())
                .file());
        JsonNode values = JsonCodec.parse(submission.request().body()).path("values");
        return switch (offer.operation()) {
            case Offer.Opening(String service) ->
                Optional.of(
                        Map.of(Offer.CASE, open(connection, service, offer.form(), validate(offer, values), record)));
            case Offer.Delivery(String message) ->
                deliver(connection, submission.endpoint(), offer, message, validate(offer, values))
                        ? Optional.of(Map.of())
                        : Optional.empty();
            case Offer.Feed feed -> {
                List<Map<String, Object>> rows = validateRows(offer, values);
                String hash = Sha256.hex(submission.request().body());
                new FeedRepository(connection, offer.name())
                        .add(feed, rows, hash, context.clock().instant(), record);
                event.with("rows", rows.size())
                        .with(
                                "publicKey",
                                new EndpointRepository(connection)
                                        .findActive(submission.endpoint())
                                        .map(Endpoint::publicKey)
                                        .orElse(null))
                        .withPrivateValue(BATCH, JsonCodec.JSON.convertValue(submission.request(), Map.class));
                yield Optional.of(Map.of(Offer.ROWS, rows.size()));
            }
            case Offer.Read replaced -> throw new EngineException.NotCurrent(null);
        };
    }

    private Map<String, Object> validate(Offer offer, JsonNode values) {
        return new FormInputValidator(context.config().checks()).validate(offer.form(), toMap(values));
    }

    /** @throws InvalidInput unless it is an object */
    static Map<String, Object> toMap(JsonNode values) {
        if (!values.isObject()) {
            throw new InvalidInput("values", "offer.malformed", Map.of());
        }
        Map<String, Object> map = new HashMap<>();
        values.forEachEntry((key, value) -> map.put(key, JsonCodec.JSON.convertValue(value, Object.class)));
        return map;
    }

    private List<Map<String, Object>> validateRows(Offer offer, JsonNode values) {
        JsonNode rows = values.path(Offer.ROWS);
        if (!rows.isArray() || rows.isEmpty() || rows.size() > OfferService.MAX_ROWS || values.size() > 1) {
            throw new InvalidInput(Offer.ROWS, "offer.rows", Map.of("max", OfferService.MAX_ROWS));
        }
        List<Map<String, Object>> valid = new ArrayList<>();
        try {
            rows.forEach(row -> valid.add(validate(offer, row)));
        } catch (InvalidInput invalid) {
            InvalidInput.Problem first = invalid.problems().getFirst();
            throw new InvalidInput("rows[" + valid.size() + "]." + first.field(), first.code(), first.details());
        }
        return valid;
    }

    private String open(
            Connection connection, String service, FormSchema form, Map<String, Object> values, String record) {
        context.runtime().requireNotSuspended(service);
        return context.runtime().open(connection, service, form, values, record);
    }

    /** Reaches only a case that the endpoint has opened or that has called it, in a process of the offer's pack. Sets only the variables that their event allows. */
    private boolean deliver(
            Connection connection, String endpoint, Offer offer, String message, Map<String, Object> values) {
        Optional<CaseRuntime.MessageSubscription> waiting = EngineTransaction.of(connection)
                .cases()
                .findByNumber(CaseValues.toText(values.get(Offer.CASE)))
                .filter(found -> new ExchangeRepository(connection, endpoint).hasCase(found.number()))
                .stream()
                .flatMap(found -> context.runtime().findSubscriptions(found, message).stream())
                .filter(found -> context.models()
                        .findFile(found.definitionId(), offer.name() + Offer.SUFFIX)
                        .isPresent())
                .findFirst();
        waiting.ifPresent(subscription -> {
            Map<String, Object> variables = new HashMap<>();
            context.models()
                    .process(subscription.definitionId())
                    .messaging()
                    .fieldsAt(subscription.element())
                    .forEach(name -> offer.form()
                            .field(name)
                            .ifPresent(field -> variables.put(
                                    name, CaseValues.normalize(values.getOrDefault(name, field.emptyValue())))));
            context.runtime().deliver(subscription, variables);
        });
        return waiting.isPresent();
    }
}
