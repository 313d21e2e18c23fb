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
import org.chancery.engine.api.EngineException;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.TwinReadModel;
import org.locationtech.jts.geom.Envelope;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Serves city view data that is too large to send through Vaadin, using the browser session. Not a public API. */
@RestController
@PermitAll
class CityFeedController {

    /** More buildings than this take a browser seconds to index. */
    private static final int MAX_BUILDINGS = 3000;

    private final CityMapSnapshotCache snapshots;

    CityFeedController(CityMapSnapshotCache snapshots) {
        this.snapshots = snapshots;
    }

    /** Returns the geometries of comma-separated layers, except for buildings. Fetched once per revision. */
    @GetMapping("/city-feed/{layer}/shapes")
    Map<String, Object> shapes(
            @PathVariable String layer,
            @RequestParam(defaultValue = "") String at,
            @RequestParam(defaultValue = "") String language) {
        CityMapSnapshot snapshot = snapshot(at);
        CityMapSnapshot.LayerData layerData = snapshot.layerData(requireLayers(snapshot, layer));
        List<MapFeature> features = layerData.features();
        Map<String, Object> members = new HashMap<>(Map.of(
                "edition", layerData.revision(),
                "outline", layerData.outline().map(GeoJsonBuilder::position).toList()));
        if (layer.equals(MapLayer.BASE)) {
            members.put(
                    "labels",
                    MapLabelBuilder.build(features, CityFormatter.languageTag(Locale.forLanguageTag(language))));
            members.put(
                    "openStreetMap",
                    features.stream().anyMatch(feature -> feature.id().contains(":osm-")));
        }
        return collection(
                features.stream().filter(feature -> !feature.hasType(CityVocabulary.BUILDING)), language, members);
    }

    /**
     * Returns all buildings of a small city, with {@code complete} set, or a large city's buildings in view. The
     * bounds are in degrees (WGS 84).
     */
    @GetMapping("/city-feed/buildings")
    Map<String, Object> buildings(
            @RequestParam double west,
            @RequestParam double south,
            @RequestParam double east,
            @RequestParam double north,
            @RequestParam(defaultValue = "") String at,
            @RequestParam(defaultValue = "") String language) {
        CityMapSnapshot snapshot = snapshot(at);
        boolean complete = snapshot.ofType(CityVocabulary.BUILDING).count() <= MAX_BUILDINGS;
        Envelope view = complete ? new Envelope(-180, 180, -90, 90) : new Envelope(west, east, south, north);
        return collection(snapshot.largestBuildings(view, MAX_BUILDINGS), language, Map.of("complete", complete));
    }

    /** @param since the tag of the grades that the browser already has */
    @GetMapping("/city-feed/{layer}/grades")
    Map<String, Object> grades(
            @PathVariable String layer,
            @RequestParam(defaultValue = "") String at,
            @RequestParam(defaultValue = "") String language,
            @RequestParam(defaultValue = "") String since) {
        CityMapSnapshot snapshot = snapshot(at);
        CityMapSnapshot.LayerData layerData = snapshot.layerData(requireLayers(snapshot, layer));
        Stream<MapFeature> buses = requireLayers(snapshot, layer).contains(snapshot.layerOf(CityVocabulary.BUS))
                ? snapshot.ofType(CityVocabulary.BUS)
                : Stream.empty();
        Map<String, Object> response = new HashMap<>(Map.of(
                "base", snapshot.layerData(MapLayer.BASE).revision(),
                "edition", layerData.revision(),
                "tag", layerData.tag(),
                "moving", collection(buses.filter(bus -> bus.grade() != ConditionGrade.SILENT), language, Map.of())));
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
        for (String name : List.of(CityVocabulary.HEIGHT, CityVocabulary.USE, CityVocabulary.ROAD_CLASS)) {
            feature.entity().value(name).ifPresent(value -> properties.put(name, value));
        }
        if (feature.entity().isPersonal()) {
            properties.put("personal", true);
        }
        return properties;
    }

    private static Map<String, Object> collection(
            Stream<MapFeature> features, String language, Map<String, Object> foreign) {
        String tag = CityFormatter.languageTag(Locale.forLanguageTag(language));
        return GeoJsonBuilder.collection(
                features.map(feature -> GeoJsonBuilder.feature(feature.place(), staticProperties(feature, tag))),
                foreign);
    }

    private CityMapSnapshot snapshot(String at) {
        return snapshots.get(CurrentUser.actor(), MapLayerController.parseTime(at));
    }

    private static List<String> requireLayers(CityMapSnapshot snapshot, String keys) {
        List<String> layers = keys.equals(MapLayer.BASE) ? List.of(keys) : MapLayer.parse(snapshot.domains(), keys);
        if (!String.join(",", layers).equals(keys)) {
            throw new EngineException.NotFound("layer", keys);
        }
        return layers;
    }
}
