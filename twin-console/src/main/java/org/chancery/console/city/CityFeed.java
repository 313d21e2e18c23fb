package org.chancery.console.city;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.chancery.console.access.SignedIn;
import org.chancery.engine.EngineException;
import org.chancery.twin.Mirror;
import org.chancery.twin.Terms;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Serves city view data that is too large to send through Vaadin, using the browser session. Not a public API. */
@RestController
class CityFeed {

    private final Surveys surveys;

    CityFeed(Surveys surveys) {
        this.surveys = surveys;
    }

    /** Returns a layer's geometries. Fetched once per revision. */
    @GetMapping("/city-feed/{layer}/shapes")
    Map<String, Object> shapes(
            @PathVariable String layer,
            @RequestParam(defaultValue = "") String at,
            @RequestParam(defaultValue = "") String language) {
        Survey.Sheet sheet = survey(at).sheet(layer(layer));
        String tag = Words.tag(Locale.forLanguageTag(language));
        return GeoJson.collection(
                sheet.spots().stream().map(spot -> GeoJson.feature(spot.place(), described(spot, tag))),
                Map.of("edition", sheet.edition()));
    }

    /** @param since the tag of the grades that the browser already has */
    @GetMapping("/city-feed/{layer}/grades")
    Map<String, Object> grades(
            @PathVariable String layer,
            @RequestParam(defaultValue = "") String at,
            @RequestParam(defaultValue = "") String language,
            @RequestParam(defaultValue = "") String since) {
        Survey survey = survey(at);
        Survey.Sheet sheet = survey.sheet(layer(layer));
        String tag = Words.tag(Locale.forLanguageTag(language));
        Stream<Spot> buses = layer(layer).shows(Terms.BUS) ? survey.ofType(Terms.BUS) : Stream.empty();
        Map<String, Object> told = new HashMap<>(Map.of(
                "base", survey.sheet(Layer.BASE).edition(),
                "edition", sheet.edition(),
                "tag", sheet.tag(),
                "moving",
                        GeoJson.collection(
                                buses.filter(bus -> bus.grade() != Grade.SILENT)
                                        .map(bus -> GeoJson.feature(bus.place(), described(bus, tag))),
                                Map.of())));
        surveys.changes(sheet, since)
                .ifPresentOrElse(changed -> told.put("changed", changed), () -> told.put("all", sheet.grades()));
        return told;
    }

    @GetMapping("/city-feed/proof")
    ResponseEntity<byte[]> proof(@RequestParam String device, @RequestParam String attribute, @RequestParam String at) {
        Mirror mirror = surveys.mirror(SignedIn.actor());
        Mirror.Proof proof = LayersApi.moment(at)
                .flatMap(moment -> mirror.proof(device, attribute, moment))
                .orElseThrow(() -> new EngineException.NotFound("proof", device));
        return ResponseEntity.ok()
                .contentType(new MediaType(MediaType.TEXT_PLAIN, StandardCharsets.UTF_8))
                .header(
                        HttpHeaders.CONTENT_DISPOSITION,
                        ContentDisposition.attachment()
                                .filename(proof.fileName())
                                .build()
                                .toString())
                .body(proof.text().getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the properties that do not change with readings. */
    static Map<String, Object> described(Spot spot, String language) {
        Map<String, Object> properties = new LinkedHashMap<>();
        properties.put("id", spot.id());
        properties.put("type", spot.type());
        properties.put("name", spot.entity().name(language));
        for (String name : List.of(Terms.HEIGHT, Terms.USE)) {
            spot.entity().value(name).ifPresent(value -> properties.put(name, value));
        }
        if (spot.entity().isPersonal()) {
            properties.put("personal", true);
        }
        return properties;
    }

    private Survey survey(String at) {
        return surveys.of(SignedIn.actor(), LayersApi.moment(at));
    }

    private static Layer layer(String key) {
        return Layer.named(key).orElseThrow(() -> new EngineException.NotFound("layer", key));
    }
}
