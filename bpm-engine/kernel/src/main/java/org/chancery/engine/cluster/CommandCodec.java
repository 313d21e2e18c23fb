package org.chancery.engine.cluster;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.api.EngineException.ModelRefused;
import org.chancery.engine.api.RecordId;
import org.chancery.engine.api.identity.RequestTraceContext;
import org.chancery.engine.command.ServiceCall;
import org.chancery.engine.command.ServiceRegistry;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Encodes commands and responses as JSON, for nodes on the same or adjacent releases. */
final class CommandCodec {

    private static final ObjectMapper JSON = JsonMapper.builderWithJackson2Defaults()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .changeDefaultVisibility(
                    visible -> visible.withIsGetterVisibility(Visibility.NONE)) // a record is its components only
            .disable(DateTimeFeature.WRITE_DATES_AS_TIMESTAMPS, DateTimeFeature.WRITE_DURATIONS_AS_TIMESTAMPS)
            .build();

    private static final String INSTANT = "$instant";

    private CommandCodec() {}

    /**
     * A forwarded command.
     *
     * @param id the id that its record will have
     * @param term the term of the latest record known to the sender
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Request(UUID id, long term, String command, List<JsonNode> arguments, Optional<String> trace) {}

    /**
     * The result of a command.
     *
     * @param size the ledger size that the result is based on
     */
    record Response(Object result, long size) {}

    static byte[] encode(UUID id, ServiceCall call, long term) {
        List<JsonNode> arguments =
                call.arguments().stream().<JsonNode>map(JSON::valueToTree).toList();
        return toBytes(
                new Request(id, term, call.command().orElseThrow().value(), arguments, RequestTraceContext.current()));
    }

    static Request decodeRequest(byte[] text) {
        try {
            return JSON.readValue(text, Request.class);
        } catch (JacksonException e) {
            throw new IllegalArgumentException("cannot decode a forwarded command", e);
        }
    }

    /** @throws EngineException.NotPermitted if this node has no such command */
    static ServiceCall decodeCall(Request request, ServiceRegistry registry) {
        ServiceRegistry.RegisteredCommand command = registry.commands().get(request.command());
        if (command == null
                || command.method().getParameterCount() != request.arguments().size()) {
            throw new EngineException.NotPermitted("nodes.other-release", Map.of());
        }
        Type[] types = command.method().getGenericParameterTypes();
        Object[] arguments = new Object[types.length];
        Arrays.setAll(arguments, index -> decodeValue(request.arguments().get(index), types[index]));
        return new ServiceCall(command.service(), command.method(), Arrays.asList(arguments));
    }

    private static Object decodeValue(JsonNode value, Type type) {
        try {
            return type == void.class ? null : JSON.treeToValue(value, JSON.constructType(type));
        } catch (JacksonException e) {
            // omit the cause: its message quotes the value, which may be personal data
            throw new IllegalArgumentException("a forwarded value is not a valid " + type.getTypeName());
        }
    }

    static byte[] encode(Response response) {
        return toBytes(response);
    }

    static byte[] encode(EngineException error) {
        ObjectNode text = JSON.createObjectNode();
        text.put("error", error.getClass().getSimpleName());
        text.put("code", error.code());
        text.set("details", JSON.valueToTree(toJsonValue(error.details())));
        return toBytes(text);
    }

    /** @throws EngineException if the response is an error */
    static Response decodeResponse(byte[] text, Type resultType) {
        try {
            JsonNode json = JSON.readTree(text);
            if (json.has("error")) {
                throw decodeError(json);
            }
            return new Response(
                    decodeValue(json.path("result"), resultType),
                    json.required("size").asLong(0));
        } catch (JacksonException e) {
            throw new IllegalArgumentException("cannot decode the response from another node", e);
        }
    }

    @SuppressWarnings("unchecked") // safe: the sender wrote this type
    private static EngineException decodeError(JsonNode json) {
        String code = json.path("code").asString("");
        Map<String, Object> details =
                (Map<String, Object>) fromJsonValue(JSON.treeToValue(json.path("details"), Map.class));
        return switch (json.path("error").asString("")) {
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
            case "service-task-failed" -> EngineException.Failed.ofServiceTask(remote);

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

    private static byte[] toBytes(Object message) {
        try {
            return JSON.writeValueAsBytes(message);
        } catch (JacksonException e) {
            throw new IllegalStateException("cannot encode a command", e);
        }
    }
}
