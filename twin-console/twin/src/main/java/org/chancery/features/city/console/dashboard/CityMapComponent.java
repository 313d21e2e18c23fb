package org.chancery.features.city.console.dashboard;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.chancery.features.alerts.AlertService.Alert;
import org.chancery.features.city.console.dashboard.CityViewLocation.Param;
import org.chancery.features.city.tiles.MapTileProperties;
import org.locationtech.jts.geom.Geometry;

/** The map. The server sends its settings and a few pins; the browser fetches shapes and grades itself. */
class CityMapComponent extends ClientRenderedComponent {

    /** Limit per kind of pin; the table lists everything. */
    private static final int MAX_PINS = 60;

    /** Number of most urgent alerts that get a text label. */
    private static final int LABELLED_ALERTS = 4;

    /** @param row the index among pins of the same kind at the same position */
    record Pin(String kind, String id, List<Double> place, String sign, String text, String tone, int row) {}

    /** @param trend {@code faster}, {@code slower}, {@code unsure} or {@code obstructed} */
    record RoadOverlay(Geometry line, String trend, String label) {}

    private final transient MapTileProperties tiles;

    CityMapComponent(MapTileProperties tiles, Supplier<CityViewLocation> location) {
        super("stage");
        this.tiles = tiles;
        getElement()
                .addEventListener("city-choose", event -> {
                    String id = event.getEventData().path("event.detail.id").asString("");
                    CityViewLocation current = location.get();
                    (switch (event.getEventData().path("event.detail.kind").asString("")) {
                                case "alert" -> current.withSelection(Param.ALERT, id);
                                case "case" -> current.withSelection(Param.CASE, id);
                                case "table" -> current.asTable();
                                default -> current.withSelection(Param.ENTITY, id);
                            })
                            .navigate();
                })
                .addEventData("event.detail.kind")
                .addEventData("event.detail.id");
        getElement()
                .addEventListener(
                        "city-leave",
                        event -> location.get().without(Param.VIEW, Param.WALL).navigate());
        // A wall display has no user input. This request extends its login, up to chancery.login.max-lifetime.
        getElement().addEventListener("city-stay", event -> {});
    }

    void show(CityViewModel view, Optional<String> subject, List<RoadOverlay> overlay) {
        CityViewLocation location = view.location();
        CityMapSnapshot snapshot = view.snapshot();
        Map<String, Object> labels = new HashMap<>(view.formatter().clientSettings());
        Stream.of("map", "loading", "unable", "table", "lost", "larger", "smaller", "whole", "osm")
                .forEach(key -> labels.put(key, view.t("city.stage." + key)));
        Map<String, Object> all = new HashMap<>(Map.of(
                "words",
                labels,
                "types",
                describeTypes(view),
                "layer",
                String.join(",", view.layers()),
                "at",
                view.situation().asOf().map(Instant::toString).orElse(""),
                "flat",
                location.get(Param.MAP).equals("2d"),
                "wall",
                location.isWall(),
                "hidden",
                location.isTable(),
                "survey",
                snapshot.time().toString()));
        if (tiles.isEnabled()) {
            all.put("tiles", Map.of("credit", tiles.credit(), "maxZoom", tiles.maxZoom()));
        }
        all.put("pins", pins(view));
        all.put(
                "forecast",
                GeoJsonBuilder.collection(
                        overlay.stream()
                                .map(road -> GeoJsonBuilder.feature(
                                        Optional.of(road.line()),
                                        Map.of("trend", road.trend(), "label", road.label()))),
                        Map.of()));
        all.put("key", subject.orElse(location.has(Param.STREET) ? location.selectionKey() : ""));
        all.put(
                "geometry",
                TrafficPlanEditor.highlight(view)
                        .or(() -> StreetPanel.highlight(view))
                        .or(() -> subject.flatMap(snapshot::feature).flatMap(MapFeature::place))
                        .map(GeoJsonBuilder::geometry)
                        .orElse(Map.of()));
        sendState(all);
    }

    /** Returns how to draw and name the grades of each type on the shown layers. The empty type stands for any other. */
    private static Map<String, Object> describeTypes(CityViewModel view) {
        Map<String, Object> types = new HashMap<>();
        Stream.concat(Stream.of(""), view.domains().all().types().keySet().stream())
                .forEach(type -> {
                    String layer = view.snapshot().layerOf(type);
                    if (view.layers().contains(layer)) {
                        types.put(
                                type,
                                Map.of(
                                        "neutral",
                                        view.layer(layer).neutralColours(),
                                        "large",
                                        view.layer(layer).showValues(),
                                        "grades",
                                        Stream.of(ConditionGrade.values())
                                                .map(grade -> view.formatter().grade(layer, grade))
                                                .toList()));
                    }
                });
        return types;
    }

    private static List<Pin> pins(CityViewModel view) {
        PinCollector pins = new PinCollector(view.situation(), new ArrayList<>());
        view.layers().stream()
                .filter(layer -> view.layer(layer).showValues())
                .flatMap(view.snapshot()::counted)
                .filter(feature -> feature.trustedValue().isPresent())
                .limit(MAX_PINS)
                .forEach(feature -> pins.add("amount", feature.id(), feature.id(), "", pinText(view, feature), ""));
        boolean numbered = view.layers().contains(MapLayer.CASES);
        view.situation().cases().stream()
                .limit(MAX_PINS)
                .forEach(
                        open -> pins.add("case", open.number(), open.subject(), "", numbered ? open.number() : "", ""));
        List<Alert> alerts = view.situation().alerts();
        for (int rank = 0; rank < Math.min(MAX_PINS, alerts.size()); rank++) {
            Alert alert = alerts.get(rank);
            String text = rank < LABELLED_ALERTS ? view.formatter().rule(alert) : "";
            pins.add(
                    "alert",
                    alert.id(),
                    alert.subject(),
                    view.t("city.priority", alert.priority()),
                    text,
                    CityViewModel.tone(alert));
        }
        return pins.all();
    }

    /** Among several layers, a number alone would not say what it measures. */
    private static String pinText(CityViewModel view, MapFeature feature) {
        String amount = view.formatter().rounded(feature.trustedValue().orElseThrow());
        String attribute = feature.amount().orElseThrow().attribute();
        String unit = view.formatter().unit(attribute);
        return view.layers().size() == 1
                ? amount
                : unit.isEmpty() ? view.formatter().attribute(attribute) + " " + amount : amount + " " + unit;
    }

    private record PinCollector(CitySituation situation, List<Pin> all) {

        void add(String kind, String id, String subject, String sign, String text, String tone) {
            List<String> devices = situation.alerts().stream()
                    .filter(alert -> alert.subject().equals(subject))
                    .flatMap(alert -> alert.members().stream())
                    .toList();
            situation
                    .snapshot()
                    .pinPosition(subject, devices)
                    .map(GeoJsonBuilder::position)
                    .ifPresent(place -> {
                        long row = all.stream()
                                .filter(pin ->
                                        pin.kind().equals(kind) && pin.place().equals(place))
                                .count();
                        all.add(new Pin(kind, id, place, sign, text, tone, (int) row));
                    });
        }
    }
}
