package org.chancery.features.city.twin.ingest;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityState;
import org.chancery.features.city.twin.CityVocabulary;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Declares where a gateway's JSON has its readings; see {@code docs/how-to/connect-a-gateway.md}. Paths are JSON Pointers
 * (RFC 6901). Immutable.
 *
 * @param records the path of a record or an array of records; empty for the whole message
 * @param device a path in the record; {@code topic:N} for the Nth level of the topic; or {@code key} if the records are
 *     the members of an object, named after their devices
 * @param time a path in the record; without one, the time of arrival applies
 * @param values by attribute
 */
public record GatewayMapping(
        JsonPointer records,
        String device,
        Optional<JsonPointer> time,
        Map<String, ValueSource> values,
        Set<String> types) {

    private static final int MAX_KEY_LENGTH = 200;
    private static final String BY_KEY = "key";
    private static final String BY_TOPIC = "topic:";
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,15}(\\.\\d{1,15})?");

    /** Larger timestamps are in milliseconds. As seconds, this is the year 5138; as milliseconds, 1973. */
    private static final double MAX_EPOCH_SECONDS = 1e11;

    /** @param scale the factor that converts a number to the twin's unit */
    record ValueSource(JsonPointer path, double scale) {}

    /**
     * @param deviceKey the gateway's name for the device
     * @param timed false if the time is that of arrival
     */
    record MappedReport(String deviceKey, Instant time, boolean timed, Map<String, Object> values, Set<String> types) {

        /** Returns the ids that the key can stand for: itself, or the id made from it for any declared type. */
        Stream<String> candidateIds() {
            String name = CityVocabulary.encodeKey(deviceKey);
            return Stream.concat(Stream.of(deviceKey), types.stream().map(type -> CityVocabulary.id(type, name)));
        }
    }

    /** @param problems the reason for each record that could not be read, in English */
    record MappedMessage(List<MappedReport> reports, List<String> problems) {}

    /** Returns the mapping of the gateway with this login, if it has a valid one. */
    static Optional<GatewayMapping> find(CityState city, String login) {
        return city.entity(CityVocabulary.id(CityVocabulary.GATEWAY, login))
                .filter(entity -> entity.type().equals(CityVocabulary.GATEWAY)
                        && validate(entity).isEmpty())
                .map(gateway -> of(gateway, city.domains().all().types().keySet()));
    }

    /** Returns what is wrong with a gateway's mapping, in English; empty for any other entity. */
    public static Optional<String> validate(CityEntity entity) {
        try {
            Optional.of(entity)
                    .filter(it -> it.type().equals(CityVocabulary.GATEWAY))
                    .ifPresent(gateway -> of(gateway, Set.of()));
            return Optional.empty();
        } catch (IllegalArgumentException invalid) {
            return Optional.of("mapping: " + invalid.getMessage());
        }
    }

    private static GatewayMapping of(CityEntity gateway, Set<String> types) {
        JsonNode json = JsonMapper.shared()
                .valueToTree(gateway.value(CityVocabulary.MAPPING).orElse(Map.of()));
        require(
                Set.of("records", "device", "time", "values").containsAll(json.propertyNames()),
                "its members are records, device, time and values.");
        String device = json.path("device").asString("");
        require(device.matches("/.+|key|topic:[1-9]"), "device is a path such as /id, or topic:N, or key.");
        Map<String, ValueSource> values = new LinkedHashMap<>();
        json.path("values").forEachEntry((attribute, source) -> {
            require(
                    ReportProcessor.isValidName(attribute),
                    attribute + " cannot be the name of a reading. Choose another.");
            require(
                    !source.isObject()
                            || source.size() == 2 && source.path("scale").isNumber(),
                    attribute + " is a path, or an object with path and scale.");
            values.put(
                    attribute,
                    new ValueSource(
                            parsePath(source.isObject() ? source.path("path") : source),
                            source.path("scale").asDouble(1)));
        });
        require(!values.isEmpty(), "values needs a path for at least one attribute.");
        return new GatewayMapping(
                json.optional("records").map(GatewayMapping::parsePath).orElse(JsonPointer.empty()),
                device,
                json.optional("time").map(GatewayMapping::parsePath),
                values,
                types);
    }

    private static JsonPointer parsePath(JsonNode path) {
        require(path.asString("").startsWith("/"), "a path starts with a slash, as in /object/pm25.");
        return JsonPointer.compile(path.asString());
    }

    /** Extracts the reports, oldest first. Records without any declared value, such as status messages, are ignored. */
    MappedMessage apply(IngestQueue.Delivery delivery) {
        JsonNode content;
        try {
            content = JsonMapper.shared().readTree(delivery.payload()).at(records);
        } catch (JacksonException e) {
            return new MappedMessage(List.of(), List.of("The message is not JSON."));
        }
        MappedMessage message = new MappedMessage(new ArrayList<>(), new ArrayList<>());
        BiConsumer<String, JsonNode> collect = (key, group) -> {
            for (JsonNode item : group.isArray() ? group : List.of(group)) {
                try {
                    readRecord(item, key, delivery.arrivedAt()).ifPresent(message.reports::add);
                } catch (IllegalArgumentException unreadable) {
                    message.problems.add(unreadable.getMessage());
                }
            }
        };
        if (device.equals(BY_KEY)) {
            content.forEachEntry(collect);
        } else {
            collect.accept(device.startsWith(BY_TOPIC) ? topicLevel(delivery.topic()) : "", content);
        }
        message.reports.sort(Comparator.comparing(MappedReport::time));
        return message;
    }

    private String topicLevel(String topic) {
        return Stream.of(topic.split("/"))
                .skip(Integer.parseInt(device.substring(BY_TOPIC.length())) - 1)
                .findFirst()
                .orElse("");
    }

    /** @param outerKey the device, unless the record names it */
    private Optional<MappedReport> readRecord(JsonNode item, String outerKey, Instant arrivedAt) {
        Map<String, Object> found = readValues(item);
        if (found.isEmpty()) {
            return Optional.empty();
        }
        String key = device.startsWith("/") ? item.at(device).asString("") : outerKey;
        require(!key.isEmpty() && key.length() <= MAX_KEY_LENGTH, "A record has no valid device at " + device + ".");
        Instant at = time.map(item::at).map(GatewayMapping::parseTime).orElse(arrivedAt);
        return Optional.of(new MappedReport(key, at.truncatedTo(ChronoUnit.MILLIS), time.isPresent(), found, types));
    }

    private Map<String, Object> readValues(JsonNode item) {
        Map<String, Object> found = new LinkedHashMap<>();
        values.forEach((attribute, source) -> {
            JsonNode value = item.at(source.path());
            if (isNumber(value)) { // in decimal, so that 123 × 0.1 is 12.3
                found.put(
                        attribute,
                        new BigDecimal(value.asString())
                                .multiply(BigDecimal.valueOf(source.scale()))
                                .doubleValue());
            } else if (value.isString() || value.isBoolean()) {
                found.put(attribute, value.asString());
            }
        });
        return found;
    }

    private static Instant parseTime(JsonNode value) {
        try {
            double millis = isNumber(value)
                    ? value.asDouble() * (value.asDouble() < MAX_EPOCH_SECONDS ? 1000 : 1)
                    : Instant.parse(value.asString("")).toEpochMilli();
            require(millis >= 0 && millis < MAX_EPOCH_SECONDS * 1000, "A record's time is out of range.");
            return Instant.ofEpochMilli(Math.round(millis));
        } catch (DateTimeException | ArithmeticException | JacksonException e) {
            throw new IllegalArgumentException("A record's time must be RFC 3339, or epoch seconds or milliseconds.");
        }
    }

    private static boolean isNumber(JsonNode value) {
        return value.isNumber() || NUMBER.matcher(value.asString("")).matches();
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }
}
