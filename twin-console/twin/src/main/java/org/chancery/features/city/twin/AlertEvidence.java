package org.chancery.features.city.twin;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.StreamSupport;
import org.chancery.ledger.Sha256;
import org.erdtman.jcs.JsonCanonicalizer;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The data on which an alert was raised. It is stored as canonical JSON (RFC 8785) under its SHA-256, which the alert
 * and its case reference, so later changes to the city cannot alter it. It contains no values from personal devices.
 *
 * @param readings the readings of the devices in breach, of any quality
 * @param faults the message faults of those devices
 * @param affected see {@link KnowledgeGraph#findAffected}
 */
public record AlertEvidence(
        String rule,
        String subject,
        Instant at,
        DecisionRef table,
        List<Series> readings,
        List<Series> neighbours,
        List<IngestFault> faults,
        SortedMap<String, List<String>> affected) {

    public static final String COLLECTION = "evidence";

    private static final ObjectMapper JSON =
            JsonMapper.builderWithJackson2Defaults().build();

    /** The decision version that was active, and the outputs of the matching row by name. */
    public record DecisionRef(String decision, int version, String sha256, String row, Map<String, Object> outputs) {}

    /**
     * @param readings oldest first
     * @param truncated whether older readings in the window were dropped for lack of space
     */
    public record Series(String device, String attribute, List<SensorReading> readings, boolean truncated) {}

    /** Thrown if stored evidence does not match its hash. */
    public static final class HashMismatchException extends RuntimeException {
        private HashMismatchException(String hash) {
            super("stored evidence " + hash + " does not match its hash");
        }
    }

    /**
     * Loads evidence for display, without the readings and faults of devices that have since become personal.
     *
     * @param hash the hash referenced by an alert or a case
     * @return empty if this node does not have it, or not yet
     * @throws HashMismatchException if the stored text does not match the hash
     */
    public static Optional<AlertEvidence> find(TwinReadModel readModel, String hash) {
        return readModel
                .document(COLLECTION, hash)
                .map(text -> parse(text, hash).without(readModel::isPersonal));
    }

    private AlertEvidence without(Predicate<String> personal) {
        return new AlertEvidence(
                rule,
                subject,
                at,
                table,
                readings.stream().filter(it -> !personal.test(it.device())).toList(),
                neighbours.stream().filter(it -> !personal.test(it.device())).toList(),
                faults.stream().filter(it -> !personal.test(it.device())).toList(),
                affected);
    }

    /** @throws HashMismatchException unless the text has this hash */
    public static AlertEvidence parse(String text, String hash) {
        if (!Sha256.base64Url(text).equals(hash)) {
            throw new HashMismatchException(hash);
        }
        JsonNode all = JSON.readTree(text);
        return new AlertEvidence(
                all.path("rule").asString(""),
                all.path("subject").asString(""),
                Instant.parse(all.path("at").asString("")),
                JSON.treeToValue(all.path("table"), DecisionRef.class),
                elements(all.path("readings")).stream()
                        .map(AlertEvidence::parseSeries)
                        .toList(),
                elements(all.path("neighbours")).stream()
                        .map(AlertEvidence::parseSeries)
                        .toList(),
                elements(all.path("faults")).stream()
                        .map(AlertEvidence::parseFault)
                        .toList(),
                JSON.convertValue(all.path("touched"), new TypeReference<>() {}));
    }

    /** Returns the event that stores this evidence under its hash. */
    public TwinEvent.DocumentStored toEvent() {
        ObjectNode all = JSON.createObjectNode().put("rule", rule).put("subject", subject);
        all.put("at", at.toString());
        all.set("table", JSON.valueToTree(table));
        all.set("touched", JSON.valueToTree(affected));
        write(readings, all.putArray("readings"));
        write(neighbours, all.putArray("neighbours"));
        ArrayNode faultNodes = all.putArray("faults");
        faults.forEach(fault -> faultNodes
                .addObject()
                .put("device", fault.device())
                .put("kind", fault.kind().name())
                .put("at", fault.at().toString())
                .put("count", fault.count())
                .set("facts", JSON.valueToTree(fault.details())));
        try {
            String text = new JsonCanonicalizer(all.toString()).getEncodedString();
            return new TwinEvent.DocumentStored(COLLECTION, Sha256.base64Url(text), Optional.of(text));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Writes each reading as [time, value, sequence, quality]. The sequence is a string, because JSON numbers are exact
     * only up to 2^53.
     */
    private static void write(List<Series> all, ArrayNode target) {
        for (Series series : all) {
            ArrayNode rows = target.addObject()
                    .put("device", series.device())
                    .put("attribute", series.attribute())
                    .put("cut", series.truncated())
                    .putArray("readings");
            series.readings()
                    .forEach(reading -> rows.addArray()
                            .add(reading.at().toString())
                            .add(JSON.<JsonNode>valueToTree(reading.value()))
                            .add(Long.toString(reading.sequence()))
                            .add(reading.quality().name()));
        }
    }

    private static Series parseSeries(JsonNode series) {
        String device = series.path("device").asString("");
        String attribute = series.path("attribute").asString("");
        List<SensorReading> readings = elements(series.path("readings")).stream()
                .map(row -> new SensorReading(
                        device,
                        attribute,
                        Instant.parse(row.path(0).asString("")),
                        row.path(1).isNumber()
                                ? row.path(1).asDouble(0)
                                : row.path(1).asString(""),
                        row.path(2).asLong(0),
                        ReadingQuality.valueOf(row.path(3).asString(""))))
                .toList();
        return new Series(device, attribute, readings, series.path("cut").asBoolean(false));
    }

    private static IngestFault parseFault(JsonNode fault) {
        return new IngestFault(
                fault.path("device").asString(""),
                IngestFault.Kind.valueOf(fault.path("kind").asString("")),
                Instant.parse(fault.path("at").asString("")),
                fault.path("count").asLong(0),
                JSON.convertValue(fault.path("facts"), new TypeReference<Map<String, String>>() {}));
    }

    private static List<JsonNode> elements(JsonNode array) {
        return StreamSupport.stream(array.spliterator(), false).toList();
    }
}
