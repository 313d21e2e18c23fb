package org.chancery.features.city.twin.ngsi;

import static org.chancery.features.city.twin.ngsi.NgsiException.require;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.EntityAttribute;
import org.chancery.features.city.twin.NgsiService.Response;
import org.chancery.features.city.twin.SensorReading;

/** Queries readings over time (4.11, 5.7.3, 5.7.4), excluding rejected ones. One instance per request. */
final class TemporalQueryHandler {

    private static final String TIME_PARAMETERS = "timerel timeAt endTimeAt timeproperty lastN";
    private static final String FORMAT_PARAMETERS = "options format";
    private static final Instant END_OF_TIME = Instant.parse("9999-12-31T23:59:59Z");
    private static final int MAX_PER_ATTRIBUTE = 10_000;
    private static final int MAX_PER_RESPONSE = 50_000;

    private final NgsiExchange exchange;
    private final JsonLdContext context;
    private final NgsiMediaType media;
    private final Set<String> attributes;
    private final boolean simplified;
    private final Instant from;
    private final Instant until;
    private final Optional<Integer> lastN;
    private int returnedCount;

    /** @param temporalQuery a TemporalQuery (5.2.21) */
    private TemporalQueryHandler(
            NgsiExchange exchange, JsonLdContext context, Set<String> attributes, Map<String, Object> temporalQuery) {
        this.exchange = exchange;
        this.context = context;
        this.attributes = attributes;
        media = exchange.negotiate(NgsiExchange.JSON_TYPES);
        simplified = !exchange.choices("options", "temporalValues").isEmpty()
                | !exchange.choices("format", "temporalValues").isEmpty();
        if (!temporalQuery.getOrDefault("timeproperty", "observedAt").equals("observedAt")) {
            throw NgsiException.unsupported("A timeproperty other than observedAt");
        }
        String relation = String.valueOf(temporalQuery.getOrDefault("timerel", ""));
        require(relation.matches("|before|after|between"), "timerel must be before, after or between.");
        require(temporalQuery.containsKey("timeAt") != relation.isEmpty(), "timerel and timeAt must be used together.");
        require(
                temporalQuery.containsKey("endTimeAt") == relation.equals("between"),
                "between and endTimeAt must be used together.");
        from = relation.matches("after|between")
                ? NgsiJson.asInstant(temporalQuery.get("timeAt"), "timeAt")
                : Instant.EPOCH;
        until = switch (relation) {
            case "before" -> NgsiJson.asInstant(temporalQuery.get("timeAt"), "timeAt");
            case "between" -> NgsiJson.asInstant(temporalQuery.get("endTimeAt"), "endTimeAt");
            default -> END_OF_TIME;
        };
        lastN = NgsiJson.member(temporalQuery, "lastN").map(String::valueOf).map(number -> {
            require(number.matches("[1-9]\\d{0,8}"), "lastN must be a whole number above 0.");
            return Integer.valueOf(number);
        });
    }

    static Response retrieve(NgsiExchange exchange) {
        exchange.allowParameters("attrs", TIME_PARAMETERS, FORMAT_PARAMETERS);
        JsonLdContext context = exchange.context();
        TemporalQueryHandler handler = new TemporalQueryHandler(
                exchange,
                context,
                EntityFilter.toStoredNames(exchange.listParameter("attrs"), context),
                exchange.parameters(TIME_PARAMETERS));
        CityEntity entity = EntityQueryHandler.requireEntity(exchange, exchange.segment(2));
        if (!handler.attributes.isEmpty() && handler.requestedAttributes(entity).isEmpty()) {
            throw NgsiException.notFound("such attribute that " + entity.id() + " has reported");
        }
        return NgsiExchange.ok(handler.toJson(entity), handler.media, context, Map.of());
    }

    static Response query(NgsiExchange exchange) {
        exchange.allowParameters(EntityFilter.PARAMETERS, TIME_PARAMETERS, FORMAT_PARAMETERS, NgsiPage.PARAMETERS);
        JsonLdContext context = exchange.context();
        return respond(exchange, context, EntityFilter.of(exchange, context), exchange.parameters(TIME_PARAMETERS));
    }

    /** Handles a temporal query sent by POST (6.24). */
    static Response queryByBody(NgsiExchange exchange) {
        exchange.allowParameters(FORMAT_PARAMETERS, NgsiPage.PARAMETERS);
        Map<String, Object> query = NgsiJson.asObject(
                exchange.body(), "a Query", Set.of("@context", "type", "entities", "attrs", "q", "geoQ", "temporalQ"));
        JsonLdContext context = exchange.context(query);
        Map<String, Object> temporalQuery =
                NgsiJson.asObject(query.get("temporalQ"), "temporalQ", Set.of(TIME_PARAMETERS.split(" ")));
        return respond(exchange, context, EntityFilter.of(exchange, query, context), temporalQuery);
    }

    private static Response respond(
            NgsiExchange exchange, JsonLdContext context, EntityFilter selection, Map<String, Object> temporalQuery) {
        require(temporalQuery.containsKey("timerel"), "A temporal query requires timerel and timeAt.");
        TemporalQueryHandler handler =
                new TemporalQueryHandler(exchange, context, selection.attributes(), temporalQuery);
        NgsiPage<CityEntity> page = selection.page(
                exchange,
                entity -> Optional.of(entity)
                        .filter(handler::hasReadings)
                        .filter(_ -> selection.matches(name -> handler.instances(entity, name))));
        List<?> found = page.items().stream().map(handler::toJson).toList();
        return NgsiExchange.ok(found, handler.media, context, page.headers(handler.media));
    }

    /** Returns the attributes that have a history. */
    private Set<String> temporalAttributes(CityEntity entity) {
        Map<String, SensorReading> reported = exchange.readModel().now().reported(entity.id());
        Set<String> names = new TreeSet<>(reported.keySet());
        if (NgsiEntityView.isMobile(reported)) {
            names.add(CityVocabulary.LOCATION);
        }
        return entity.isPersonal() ? Set.of() : names;
    }

    /** Returns the requested attributes that have a history. */
    private List<String> requestedAttributes(CityEntity entity) {
        return temporalAttributes(entity).stream()
                .filter(name -> attributes.isEmpty() || attributes.contains(name))
                .toList();
    }

    private boolean hasReadings(CityEntity entity) {
        return requestedAttributes(entity).stream()
                .anyMatch(name -> !history(entity, name, 1).isEmpty());
    }

    /** Returns the input for {@code q} and geoqueries: the readings in the range, or the current static value. */
    private List<EntityAttribute> instances(CityEntity entity, String name) {
        return temporalAttributes(entity).contains(name)
                ? history(entity, name, Integer.MAX_VALUE)
                : EntityFilter.currentInstances(entity, name);
    }

    /**
     * Returns an attribute's instances, oldest first. A location pairs a longitude and a latitude with the same
     * timestamp.
     */
    private List<EntityAttribute> history(CityEntity entity, String name, int limit) {
        if (!name.equals(CityVocabulary.LOCATION)) {
            return newestReadings(entity, name, limit).stream()
                    .map(reading -> NgsiEntityView.toAttribute(
                            reading, exchange.readModel().now().domains()))
                    .toList();
        }
        Map<Instant, SensorReading> latitudes = new HashMap<>();
        newestReadings(entity, CityVocabulary.LATITUDE, limit)
                .forEach(latitude -> latitudes.put(latitude.at(), latitude));
        return newestReadings(entity, CityVocabulary.LONGITUDE, limit).stream()
                .filter(longitude -> latitudes.containsKey(longitude.at()))
                .flatMap(longitude -> NgsiEntityView.toLocation(longitude, latitudes.get(longitude.at())).stream())
                .toList();
    }

    /**
     * Returns the newest non-rejected readings, oldest first. The history includes rejected ones, so the fetch size
     * grows until there are enough.
     */
    private List<SensorReading> newestReadings(CityEntity entity, String name, int limit) {
        for (int fetchSize = Math.min(limit, MAX_PER_ATTRIBUTE + 1);
                ;
                fetchSize = Math.min(4 * fetchSize, MAX_PER_ATTRIBUTE + 1)) {
            List<SensorReading> all = exchange.readModel().readings(entity.id(), name, from, until, fetchSize);
            List<SensorReading> visible =
                    all.stream().filter(NgsiEntityView::isVisible).toList();
            if (visible.size() >= limit || all.size() < fetchSize) {
                return visible.subList(Math.max(0, visible.size() - limit), visible.size());
            }
            if (fetchSize > MAX_PER_ATTRIBUTE) {
                throw tooManyResults();
            }
        }
    }

    /** Writes the temporal representation (4.5.7) or its simplified form (4.5.9). */
    private Map<String, Object> toJson(CityEntity entity) {
        Map<String, Object> json = NgsiJson.of("id", entity.id(), "type", context.toClientName(entity.type()));
        for (String name : requestedAttributes(entity)) {
            List<EntityAttribute> readings = history(entity, name, lastN.orElse(Integer.MAX_VALUE));
            returnedCount += readings.size();
            if (returnedCount > MAX_PER_RESPONSE) {
                throw tooManyResults();
            }
            if (!readings.isEmpty()) {
                List<?> instances = readings.stream().map(this::toInstance).toList();
                String type = NgsiAttributeCodec.typeOf(readings.getFirst());
                json.put(
                        context.toClientName(name),
                        simplified ? NgsiJson.of("type", type, "values", instances) : instances);
            }
        }
        return json;
    }

    private Object toInstance(EntityAttribute reading) {
        Map<String, Object> json = NgsiAttributeCodec.toJson(reading);
        return simplified
                ? List.of(json.get("value"), json.get("observedAt"))
                : NgsiAttributeCodec.renameSubAttributes(json, context::toClientName);
    }

    private static NgsiException tooManyResults() {
        return NgsiException.Kind.TOO_MANY.exception(
                "A response has at most " + MAX_PER_ATTRIBUTE + " readings of an attribute and " + MAX_PER_RESPONSE
                        + " in total. Shorten the time range, or use lastN.");
    }
}
