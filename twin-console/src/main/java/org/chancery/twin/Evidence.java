package org.chancery.twin;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.StreamSupport;
import org.chancery.engine.TextHash;
import org.erdtman.jcs.JsonCanonicalizer;

/**
 * The data on which an alert was raised. It is stored as canonical JSON (RFC 8785) under its SHA-256, which the alert
 * and its case reference, so later changes to the city cannot alter it. It contains no values from personal devices.
 *
 * @param readings the readings of the devices in breach, of any quality
 * @param faults the message faults of those devices
 * @param touched see {@link Graph#touched}
 */
public record Evidence(
        String rule,
        String subject,
        Instant at,
        Table table,
        List<Series> readings,
        List<Series> neighbours,
        List<Fault> faults,
        SortedMap<String, List<String>> touched) {

    public static final String SHELF = "evidence";

    private static final ObjectMapper JSON = new ObjectMapper();

    /** The decision version that was active, and the outputs of the matching row by name. */
    public record Table(String decision, int version, String sha256, String row, Map<String, Object> outputs) {}

    /**
     * @param readings oldest first
     * @param cut whether older readings in the window were dropped for lack of space
     */
    public record Series(String device, String attribute, List<Reading> readings, boolean cut) {}

    /** Thrown if stored evidence does not match its hash. */
    public static final class Altered extends RuntimeException {
        private Altered(String hash) {
            super("stored evidence " + hash + " does not match its hash");
        }
    }

    /**
     * Loads evidence for display, without the readings and faults of devices that have since become personal.
     *
     * @param hash the hash referenced by an alert or a case
     * @return empty if this node does not have it, or not yet
     * @throws Altered if the stored text does not match the hash
     */
    public static Optional<Evidence> of(Mirror mirror, String hash) {
        return mirror.kept(SHELF, hash).map(text -> read(text, hash).without(mirror::isPersonal));
    }

    private Evidence without(Predicate<String> personal) {
        return new Evidence(
                rule,
                subject,
                at,
                table,
                readings.stream().filter(it -> !personal.test(it.device())).toList(),
                neighbours.stream().filter(it -> !personal.test(it.device())).toList(),
                faults.stream().filter(it -> !personal.test(it.device())).toList(),
                touched);
    }

    /** @throws Altered unless the text has this hash */
    public static Evidence read(String text, String hash) {
        if (!TextHash.of(text).equals(hash)) {
            throw new Altered(hash);
        }
        try {
            JsonNode all = JSON.readTree(text);
            return new Evidence(
                    all.path("rule").asText(),
                    all.path("subject").asText(),
                    Instant.parse(all.path("at").asText()),
                    JSON.treeToValue(all.path("table"), Table.class),
                    each(all.path("readings")).stream().map(Evidence::series).toList(),
                    each(all.path("neighbours")).stream().map(Evidence::series).toList(),
                    each(all.path("faults")).stream().map(Evidence::fault).toList(),
                    JSON.convertValue(all.path("touched"), new TypeReference<>() {}));
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the event that stores this evidence under its hash. */
    public Event.Kept kept() {
        ObjectNode all = JSON.createObjectNode().put("rule", rule).put("subject", subject);
        all.put("at", at.toString());
        all.set("table", JSON.valueToTree(table));
        all.set("touched", JSON.valueToTree(touched));
        write(readings, all.putArray("readings"));
        write(neighbours, all.putArray("neighbours"));
        ArrayNode told = all.putArray("faults");
        faults.forEach(fault -> told.addObject()
                .put("device", fault.device())
                .put("kind", fault.kind().name())
                .put("at", fault.at().toString())
                .put("count", fault.count())
                .set("facts", JSON.valueToTree(fault.facts())));
        try {
            String text = new JsonCanonicalizer(all.toString()).getEncodedString();
            return new Event.Kept(SHELF, TextHash.of(text), Optional.of(text));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Writes each reading as [time, value, sequence, quality]. The sequence is a string, because JSON numbers are exact
     * only up to 2^53.
     */
    private static void write(List<Series> all, ArrayNode into) {
        for (Series series : all) {
            ArrayNode rows = into.addObject()
                    .put("device", series.device())
                    .put("attribute", series.attribute())
                    .put("cut", series.cut())
                    .putArray("readings");
            series.readings()
                    .forEach(reading -> rows.addArray()
                            .add(reading.at().toString())
                            .add(JSON.<JsonNode>valueToTree(reading.value()))
                            .add(Long.toString(reading.sequence()))
                            .add(reading.quality().name()));
        }
    }

    private static Series series(JsonNode series) {
        String device = series.path("device").asText();
        String attribute = series.path("attribute").asText();
        List<Reading> readings = each(series.path("readings")).stream()
                .map(row -> new Reading(
                        device,
                        attribute,
                        Instant.parse(row.path(0).asText()),
                        row.path(1).isNumber()
                                ? row.path(1).asDouble()
                                : row.path(1).asText(),
                        row.path(2).asLong(),
                        Quality.valueOf(row.path(3).asText())))
                .toList();
        return new Series(device, attribute, readings, series.path("cut").asBoolean());
    }

    private static Fault fault(JsonNode fault) {
        return new Fault(
                fault.path("device").asText(),
                Fault.Kind.valueOf(fault.path("kind").asText()),
                Instant.parse(fault.path("at").asText()),
                fault.path("count").asLong(),
                JSON.convertValue(fault.path("facts"), new TypeReference<Map<String, String>>() {}));
    }

    private static List<JsonNode> each(JsonNode array) {
        return StreamSupport.stream(array.spliterator(), false).toList();
    }
}
