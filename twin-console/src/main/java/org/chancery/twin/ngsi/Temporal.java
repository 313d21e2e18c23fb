package org.chancery.twin.ngsi;

import static org.chancery.twin.ngsi.Problem.require;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.chancery.twin.Attribute;
import org.chancery.twin.Entity;
import org.chancery.twin.Ngsi.Response;
import org.chancery.twin.Reading;
import org.chancery.twin.Terms;

/** Queries readings over time (4.11, 5.7.3, 5.7.4), excluding rejected ones. One instance per request. */
final class Temporal {

    private static final String SPAN = "timerel timeAt endTimeAt timeproperty lastN";
    private static final String SHAPE = "options format";
    private static final Instant END_OF_TIME = Instant.parse("9999-12-31T23:59:59Z");
    private static final int MOST_OF_AN_ATTRIBUTE = 10_000;
    private static final int MOST_IN_AN_ANSWER = 50_000;

    private final Call call;
    private final Context context;
    private final Media media;
    private final Set<String> attributes;
    private final boolean simplified;
    private final Instant from;
    private final Instant until;
    private final Optional<Integer> lastN;
    private int told;

    /** @param span a TemporalQuery (5.2.21) */
    private Temporal(Call call, Context context, Set<String> attributes, Map<String, Object> span) {
        this.call = call;
        this.context = context;
        this.attributes = attributes;
        media = call.accepted(Call.PLAIN);
        simplified = !call.choices("options", "temporalValues").isEmpty()
                | !call.choices("format", "temporalValues").isEmpty();
        if (!span.getOrDefault("timeproperty", "observedAt").equals("observedAt")) {
            throw Problem.unsupported("A timeproperty other than observedAt");
        }
        String relation = String.valueOf(span.getOrDefault("timerel", ""));
        require(relation.matches("|before|after|between"), "timerel must be before, after or between.");
        require(span.containsKey("timeAt") != relation.isEmpty(), "timerel and timeAt must be used together.");
        require(span.containsKey("endTimeAt") == relation.equals("between"), "between and endTimeAt must be used together.");
        from = relation.matches("after|between") ? Json.instant(span.get("timeAt"), "timeAt") : Instant.EPOCH;
        until = switch (relation) {
            case "before" -> Json.instant(span.get("timeAt"), "timeAt");
            case "between" -> Json.instant(span.get("endTimeAt"), "endTimeAt");
            default -> END_OF_TIME;
        };
        lastN = Json.member(span, "lastN").map(String::valueOf).map(number -> {
            require(number.matches("[1-9]\\d{0,8}"), "lastN must be a whole number above 0.");
            return Integer.valueOf(number);
        });
    }

    static Response retrieve(Call call) {
        call.offers("attrs", SPAN, SHAPE);
        Context context = call.context();
        Temporal temporal =
                new Temporal(call, context, Selection.stored(call.items("attrs"), context), call.parameters(SPAN));
        Entity entity = Consumption.portrait(call, call.segment(2));
        if (!temporal.attributes.isEmpty() && temporal.reported(entity).isEmpty()) {
            throw Problem.notFound("such attribute that " + entity.id() + " has reported");
        }
        return Call.found(temporal.json(entity), temporal.media, context, Map.of());
    }

    static Response query(Call call) {
        call.offers(Selection.PARAMETERS, SPAN, SHAPE, Page.PARAMETERS);
        Context context = call.context();
        return found(call, context, Selection.of(call, context), call.parameters(SPAN));
    }

    /** Handles a temporal query sent by POST (6.24). */
    static Response queryByBody(Call call) {
        call.offers(SHAPE, Page.PARAMETERS);
        Map<String, Object> query = Json.object(
                call.body(), "a Query", Set.of("@context", "type", "entities", "attrs", "q", "geoQ", "temporalQ"));
        Context context = call.context(query);
        Map<String, Object> span = Json.object(query.get("temporalQ"), "temporalQ", Set.of(SPAN.split(" ")));
        return found(call, context, Selection.of(call, query, context), span);
    }

    private static Response found(Call call, Context context, Selection selection, Map<String, Object> span) {
        require(span.containsKey("timerel"), "A temporal query requires timerel and timeAt.");
        Temporal temporal = new Temporal(call, context, selection.attributes(), span);
        Page<Entity> page = selection.page(
                call,
                entity -> Optional.of(entity)
                        .filter(temporal::hasReported)
                        .filter(any -> selection.holdsOf(name -> temporal.instances(entity, name))));
        List<?> found = page.items().stream().map(temporal::json).toList();
        return Call.found(found, temporal.media, context, page.headers(temporal.media));
    }

    /** Returns the attributes that have a history. */
    private Set<String> live(Entity entity) {
        Map<String, Reading> reported = call.mirror().now().reported(entity.id());
        Set<String> names = new TreeSet<>(reported.keySet());
        if (Portrait.moves(reported)) {
            names.add(Terms.LOCATION);
        }
        return entity.isPersonal() ? Set.of() : names;
    }

    /** Returns the requested attributes that have a history. */
    private List<String> reported(Entity entity) {
        return live(entity).stream()
                .filter(name -> attributes.isEmpty() || attributes.contains(name))
                .toList();
    }

    private boolean hasReported(Entity entity) {
        return reported(entity).stream().anyMatch(name -> !past(entity, name, 1).isEmpty());
    }

    /** Returns the input for {@code q} and geoqueries: the readings in the range, or the current static value. */
    private List<Attribute> instances(Entity entity, String name) {
        return live(entity).contains(name) ? past(entity, name, Integer.MAX_VALUE) : Selection.present(entity, name);
    }

    /**
     * Returns an attribute's instances, oldest first. A location pairs a longitude and a latitude with the same
     * timestamp.
     */
    private List<Attribute> past(Entity entity, String name, int wanted) {
        if (!name.equals(Terms.LOCATION)) {
            return newest(entity, name, wanted).stream()
                    .map(Portrait::attribute)
                    .toList();
        }
        Map<Instant, Reading> norths = new HashMap<>();
        newest(entity, Terms.LATITUDE, wanted).forEach(north -> norths.put(north.at(), north));
        return newest(entity, Terms.LONGITUDE, wanted).stream()
                .filter(east -> norths.containsKey(east.at()))
                .flatMap(east -> Portrait.place(east, norths.get(east.at())).stream())
                .toList();
    }

    /**
     * Returns the newest non-rejected readings, oldest first. The history includes rejected ones, so the fetch size
     * grows until there are enough.
     */
    private List<Reading> newest(Entity entity, String name, int wanted) {
        for (int asked = Math.min(wanted, MOST_OF_AN_ATTRIBUTE + 1);
                ;
                asked = Math.min(4 * asked, MOST_OF_AN_ATTRIBUTE + 1)) {
            List<Reading> all = call.mirror().readings(entity.id(), name, from, until, asked);
            List<Reading> counted = all.stream().filter(Portrait::counts).toList();
            if (counted.size() >= wanted || all.size() < asked) {
                return counted.subList(Math.max(0, counted.size() - wanted), counted.size());
            }
            if (asked > MOST_OF_AN_ATTRIBUTE) {
                throw tooMany();
            }
        }
    }

    /** Writes the temporal representation (4.5.7) or its simplified form (4.5.9). */
    private Map<String, Object> json(Entity entity) {
        Map<String, Object> json = Json.of("id", entity.id(), "type", context.shown(entity.type()));
        for (String name : reported(entity)) {
            List<Attribute> readings = past(entity, name, lastN.orElse(Integer.MAX_VALUE));
            told += readings.size();
            if (told > MOST_IN_AN_ANSWER) {
                throw tooMany();
            }
            if (!readings.isEmpty()) {
                List<?> instances = readings.stream().map(this::instance).toList();
                String type = Attributes.type(readings.getFirst());
                json.put(context.shown(name), simplified ? Json.of("type", type, "values", instances) : instances);
            }
        }
        return json;
    }

    private Object instance(Attribute reading) {
        Map<String, Object> json = Attributes.json(reading);
        return simplified
                ? List.of(json.get("value"), json.get("observedAt"))
                : Attributes.renamed(json, context::shown);
    }

    private static Problem tooMany() {
        return Problem.Kind.TOO_MANY.because("A response has at most " + MOST_OF_AN_ATTRIBUTE
                + " readings of an attribute and " + MOST_IN_AN_ANSWER + " in total. Shorten the time range, or use lastN.");
    }
}
