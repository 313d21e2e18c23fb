package org.chancery.twin.ngsi;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.chancery.twin.ngsi.Problem.require;

import java.net.URLDecoder;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.twin.Attribute;
import org.chancery.twin.Entity;
import org.chancery.twin.State;

/**
 * Selects the entities of a query or subscription (5.7.2.4).
 *
 * @param selectors at least one must match; empty for all entities
 * @param attributes the entity must have at least one; empty for no restriction
 */
record Selection(List<Selector> selectors, Set<String> attributes, Optional<Q> q, Optional<GeoQuery> geo) {

    static final String PARAMETERS = "type id idPattern attrs q " + GeoQuery.PARAMETERS;

    private static final int MOST_SELECTORS = 100;

    /** Measured in system time, not on the twin's clock, because it limits load. */
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    /**
     * An entity selector (5.2.33). An empty set of ids matches any id.
     *
     * @param types empty for any type
     */
    record Selector(Optional<Set<String>> types, Set<String> ids, Optional<Regex> pattern) {

        static Selector read(Object json, Context context) {
            Map<String, Object> members = Json.object(json, "an entity selector", Set.of("type", "id", "idPattern"));
            return new Selector(
                    types(Json.text(members.get("type"), "type"), context),
                    Json.oneOrMore(members.getOrDefault("id", List.of())).stream()
                            .map(id -> Json.uri(id, "id"))
                            .collect(Collectors.toSet()),
                    Json.member(members, "idPattern").map(pattern -> new Regex(Json.text(pattern, "idPattern"))));
        }

        /**
         * Parses a type selection. An entity has one type, so a conjunction can match only if all its types are the
         * same.
         */
        private static Optional<Set<String>> types(String selection, Context context) {
            if (selection.equals("*")) {
                return Optional.empty();
            }
            return Optional.of(alternatives(selection).stream()
                    .map(all -> stored(all, context))
                    .filter(all -> all.size() == 1)
                    .flatMap(Set::stream)
                    .collect(Collectors.toSet()));
        }

        /** Parses the type selection language (4.17). An entity must have all types of one alternative. */
        static List<List<String>> alternatives(String selection) {
            List<String> parts = List.of(selection.split("[,|]", -1));
            requireFew(parts);
            require(
                    !selection.contains(";") || parts.stream().allMatch(part -> part.matches("\\([^()]+\\)|[^()]+")),
                    "Write a type selection as (A;B),C: 'or' cannot be nested in 'and'.");
            return parts.stream()
                    .map(part -> List.of(part.replaceAll("[()]", "").split(";", -1)))
                    .toList();
        }

        boolean takes(Entity entity) {
            return types.map(some -> some.contains(entity.type())).orElse(true)
                    && (ids.isEmpty() || ids.contains(entity.id()))
                    && pattern.map(regex -> regex.test(entity.id())).orElse(true);
        }
    }

    /** Creates a filter from URL parameters. */
    static Selection of(Call call, Context context) {
        Map<String, Object> selector = call.parameters("type idPattern");
        selector.putIfAbsent("type", "*");
        selector.put("id", call.items("id"));
        Selection selection = new Selection(
                List.of(Selector.read(selector, context)),
                stored(call.items("attrs"), context),
                call.parameter("q").map(q -> QParser.parse(q, context)),
                Optional.of(call.parameters(GeoQuery.PARAMETERS))
                        .filter(geo -> !geo.isEmpty())
                        .map(geo -> GeoQuery.read(geo, context)));
        return selection.narrowed(call.parameter("type").isPresent() || call.flag("local"));
    }

    /** Creates a filter from a Query body (5.2.23). */
    static Selection of(Call call, Map<String, Object> query, Context context) {
        require("Query".equals(query.get("type")), "The body's type must be Query.");
        return read(query, context).narrowed(query.containsKey("entities") || call.flag("local"));
    }

    /** Parses the members common to a Query and a Subscription. */
    static Selection read(Map<String, Object> json, Context context) {
        List<?> entities = Json.member(json, "entities")
                .map(all -> Json.list(all, "entities"))
                .orElse(List.of());
        if (entities.size() > MOST_SELECTORS) {
            throw Problem.Kind.TOO_COMPLEX.because("entities has at most " + MOST_SELECTORS + " selectors.");
        }
        return new Selection(
                entities.stream().map(one -> Selector.read(one, context)).toList(),
                names(json, "attrs", context),
                Json.member(json, "q").map(q -> QParser.parse(decoded(Json.text(q, "q")), context)),
                Json.member(json, "geoQ").map(geo -> GeoQuery.read(geo, context)));
    }

    /**
     * Decodes {@code q}, which may be percent-encoded even in a body. Keeps plus signs, and percent signs that start no
     * escape.
     */
    private static String decoded(String q) {
        return URLDecoder.decode(q.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), UTF_8);
    }

    static Set<String> names(Map<String, Object> json, String member, Context context) {
        return Json.member(json, member)
                .map(names -> stored(Json.texts(names, member), context))
                .orElse(Set.of());
    }

    static Set<String> stored(List<String> terms, Context context) {
        requireFew(terms);
        return terms.stream().map(context::named).collect(Collectors.toSet());
    }

    private static void requireFew(List<String> names) {
        if (names.size() > MOST_SELECTORS) {
            throw Problem.Kind.TOO_COMPLEX.because("A list has at most " + MOST_SELECTORS + " names.");
        }
    }

    private Selection narrowed(boolean already) {
        require(
                already || !attributes.isEmpty() || q.isPresent() || geo.isPresent(),
                "A query requires type, attrs, q, a geoquery or local=true.");
        return this;
    }

    /** Returns whether the entity matches by id and type alone. */
    boolean names(Entity entity) {
        return selectors.isEmpty() || selectors.stream().anyMatch(selector -> selector.takes(entity));
    }

    boolean holdsOf(Entity portrait) {
        return (attributes.isEmpty() || attributes.stream().anyMatch(portrait.attributes()::containsKey))
                && holdsOf(name -> present(portrait, name));
    }

    /** @param instances as for {@link Q#holds} */
    boolean holdsOf(Function<String, List<Attribute>> instances) {
        return geo.map(query -> query.holds(instances)).orElse(true)
                && q.map(condition -> condition.holds(instances)).orElse(true);
    }

    static List<Attribute> present(Entity portrait, String name) {
        return Stream.ofNullable(portrait.attributes().get(name)).toList();
    }

    /**
     * Returns one page of results, sorted by id.
     *
     * @param result maps the NGSI-LD view of each {@linkplain #names selected} entity
     */
    <T> Page<T> page(Call call, Function<Entity, Optional<T>> result) {
        State state = call.mirror().now();
        long began = System.nanoTime();
        return Page.of(call, candidates(state), entity -> {
            if (System.nanoTime() - began > PATIENCE.toNanos()) {
                throw Problem.Kind.TOO_COMPLEX.because("The query takes too long. Narrow it by type or id.");
            }
            return names(entity) ? result.apply(Portrait.of(entity, state)) : Optional.empty();
        });
    }

    private Collection<Entity> candidates(State state) {
        Set<String> types = selectors.size() == 1 ? selectors.getFirst().types().orElse(Set.of()) : Set.of();
        return types.size() == 1 ? state.ofType(types.iterator().next()) : state.entities();
    }
}
