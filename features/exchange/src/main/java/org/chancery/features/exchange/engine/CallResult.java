package org.chancery.features.exchange.engine;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.api.value.CaseValueCodec;
import org.chancery.engine.spi.form.FormInputValidator;
import org.chancery.features.exchange.Endpoint;
import org.chancery.features.exchange.Exchange;
import org.chancery.features.exchange.Exchange.State;
import org.chancery.features.exchange.HttpTransport;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * How an outbound call has ended.
 *
 * @param values the validated response by field
 * @param response what its commitment covers; empty if no response was accepted
 * @param receipt the peer's, verified; otherwise empty
 * @param repeatable whether the same id may yet get another result
 */
record CallResult(
        State state, Map<String, Object> values, Optional<JsonNode> response, String receipt, boolean repeatable) {

    static CallResult failed(State state) {
        return new CallResult(state, Map.of(), Optional.empty(), "", state != State.ABSENT && state != State.REFUSED);
    }

    /** Interprets the reply of a mock, or of a system that is no peer. Keeps only the declared members. */
    static CallResult ofReply(Connector connector, HttpTransport.Reply reply, FormInputValidator validator) {
        if (reply.status() >= 300) {
            return failed(
                    reply.status() >= 500
                            ? State.UNAVAILABLE
                            : Set.of(404, 410).contains(reply.status()) ? State.ABSENT : State.REFUSED);
        }
        try {
            Map<String, Object> values = connector.readResponse(parse(reply.body()), validator);
            return new CallResult(
                    State.ANSWERED,
                    values,
                    Optional.of(toMessage("answered", CaseValueCodec.toPlain(values))),
                    "",
                    false);
        } catch (InvalidInput invalid) {
            return failed(State.INVALID);
        }
    }

    /** Accepts a peer's answer, whatever its status, only with a receipt that commits to it. */
    static CallResult ofPeerReply(
            Connector connector,
            HttpTransport.Reply reply,
            FormInputValidator validator,
            Endpoint peer,
            Exchange request,
            String salt) {
        if (reply.status() == 409) { // its earlier answer was lost, and no longer holds
            return new CallResult(State.INVALID, Map.of(), Optional.empty(), "", false);
        }
        if (reply.status() != 200) {
            return failed(reply.status() == 422 ? State.INVALID : State.UNAVAILABLE);
        }
        JsonNode answer = parse(reply.body());
        String status = answer.path("status").asString("");
        if (!status.matches("answered|absent|refused") || !answer.path("values").isObject()) {
            return failed(State.INVALID);
        }
        State state = State.valueOf(status.toUpperCase(Locale.ROOT));
        try {
            JsonNode sent = answer.get("values");
            Map<String, Object> values = state == State.ANSWERED ? connector.readResponse(sent, validator) : Map.of();
            JsonNode message = toMessage(status, sent);
            Exchange ended = new Exchange(
                    request.id(),
                    request.direction(),
                    request.operation(),
                    state,
                    request.at(),
                    request.request(),
                    ExchangeContent.commit(salt, message));
            String receipt = answer.path("receipt").asString("");
            return (state == State.ANSWERED || sent.isEmpty()) && ExchangeReceipts.proves(peer, receipt, ended)
                    ? new CallResult(state, values, Optional.of(message), receipt, false)
                    : failed(State.INVALID);
        } catch (InvalidInput | IllegalArgumentException | JacksonException invalid) {
            return failed(State.INVALID);
        }
    }

    static JsonNode toMessage(String status, Object values) {
        return JsonCodec.JSON.valueToTree(Map.of("status", status, "values", values));
    }

    /** Returns a missing node for anything but JSON. */
    static JsonNode parse(String body) {
        try {
            return JsonCodec.parse(body);
        } catch (EngineException.Failed malformed) {
            return MissingNode.getInstance();
        }
    }

    @Override
    public String toString() {
        return "CallResult[" + state + "]";
    }
}
