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
import org.chancery.engine.identity.Trace;

/** Encodes commands and responses as JSON, for nodes on the same or adjacent releases. */
final class Wire {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String INSTANT = "$instant";

    private Wire() {}

    /** A forwarded command, with the id that its record will have and the trace that it belongs to. */
    record Errand(UUID id, Act act, Optional<String> trace) {

        Errand(UUID id, Act act) {
            this(id, act, Trace.current());
        }
    }

    /**
     * The result of a command.
     *
     * @param size the ledger size that the result is based on
     */
    record Answer(String told, long size) {}

    /** @param term the term of the latest record known to the sender */
    static byte[] write(Errand errand, long term) {
        ObjectNode text = JSON.createObjectNode().put("term", term);
        text.put("id", errand.id().toString());
        text.put("act", errand.act().getClass().getSimpleName());
        text.set("with", JSON.valueToTree(errand.act()));
        errand.trace().ifPresent(trace -> text.put("trace", trace));
        return bytes(text);
    }

    static Errand errand(byte[] text) {
        try {
            JsonNode read = JSON.readTree(text);
            String name = read.path("act").asText();
            Class<?> act = Arrays.stream(Act.class.getPermittedSubclasses())
                    .filter(known -> known.getSimpleName().equals(name))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException(
                            "this node does not support the command '" + name + "': the nodes run different versions"));
            return new Errand(
                    UUID.fromString(read.path("id").asText()),
                    (Act) JSON.treeToValue(read.path("with"), act),
                    Optional.ofNullable(read.path("trace").textValue()));
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot decode a forwarded command", e);
        }
    }

    static byte[] write(Answer answer) {
        return bytes(JSON.createObjectNode().put("told", answer.told()).put("size", answer.size()));
    }

    static byte[] write(EngineException refusal) {
        ObjectNode text = JSON.createObjectNode();
        text.put("refused", refusal.getClass().getSimpleName());
        text.put("code", refusal.code());
        text.set("details", JSON.valueToTree(plain(refusal.details())));
        return bytes(text);
    }

    /** Returns the latest term that the sender of a request knew. */
    static long term(byte[] errand) {
        try {
            return JSON.readTree(errand).required("term").asLong();
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot decode a forwarded command", e);
        }
    }

    /** @throws EngineException if the response is an error */
    static Answer answer(byte[] text) {
        try {
            JsonNode read = JSON.readTree(text);
            if (read.has("refused")) {
                throw refusal(read);
            }
            return new Answer(read.path("told").asText(), read.path("size").asLong());
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot decode the response from another node", e);
        }
    }

    @SuppressWarnings("unchecked") // safe: the sender wrote this type
    private static EngineException refusal(JsonNode read) throws JsonProcessingException {
        String code = read.path("code").asText();
        Map<String, Object> details = (Map<String, Object>) rich(JSON.treeToValue(read.path("details"), Map.class));
        return switch (read.path("refused").asText()) {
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
                        .map(one -> new InvalidInput.Problem(
                                text(one, "field"), text(one, "code"), (Map<String, Object>) one.get("details")))
                        .toList());
            case "ModelRefused" ->
                new ModelRefused(list(details.get("findings"))
                        .map(one -> new ModelRefused.Finding(
                                text(one, "resource"), text(one, "element"), text(one, "code"), (Map<String, Object>)
                                        one.get("details")))
                        .toList());
            default -> failure(code);
        };
    }

    private static EngineException failure(String code) {
        RuntimeException there = new IllegalStateException("on the leader; see its log for details");
        return switch (code) {
            case "work-failed" -> EngineException.Failed.ofWork(there);
            case "record-too-large" -> EngineException.Failed.tooLarge(there);
            default -> new EngineException.Failed(String.valueOf(there.getMessage()), there);
        };
    }

    @SuppressWarnings("unchecked")
    private static Stream<Map<String, Object>> list(Object value) {
        return ((List<Map<String, Object>>) value).stream();
    }

    private static String text(Map<String, Object> one, String name) {
        return String.valueOf(one.get(name));
    }

    /** Converts a value to JSON types. Instants are tagged, because messages show them in the user's time zone. */
    private static Object plain(Object value) {
        return switch (value) {
            case Instant instant -> Map.of(INSTANT, instant.toString());
            case Map<?, ?> map -> {
                Map<String, Object> plain = new HashMap<>();
                map.forEach((name, one) -> plain.put(String.valueOf(name), plain(one)));
                yield plain;
            }
            case Collection<?> many -> many.stream().map(Wire::plain).toList();
            case InvalidInput.Problem problem ->
                Map.of("field", problem.field(), "code", problem.code(), "details", plain(problem.details()));
            case ModelRefused.Finding finding ->
                Map.of(
                        "resource", finding.resource(),
                        "element", finding.element(),
                        "code", finding.code(),
                        "details", plain(finding.details()));
            case String text -> text;
            case Number number -> number;
            case Boolean truth -> truth;
            default -> String.valueOf(value);
        };
    }

    private static Object rich(Object value) {
        return switch (value) {
            case Map<?, ?> map when map.get(INSTANT) instanceof String instant -> Instant.parse(instant);
            case Map<?, ?> map -> {
                Map<String, Object> rich = new HashMap<>();
                map.forEach((name, one) -> rich.put(String.valueOf(name), rich(one)));
                yield rich;
            }
            case List<?> many -> many.stream().map(Wire::rich).toList();
            case null, default -> value;
        };
    }

    private static byte[] bytes(JsonNode text) {
        try {
            return JSON.writeValueAsBytes(text);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot encode a command", e);
        }
    }
}
