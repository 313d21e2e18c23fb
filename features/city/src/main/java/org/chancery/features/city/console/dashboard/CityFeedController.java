package org.chancery.features.city.console.dashboard;

import jakarta.annotation.security.PermitAll;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.DownloadResponses;
import org.chancery.engine.EngineException;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.TwinReadModel;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Serves city view data that is too large to send through Vaadin, using the browser session. Not a public API. */
@RestController
@PermitAll
class CityFeedController {

    private final CityMapSnapshotCache snapshots;

    CityFeedController(CityMapSnapshotCache snapshots) {
        this.snapshots = snapshots;
    }

    /** Returns a layer's geometries. Fetched once per revision. */
    @GetMapping("/city-feed/{layer}/shapes")
    Map<String, Object> shapes(
            @PathVariable String layer,
            @RequestParam(defaultValue = "") String at,
            @RequestParam(defaultValue = "") String language) {
        CityMapSnapshot.LayerData layerData = snapshot(at).layerData(requireLayer(layer));
        String tag = CityFormatter.languageTag(Locale.forLanguageTag(language));
        return GeoJsonBuilder.collection(
                layerData.features().stream()
                        .map(spot -> GeoJsonBuilder.feature(spot.place(), staticProperties(spot, tag))),
                Map.of("edition", layerData.revision()));
    }

    /** @param since the tag of the grades that the browser already has */
    @GetMapping("/city-feed/{layer}/grades")
    Map<String, Object> grades(
            @PathVariable String layer,
            @RequestParam(defaultValue = "") String at,
            @RequestParam(defaultValue = "") String language,
            @RequestParam(defaultValue = "") String since) {
        CityMapSnapshot snapshot = snapshot(at);
        CityMapSnapshot.LayerData layerData = snapshot.layerData(requireLayer(layer));
        String tag = CityFormatter.languageTag(Locale.forLanguageTag(language));
        Stream<MapFeature> buses =
                requireLayer(layer).includes(CityVocabulary.BUS) ? snapshot.ofType(CityVocabulary.BUS) : Stream.empty();
        Map<String, Object> response = new HashMap<>(Map.of(
                "base", snapshot.layerData(MapLayer.BASE).revision(),
                "edition", layerData.revision(),
                "tag", layerData.tag(),
                "moving",
                        GeoJsonBuilder.collection(
                                buses.filter(bus -> bus.grade() != ConditionGrade.SILENT)
                                        .map(bus -> GeoJsonBuilder.feature(bus.place(), staticProperties(bus, tag))),
                                Map.of())));
        snapshots
                .gradeChanges(layerData, since)
                .ifPresentOrElse(
                        changed -> response.put("changed", changed), () -> response.put("all", layerData.grades()));
        return response;
    }

    @GetMapping("/city-feed/proof")
    ResponseEntity<byte[]> proof(@RequestParam String device, @RequestParam String attribute, @RequestParam String at) {
        TwinReadModel readModel = snapshots.readModel(CurrentUser.actor());
        TwinReadModel.Proof proof = MapLayerController.parseTime(at)
                .flatMap(moment -> readModel.proof(device, attribute, moment))
                .orElseThrow(() -> new EngineException.NotFound("proof", device));
        return DownloadResponses.text(proof.fileName(), proof.text());
    }

    /** Returns the properties that do not change with readings. */
    static Map<String, Object> staticProperties(MapFeature feature, String language) {
        Map<String, Object> properties = new LinkedHashMap<>();
        properties.put("id", feature.id());
        properties.put("type", feature.type());
        properties.put("name", feature.entity().name(language));
        for (String name : List.of(CityVocabulary.HEIGHT, CityVocabulary.USE)) {
            feature.entity().value(name).ifPresent(value -> properties.put(name, value));
        }
        if (feature.entity().isPersonal()) {
            properties.put("personal", true);
        }
        return properties;
    }

    private CityMapSnapshot snapshot(String at) {
        return snapshots.get(CurrentUser.actor(), MapLayerController.parseTime(at));
    }

    private static MapLayer requireLayer(String key) {
        return MapLayer.fromKey(key).orElseThrow(() -> new EngineException.NotFound("layer", key));
    }
}
