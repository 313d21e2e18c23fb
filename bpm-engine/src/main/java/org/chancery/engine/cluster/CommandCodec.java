package org.chancery.engine.cluster;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.chancery.engine.EngineException;
import org.chancery.engine.EngineException.InvalidInput;
import org.chancery.engine.EngineException.ModelRefused;
import org.chancery.engine.RecordId;
import org.chancery.engine.identity.RequestTraceContext;

/** Encodes commands and responses as JSON, for nodes on the same or adjacent releases. */
final class CommandCodec {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String INSTANT = "$instant";

    private CommandCodec() {}

    /** A forwarded command, with the id that its record will have and the trace that it belongs to. */
    record Request(UUID id, EngineCommand command, Optional<String> trace) {

        Request(UUID id, EngineCommand command) {
            this(id, command, RequestTraceContext.current());
        }
    }

    /**
     * The result of a command.
     *
     * @param size the ledger size that the result is based on
     */
    record Response(String result, long size) {}

    /** @param term the term of the latest record known to the sender */
    static byte[] encode(Request request, long term) {
        ObjectNode text = JSON.createObjectNode().put("term", term);
        text.put("id", request.id().toString());
        text.put("act", request.command().getClass().getSimpleName());
        text.set("with", JSON.valueToTree(request.command()));
        request.trace().ifPresent(trace -> text.put("trace", trace));
        return toBytes(text);
    }

    static Request decodeRequest(byte[] text) {
        try {
            JsonNode json = JSON.readTree(text);
            String name = json.path("act").asText();
            Class<?> command = Arrays.stream(EngineCommand.class.getPermittedSubclasses())
                    .filter(known -> known.getSimpleName().equals(name))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException(
                            "this node does not support the command '" + name + "': the nodes run different versions"));
            return new Request(
                    UUID.fromString(json.path("id").asText()),
                    (EngineCommand) JSON.treeToValue(json.path("with"), command),
                    Optional.ofNullable(json.path("trace").textValue()));
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot decode a forwarded command", e);
        }
    }

    static byte[] encode(Response response) {
        return toBytes(JSON.createObjectNode().put("told", response.result()).put("size", response.size()));
    }

    static byte[] encode(EngineException error) {
        ObjectNode text = JSON.createObjectNode();
        text.put("refused", error.getClass().getSimpleName());
        text.put("code", error.code());
        text.set("details", JSON.valueToTree(toJsonValue(error.details())));
        return toBytes(text);
    }

    /** Returns the latest term that the sender of a request knew. */
    static long decodeTerm(byte[] request) {
        try {
            return JSON.readTree(request).required("term").asLong();
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot decode a forwarded command", e);
        }
    }

    /** @throws EngineException if the response is an error */
    static Response decodeResponse(byte[] text) {
        try {
            JsonNode json = JSON.readTree(text);
            if (json.has("refused")) {
                throw decodeError(json);
            }
            return new Response(json.path("told").asText(), json.path("size").asLong());
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot decode the response from another node", e);
        }
    }

    @SuppressWarnings("unchecked") // safe: the sender wrote this type
    private static EngineException decodeError(JsonNode json) throws JsonProcessingException {
        String code = json.path("code").asText();
        Map<String, Object> details =
                (Map<String, Object>) fromJsonValue(JSON.treeToValue(json.path("details"), Map.class));
        return switch (json.path("refused").asText()) {
            case "NoQuorum" -> new EngineException.NoQuorum(null);
            case "NotCurrent" -> new EngineException.NotCurrent(null);
            case "DiskFull" -> new EngineException.DiskFull(null);
            case "Diverged" -> new EngineException.Diverged(null);
            case "UnknownOutcome" ->
                new EngineException.UnknownOutcome(RecordId.parse(String.valueOf(details.get("record"))), null);
            case "NotPermitted" -> new EngineException.NotPermitted(code, details);
            case "AlreadyDone" -> new EngineException.AlreadyDone(code, details);
            case "NotFound" ->
                new EngineException.NotFound(String.valueOf(details.get("what")), String.valueOf(details.get("id")));
            case "InvalidInput" ->
                new InvalidInput(list(details.get("problems"))
                        .map(item -> new InvalidInput.Problem(
                                text(item, "field"), text(item, "code"), (Map<String, Object>) item.get("details")))
                        .toList());
            case "ModelRefused" ->
                new ModelRefused(list(details.get("findings"))
                        .map(item -> new ModelRefused.Finding(
                                text(item, "resource"), text(item, "element"), text(item, "code"), (Map<String, Object>)
                                        item.get("details")))
                        .toList());
            default -> remoteFailure(code);
        };
    }

    private static EngineException remoteFailure(String code) {
        RuntimeException remote = new IllegalStateException("on the leader; see its log for details");
        return switch (code) {
            case "work-failed" -> EngineException.Failed.ofServiceTask(remote);
            case "record-too-large" -> EngineException.Failed.tooLarge(remote);
            default -> new EngineException.Failed(String.valueOf(remote.getMessage()), remote);
        };
    }

    @SuppressWarnings("unchecked")
    private static Stream<Map<String, Object>> list(Object value) {
        return ((List<Map<String, Object>>) value).stream();
    }

    private static String text(Map<String, Object> item, String name) {
        return String.valueOf(item.get(name));
    }

    /** Converts a value to JSON types. Instants are tagged, because messages show them in the user's time zone. */
    private static Object toJsonValue(Object value) {
        return switch (value) {
            case Instant instant -> Map.of(INSTANT, instant.toString());
            case Map<?, ?> map -> {
                Map<String, Object> encoded = new HashMap<>();
                map.forEach((name, item) -> encoded.put(String.valueOf(name), toJsonValue(item)));
                yield encoded;
            }
            case Collection<?> items ->
                items.stream().map(CommandCodec::toJsonValue).toList();
            case InvalidInput.Problem problem ->
                Map.of("field", problem.field(), "code", problem.code(), "details", toJsonValue(problem.details()));
            case ModelRefused.Finding finding ->
                Map.of(
                        "resource", finding.resource(),
                        "element", finding.element(),
                        "code", finding.code(),
                        "details", toJsonValue(finding.details()));
            case String text -> text;
            case Number number -> number;
            case Boolean flag -> flag;
            default -> String.valueOf(value);
        };
    }

    private static Object fromJsonValue(Object value) {
        return switch (value) {
            case Map<?, ?> map when map.get(INSTANT) instanceof String instant -> Instant.parse(instant);
            case Map<?, ?> map -> {
                Map<String, Object> decoded = new HashMap<>();
                map.forEach((name, item) -> decoded.put(String.valueOf(name), fromJsonValue(item)));
                yield decoded;
            }
            case List<?> items ->
                items.stream().map(CommandCodec::fromJsonValue).toList();
            case null, default -> value;
        };
    }

    private static byte[] toBytes(JsonNode text) {
        try {
            return JSON.writeValueAsBytes(text);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot encode a command", e);
        }
    }
}
