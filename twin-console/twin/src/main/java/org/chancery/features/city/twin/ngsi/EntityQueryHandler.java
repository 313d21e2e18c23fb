package org.chancery.features.city.twin.ngsi;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityState;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.NgsiService.Response;

/** Retrieves and queries the current state of entities (5.7.1, 5.7.2). */
final class EntityQueryHandler {

    private static final List<NgsiMediaType> MEDIA_TYPES = List.of(NgsiMediaType.values());
    private static final String FORMAT_PARAMETERS = EntityRepresentation.PARAMETERS + " geometryProperty";

    private EntityQueryHandler() {}

    static Response retrieve(NgsiExchange exchange) {
        exchange.allowParameters("attrs", FORMAT_PARAMETERS);
        NgsiMediaType media = exchange.negotiate(MEDIA_TYPES);
        JsonLdContext context = exchange.context();
        EntityRepresentation representation = EntityRepresentation.of(
                exchange, context, EntityFilter.toStoredNames(exchange.listParameter("attrs"), context));
        String geometry = geometryProperty(exchange, media, context);
        CityEntity entity = requireEntity(exchange, exchange.segment(1));
        if (!representation.attributes().isEmpty()
                && entity.attributes().keySet().stream().noneMatch(representation::includes)) {
            throw NgsiException.notFound("such attribute of " + entity.id());
        }
        Object json = media == NgsiMediaType.GEO_JSON
                ? representation.toFeature(entity, geometry)
                : representation.toJson(entity);
        return NgsiExchange.ok(json, media, context, Map.of());
    }

    static CityEntity requireEntity(NgsiExchange exchange, String id) {
        CityState state = exchange.readModel().now();
        return state.entity(NgsiJson.asUri(id, "An entity's id"))
                .map(entity -> NgsiEntityView.of(entity, state))
                .orElseThrow(() -> NgsiException.notFound("entity " + id));
    }

    static Response query(NgsiExchange exchange) {
        exchange.allowParameters(EntityFilter.PARAMETERS, FORMAT_PARAMETERS, NgsiPage.PARAMETERS);
        JsonLdContext context = exchange.context();
        return respond(exchange, EntityFilter.of(exchange, context), context);
    }

    /** Handles a query sent by POST (6.23). */
    static Response queryByBody(NgsiExchange exchange) {
        exchange.allowParameters(FORMAT_PARAMETERS, NgsiPage.PARAMETERS);
        Map<String, Object> query = NgsiJson.asObject(
                exchange.body(), "a Query", Set.of("@context", "type", "entities", "attrs", "q", "geoQ"));
        JsonLdContext context = exchange.context(query);
        return respond(exchange, EntityFilter.of(exchange, query, context), context);
    }

    private static Response respond(NgsiExchange exchange, EntityFilter selection, JsonLdContext context) {
        NgsiMediaType media = exchange.negotiate(MEDIA_TYPES);
        EntityRepresentation representation = EntityRepresentation.of(exchange, context, selection.attributes());
        String geometry = geometryProperty(exchange, media, context);
        NgsiPage<CityEntity> page =
                selection.page(exchange, entity -> Optional.of(entity).filter(selection::matches));
        List<?> found = page.items().stream()
                .map(entity -> media == NgsiMediaType.GEO_JSON
                        ? representation.toFeature(entity, geometry)
                        : representation.toJson(entity))
                .toList();
        Object json =
                media == NgsiMediaType.GEO_JSON ? NgsiJson.of("type", "FeatureCollection", "features", found) : found;
        return NgsiExchange.ok(json, media, context, page.headers(media));
    }

    private static String geometryProperty(NgsiExchange exchange, NgsiMediaType media, JsonLdContext context) {
        Optional<String> chosen = exchange.parameter("geometryProperty");
        NgsiException.require(
                chosen.isEmpty() || media == NgsiMediaType.GEO_JSON, "geometryProperty requires application/geo+json.");
        return chosen.map(context::toStoredName).orElse(CityVocabulary.LOCATION);
    }
}
