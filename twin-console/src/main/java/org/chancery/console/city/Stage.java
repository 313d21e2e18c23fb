package org.chancery.console.city;

import com.vaadin.flow.component.dependency.JsModule;
import com.vaadin.flow.component.dependency.NpmPackage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.chancery.console.city.CityAddress.Part;
import org.chancery.engine.Alerts.Alert;
import org.chancery.twin.Terms;

/** The map. The server sends its settings and a few pins; the browser fetches shapes and grades itself. */
@NpmPackage(value = "maplibre-gl", version = "6.17.0")
@NpmPackage(value = "echarts", version = "6.1.0")
@JsModule("./city/libraries.js")
class Stage extends Scripted {

    private static final long serialVersionUID = 1;

    /** Limit per kind of pin; the table lists everything. */
    private static final int MOST_PINS = 60;

    /** Number of most urgent alerts that get a text label. */
    private static final int WORDED = 4;

    /** @param row the index among pins of the same kind at the same position */
    record Pin(String kind, String id, List<Double> place, String sign, String text, String tone, int row) {}

    Stage(Supplier<CityAddress> address) {
        super("stage");
        getElement()
                .addEventListener("city-choose", event -> {
                    String id = event.getEventData().path("event.detail.id").asString("");
                    CityAddress now = address.get();
                    (switch (event.getEventData().path("event.detail.kind").asString("")) {
                                case "alert" -> now.choosing(Part.ALERT, id);
                                case "case" -> now.choosing(Part.CASE, id);
                                case "table" -> now.table();
                                default -> now.choosing(Part.ENTITY, id);
                            })
                            .go();
                })
                .addEventData("event.detail.kind")
                .addEventData("event.detail.id");
        getElement()
                .addEventListener(
                        "city-leave", event -> address.get().without(Part.VIEW).go());
        // A wall display has no user input. This request extends its login, up to chancery.login.longest.
        getElement().addEventListener("city-stay", event -> {});
    }

    void show(Sight sight, Optional<String> subject) {
        CityAddress address = sight.address();
        Survey survey = sight.survey();
        Map<String, Object> words = new HashMap<>(sight.words().forScripts());
        Stream.of("map", "loading", "unable", "table", "lost", "larger", "smaller", "whole")
                .forEach(key -> words.put(key, sight.t("city.stage." + key)));
        Map<String, Object> all = new HashMap<>(Map.of(
                "words", words,
                "grades",
                        Stream.of(Grade.values())
                                .map(grade -> sight.words().grade(address.layer(), grade))
                                .toList(),
                "layer", address.layer().key(),
                "at", sight.scene().past().map(Instant::toString).orElse(""),
                "flat", address.get(Part.MAP).equals("2d"),
                "wall", address.isWall(),
                "hidden", address.isTable(),
                "survey", survey.moment().toString()));
        all.put("pins", pins(sight));
        all.put("key", subject.orElse(""));
        all.put(
                "geometry",
                subject.flatMap(survey::spot)
                        .flatMap(Spot::place)
                        .map(GeoJson::geometry)
                        .orElse(Map.of()));
        tell(all);
    }

    private static List<Pin> pins(Sight sight) {
        Pins pins = new Pins(sight.survey(), new ArrayList<>());
        Layer layer = sight.address().layer();
        sight.survey()
                .ofType(Terms.DISTRICT)
                .limit(MOST_PINS)
                .forEach(spot -> pins.add(
                        "district", spot.id(), spot.id(), "", sight.words().name(spot), ""));
        if (layer == Layer.AIR) {
            sight.survey()
                    .ofType(Terms.AIR_STATION)
                    .limit(MOST_PINS)
                    .forEach(spot -> spot.trusted()
                            .ifPresent(aqi -> pins.add("amount", spot.id(), spot.id(), "", "" + Math.round(aqi), "")));
        }
        sight.scene().cases().stream()
                .limit(MOST_PINS)
                .forEach(open -> pins.add(
                        "case", open.number(), open.subject(), "", layer == Layer.CASES ? open.number() : "", ""));
        List<Alert> alerts = sight.scene().alerts();
        for (int rank = 0; rank < Math.min(MOST_PINS, alerts.size()); rank++) {
            Alert alert = alerts.get(rank);
            String text = rank < WORDED ? sight.words().rule(alert) : "";
            pins.add(
                    "alert",
                    alert.id(),
                    alert.subject(),
                    sight.t("city.priority", alert.priority()),
                    text,
                    Sight.tone(alert));
        }
        return pins.all();
    }

    private record Pins(Survey survey, List<Pin> all) {

        void add(String kind, String id, String subject, String sign, String text, String tone) {
            survey.spot(subject).flatMap(Spot::place).ifPresent(geometry -> {
                List<Double> place = GeoJson.position(geometry.getCentroid().getCoordinate());
                long row = all.stream()
                        .filter(pin -> pin.kind().equals(kind) && pin.place().equals(place))
                        .count();
                all.add(new Pin(kind, id, place, sign, text, tone, (int) row));
            });
        }
    }
}
