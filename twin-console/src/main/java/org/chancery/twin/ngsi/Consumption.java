package org.chancery.twin.ngsi;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.twin.Entity;
import org.chancery.twin.Ngsi.Response;
import org.chancery.twin.State;
import org.chancery.twin.Terms;

/** Retrieves and queries the current state of entities (5.7.1, 5.7.2). */
final class Consumption {

    private static final List<Media> OFFERED = List.of(Media.values());
    private static final String SHAPE = Representation.PARAMETERS + " geometryProperty";

    private Consumption() {}

    static Response retrieve(Call call) {
        call.offers("attrs", SHAPE);
        Media media = call.accepted(OFFERED);
        Context context = call.context();
        Representation shape = Representation.of(call, context, Selection.stored(call.items("attrs"), context));
        String geometry = geometry(call, media, context);
        Entity entity = portrait(call, call.segment(1));
        if (!shape.attributes().isEmpty()
                && entity.attributes().keySet().stream().noneMatch(shape::shows)) {
            throw Problem.notFound("such attribute of " + entity.id());
        }
        Object json = media == Media.GEO_JSON ? shape.feature(entity, geometry) : shape.json(entity);
        return Call.found(json, media, context, Map.of());
    }

    static Entity portrait(Call call, String id) {
        State state = call.mirror().now();
        return state.entity(Json.uri(id, "An entity's id"))
                .map(entity -> Portrait.of(entity, state))
                .orElseThrow(() -> Problem.notFound("entity " + id));
    }

    static Response query(Call call) {
        call.offers(Selection.PARAMETERS, SHAPE, Page.PARAMETERS);
        Context context = call.context();
        return found(call, Selection.of(call, context), context);
    }

    /** Handles a query sent by POST (6.23). */
    static Response queryByBody(Call call) {
        call.offers(SHAPE, Page.PARAMETERS);
        Map<String, Object> query =
                Json.object(call.body(), "a Query", Set.of("@context", "type", "entities", "attrs", "q", "geoQ"));
        Context context = call.context(query);
        return found(call, Selection.of(call, query, context), context);
    }

    private static Response found(Call call, Selection selection, Context context) {
        Media media = call.accepted(OFFERED);
        Representation shape = Representation.of(call, context, selection.attributes());
        String geometry = geometry(call, media, context);
        Page<Entity> page = selection.page(call, entity -> Optional.of(entity).filter(selection::holdsOf));
        List<?> found = page.items().stream()
                .map(entity -> media == Media.GEO_JSON ? shape.feature(entity, geometry) : shape.json(entity))
                .toList();
        Object json = media == Media.GEO_JSON ? Json.of("type", "FeatureCollection", "features", found) : found;
        return Call.found(json, media, context, page.headers(media));
    }

    private static String geometry(Call call, Media media, Context context) {
        Optional<String> chosen = call.parameter("geometryProperty");
        Problem.require(chosen.isEmpty() || media == Media.GEO_JSON, "geometryProperty requires application/geo+json.");
        return chosen.map(context::stored).orElse(Terms.LOCATION);
    }
}
