package org.chancery.features.city.console.dashboard;

import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.PermitAll;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.console.account.CurrentUser;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.alerts.AlertService;
import org.chancery.features.alerts.AlertService.Alert;
import org.chancery.features.city.api.CityCaseService;
import org.chancery.features.city.api.CityCaseService.CityCase;
import org.chancery.features.city.twin.CityState;
import org.locationtech.jts.geom.Geometry;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Serves the map layers as GeoJSON (RFC 7946) for external maps, with the same permissions as the city view. */
@RestController
@PermitAll
class MapLayerController {

    private static final String ALERTS = "alerts";

    private final CityMapSnapshotCache snapshots;
    private final Engine engine;

    MapLayerController(CityMapSnapshotCache snapshots, Engine engine) {
        this.snapshots = snapshots;
        this.engine = engine;
    }

    /**
     * @param name the name of a declared layer, {@code base} or {@code alerts}
     * @param at an RFC 3339 timestamp; defaults to now
     * @param locale the language of entity names
     */
    @Operation(
            summary =
                    "A layer of the city as GeoJSON: traffic, air, energy, facilities, parcels, cases, alerts, base, or any other declared layer")
    @GetMapping(
            value = "/api/city/layers/{name}",
            produces = {GeoJsonBuilder.MEDIA_TYPE, MediaType.APPLICATION_JSON_VALUE})
    Map<String, Object> layer(@PathVariable String name, @RequestParam(defaultValue = "") String at, Locale locale) {
        Actor actor = CurrentUser.actor();
        Optional<Instant> time = parseTime(at);
        CityMapSnapshot snapshot = snapshots.get(actor, time);
        Stream<Map<String, Object>> features;
        if (name.equals(ALERTS)) {
            features = engine.service(AlertService.class).listActive(actor, time).stream()
                    .map(alert -> toFeature(alert, snapshot));
        } else if (name.equals(MapLayer.CASES)) {
            features = engine.service(CityCaseService.class).cases(actor, time).stream()
                    .map(open -> toFeature(open, snapshot));
        } else if (name.equals(MapLayer.BASE) || snapshot.domains().layer(name).isPresent()) {
            features = snapshot.inLayer(name)
                    .map(spot -> toFeature(spot, name, snapshot.state(), CityFormatter.languageTag(locale)));
        } else {
            throw new EngineException.NotFound("layer", name);
        }
        return GeoJsonBuilder.collection(features, Map.of("at", snapshot.time()));
    }

    /** @throws EngineException.InvalidInput if the text is neither empty nor a valid timestamp */
    static Optional<Instant> parseTime(String at) {
        Optional<Instant> time = CityViewLocation.parseInstant(at);
        if (time.isEmpty() && !at.isEmpty()) {
            throw new EngineException.InvalidInput("at", "city.problem.moment", Map.of());
        }
        return time;
    }

    private static Map<String, Object> toFeature(
            MapFeature mapFeature, String layer, CityState state, String language) {
        Map<String, Object> properties = CityFeedController.staticProperties(mapFeature, language);
        if (!mapFeature.district().isEmpty()) {
            properties.put("district", mapFeature.district());
        }
        if (!layer.equals(MapLayer.BASE)) {
            properties.put("grade", mapFeature.grade().key());
            mapFeature.amount().ifPresent(amount -> properties.put(amount.attribute(), amount.value()));
            properties.put(
                    "reported",
                    mapValues(
                            state.reported(mapFeature.id()),
                            one -> Map.of("value", one.value(), "observedAt", one.at(), "quality", one.quality())));
            properties.put(
                    "desired",
                    mapValues(
                            state.desired(mapFeature.id()),
                            one -> Map.of(
                                    "value",
                                    one.value(),
                                    "stage",
                                    one.stage(),
                                    "reason",
                                    one.reason(),
                                    "case",
                                    one.caseNumber())));
        }
        return feature(mapFeature.id(), mapFeature.place(), properties);
    }

    private static Map<String, Object> toFeature(Alert alert, CityMapSnapshot snapshot) {
        Map<String, Object> properties = new TreeMap<>(Map.of(
                "rule", alert.rule(),
                "subject", alert.subject(),
                "priority", alert.priority(),
                "state", alert.state(),
                "raised", alert.raised(),
                "value", alert.value(),
                "threshold", alert.threshold(),
                "evidence", alert.evidence()));
        alert.caseNumber().ifPresent(number -> properties.put("case", number));
        return feature(alert.id(), snapshot.feature(alert.subject()).flatMap(MapFeature::place), properties);
    }

    private static Map<String, Object> toFeature(CityCase cityCase, CityMapSnapshot snapshot) {
        return feature(
                cityCase.number(),
                snapshot.feature(cityCase.subject()).flatMap(MapFeature::place),
                Map.of(
                        "service",
                        cityCase.service(),
                        "subject",
                        cityCase.subject(),
                        "started",
                        cityCase.started(),
                        "tokens",
                        cityCase.tokens()));
    }

    private static Map<String, Object> feature(String id, Optional<Geometry> geometry, Map<String, Object> properties) {
        Map<String, Object> feature = GeoJsonBuilder.feature(geometry, properties);
        feature.put("id", id);
        return feature;
    }

    private static <T> Map<String, Object> mapValues(Map<String, T> byAttribute, Function<T, Object> mapper) {
        Map<String, Object> all = new TreeMap<>();
        byAttribute.forEach((attribute, one) -> all.put(attribute, mapper.apply(one)));
        return all;
    }
}
