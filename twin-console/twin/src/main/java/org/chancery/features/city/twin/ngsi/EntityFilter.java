package org.chancery.features.city.twin.ngsi;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.chancery.features.city.twin.ngsi.NgsiException.require;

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
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityState;
import org.chancery.features.city.twin.EntityAttribute;

/**
 * Selects the entities of a query or subscription (5.7.2.4).
 *
 * @param selectors at least one must match; empty for all entities
 * @param attributes the entity must have at least one; empty for no restriction
 */
record EntityFilter(
        List<Selector> selectors, Set<String> attributes, Optional<NgsiQueryCondition> q, Optional<GeoQuery> geo) {

    static final String PARAMETERS = "type id idPattern attrs q " + GeoQuery.PARAMETERS;

    private static final int MAX_SELECTORS = 100;

    /** Measured in system time, not on the twin's clock, because it limits load. */
    private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(20);

    /**
     * An entity selector (5.2.33). An empty set of ids matches any id.
     *
     * @param types empty for any type
     */
    record Selector(Optional<Set<String>> types, Set<String> ids, Optional<BoundedRegex> pattern) {

        static Selector parse(Object json, JsonLdContext context) {
            Map<String, Object> members =
                    NgsiJson.asObject(json, "an entity selector", Set.of("type", "id", "idPattern"));
            return new Selector(
                    parseTypes(NgsiJson.asString(members.get("type"), "type"), context),
                    NgsiJson.oneOrMore(members.getOrDefault("id", List.of())).stream()
                            .map(id -> NgsiJson.asUri(id, "id"))
                            .collect(Collectors.toSet()),
                    NgsiJson.member(members, "idPattern")
                            .map(pattern -> new BoundedRegex(NgsiJson.asString(pattern, "idPattern"))));
        }

        /**
         * Parses a type selection. An entity has one type, so a conjunction can match only if all its types are the
         * same.
         */
        private static Optional<Set<String>> parseTypes(String selection, JsonLdContext context) {
            if (selection.equals("*")) {
                return Optional.empty();
            }
            return Optional.of(parseAlternatives(selection).stream()
                    .map(all -> toStoredNames(all, context))
                    .filter(all -> all.size() == 1)
                    .flatMap(Set::stream)
                    .collect(Collectors.toSet()));
        }

        /** Parses the type selection language (4.17). An entity must have all types of one alternative. */
        static List<List<String>> parseAlternatives(String selection) {
            List<String> parts = List.of(selection.split("[,|]", -1));
            checkListSize(parts);
            require(
                    !selection.contains(";") || parts.stream().allMatch(part -> part.matches("\\([^()]+\\)|[^()]+")),
                    "Write a type selection as (A;B),C: 'or' cannot be nested in 'and'.");
            return parts.stream()
                    .map(part -> List.of(part.replaceAll("[()]", "").split(";", -1)))
                    .toList();
        }

        boolean matches(CityEntity entity) {
            return types.map(some -> some.contains(entity.type())).orElse(true)
                    && (ids.isEmpty() || ids.contains(entity.id()))
                    && pattern.map(regex -> regex.test(entity.id())).orElse(true);
        }
    }

    /** Creates a filter from URL parameters. */
    static EntityFilter of(NgsiExchange exchange, JsonLdContext context) {
        Map<String, Object> selector = exchange.parameters("type idPattern");
        selector.putIfAbsent("type", "*");
        selector.put("id", exchange.listParameter("id"));
        EntityFilter selection = new EntityFilter(
                List.of(Selector.parse(selector, context)),
                toStoredNames(exchange.listParameter("attrs"), context),
                exchange.parameter("q").map(q -> NgsiQueryParser.parse(q, context)),
                Optional.of(exchange.parameters(GeoQuery.PARAMETERS))
                        .filter(geo -> !geo.isEmpty())
                        .map(geo -> GeoQuery.parse(geo, context)));
        return selection.requireRestricted(
                exchange.parameter("type").isPresent() || exchange.booleanParameter("local"));
    }

    /** Creates a filter from a Query body (5.2.23). */
    static EntityFilter of(NgsiExchange exchange, Map<String, Object> query, JsonLdContext context) {
        require("Query".equals(query.get("type")), "The body's type must be Query.");
        return parse(query, context)
                .requireRestricted(query.containsKey("entities") || exchange.booleanParameter("local"));
    }

    /** Parses the members common to a Query and a Subscription. */
    static EntityFilter parse(Map<String, Object> json, JsonLdContext context) {
        List<?> entities = NgsiJson.member(json, "entities")
                .map(all -> NgsiJson.asList(all, "entities"))
                .orElse(List.of());
        if (entities.size() > MAX_SELECTORS) {
            throw NgsiException.Kind.TOO_COMPLEX.exception("entities has at most " + MAX_SELECTORS + " selectors.");
        }
        return new EntityFilter(
                entities.stream().map(one -> Selector.parse(one, context)).toList(),
                parseNames(json, "attrs", context),
                NgsiJson.member(json, "q")
                        .map(q -> NgsiQueryParser.parse(decodeQuery(NgsiJson.asString(q, "q")), context)),
                NgsiJson.member(json, "geoQ").map(geo -> GeoQuery.parse(geo, context)));
    }

    /**
     * Decodes {@code q}, which may be percent-encoded even in a body. Keeps plus signs, and percent signs that start no
     * escape.
     */
    private static String decodeQuery(String q) {
        return URLDecoder.decode(q.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), UTF_8);
    }

    static Set<String> parseNames(Map<String, Object> json, String member, JsonLdContext context) {
        return NgsiJson.member(json, member)
                .map(names -> toStoredNames(NgsiJson.asStrings(names, member), context))
                .orElse(Set.of());
    }

    static Set<String> toStoredNames(List<String> terms, JsonLdContext context) {
        checkListSize(terms);
        return terms.stream().map(context::toStoredNonKeyword).collect(Collectors.toSet());
    }

    private static void checkListSize(List<String> names) {
        if (names.size() > MAX_SELECTORS) {
            throw NgsiException.Kind.TOO_COMPLEX.exception("A list has at most " + MAX_SELECTORS + " names.");
        }
    }

    private EntityFilter requireRestricted(boolean restricted) {
        require(
                restricted || !attributes.isEmpty() || q.isPresent() || geo.isPresent(),
                "A query requires type, attrs, q, a geoquery or local=true.");
        return this;
    }

    /** Returns whether the entity matches by id and type alone. */
    boolean selects(CityEntity entity) {
        return selectors.isEmpty() || selectors.stream().anyMatch(selector -> selector.matches(entity));
    }

    boolean matches(CityEntity view) {
        return (attributes.isEmpty() || attributes.stream().anyMatch(view.attributes()::containsKey))
                && matches(name -> currentInstances(view, name));
    }

    /** @param instances as for {@link NgsiQueryCondition#matches} */
    boolean matches(Function<String, List<EntityAttribute>> instances) {
        return geo.map(query -> query.matches(instances)).orElse(true)
                && q.map(condition -> condition.matches(instances)).orElse(true);
    }

    static List<EntityAttribute> currentInstances(CityEntity view, String name) {
        return Stream.ofNullable(view.attributes().get(name)).toList();
    }

    /**
     * Returns one page of results, sorted by id.
     *
     * @param mapper maps the NGSI-LD view of each {@linkplain #parseNames selected} entity
     */
    <T> NgsiPage<T> page(NgsiExchange exchange, Function<CityEntity, Optional<T>> mapper) {
        CityState state = exchange.readModel().now();
        long start = System.nanoTime();
        return NgsiPage.of(exchange, candidates(state), entity -> {
            if (System.nanoTime() - start > QUERY_TIMEOUT.toNanos()) {
                throw NgsiException.Kind.TOO_COMPLEX.exception("The query takes too long. Narrow it by type or id.");
            }
            return selects(entity) ? mapper.apply(NgsiEntityView.of(entity, state)) : Optional.empty();
        });
    }

    private Collection<CityEntity> candidates(CityState state) {
        Set<String> types = selectors.size() == 1 ? selectors.getFirst().types().orElse(Set.of()) : Set.of();
        return types.size() == 1 ? state.ofType(types.iterator().next()) : state.entities();
    }
}
