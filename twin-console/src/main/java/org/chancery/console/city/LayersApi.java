package org.chancery.console.city;

import io.swagger.v3.oas.annotations.Operation;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.console.access.SignedIn;
import org.chancery.engine.Actor;
import org.chancery.engine.Alerts.Alert;
import org.chancery.engine.Dispatch.CityCase;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineException;
import org.chancery.twin.State;
import org.locationtech.jts.geom.Geometry;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Serves the map layers as GeoJSON (RFC 7946) for external maps, with the same permissions as the city view. */
@RestController
class LayersApi {

    private static final String ALERTS = "alerts";

    private final Surveys surveys;
    private final Engine engine;

    LayersApi(Surveys surveys, Engine engine) {
        this.surveys = surveys;
        this.engine = engine;
    }

    /**
     * @param name the name of a {@link Layer}, or {@code alerts}
     * @param at an RFC 3339 timestamp; defaults to now
     * @param locale the language of entity names
     */
    @Operation(
            summary = "A layer of the city as GeoJSON: traffic, air, energy, facilities, parcels, cases, alerts, base")
    @GetMapping(
            value = "/api/city/layers/{name}",
            produces = {GeoJson.TYPE, MediaType.APPLICATION_JSON_VALUE})
    Map<String, Object> layer(@PathVariable String name, @RequestParam(defaultValue = "") String at, Locale locale) {
        Actor actor = SignedIn.actor();
        Optional<Instant> moment = moment(at);
        Survey survey = surveys.of(actor, moment);
        Stream<Map<String, Object>> features;
        if (name.equals(ALERTS)) {
            features = engine.controlRoom().alerts().standing(actor, moment).stream()
                    .map(alert -> of(alert, survey));
        } else if (name.equals(Layer.CASES.key())) {
            features = engine.controlRoom().dispatch().cases(actor, moment).stream()
                    .map(open -> of(open, survey));
        } else {
            Layer layer = Layer.named(name).orElseThrow(() -> new EngineException.NotFound("layer", name));
            features = survey.on(layer).map(spot -> of(spot, layer, survey.state(), Words.tag(locale)));
        }
        return GeoJson.collection(features, Map.of("at", survey.moment()));
    }

    /** @throws EngineException.InvalidInput if the text is neither empty nor a valid timestamp */
    static Optional<Instant> moment(String at) {
        Optional<Instant> moment = CityAddress.moment(at);
        if (moment.isEmpty() && !at.isEmpty()) {
            throw new EngineException.InvalidInput(
                    List.of(new EngineException.InvalidInput.Problem("at", "city.problem.moment", Map.of())));
        }
        return moment;
    }

    private static Map<String, Object> of(Spot spot, Layer layer, State state, String language) {
        Map<String, Object> properties = CityFeed.described(spot, language);
        if (!spot.district().isEmpty()) {
            properties.put("district", spot.district());
        }
        if (layer != Layer.BASE) {
            properties.put("grade", spot.grade().key());
            spot.amount().ifPresent(amount -> properties.put(amount.attribute(), amount.value()));
            properties.put(
                    "reported",
                    each(
                            state.reported(spot.id()),
                            one -> Map.of("value", one.value(), "observedAt", one.at(), "quality", one.quality())));
            properties.put(
                    "desired",
                    each(
                            state.desired(spot.id()),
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
        return feature(spot.id(), spot.place(), properties);
    }

    private static Map<String, Object> of(Alert alert, Survey survey) {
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
        return feature(alert.id(), survey.spot(alert.subject()).flatMap(Spot::place), properties);
    }

    private static Map<String, Object> of(CityCase open, Survey survey) {
        return feature(
                open.number(),
                survey.spot(open.subject()).flatMap(Spot::place),
                Map.of(
                        "service",
                        open.service(),
                        "subject",
                        open.subject(),
                        "started",
                        open.started(),
                        "tokens",
                        open.tokens()));
    }

    private static Map<String, Object> feature(String id, Optional<Geometry> place, Map<String, Object> properties) {
        Map<String, Object> feature = GeoJson.feature(place, properties);
        feature.put("id", id);
        return feature;
    }

    private static <T> Map<String, Object> each(Map<String, T> byAttribute, Function<T, Object> told) {
        Map<String, Object> all = new TreeMap<>();
        byAttribute.forEach((attribute, one) -> all.put(attribute, told.apply(one)));
        return all;
    }
}
