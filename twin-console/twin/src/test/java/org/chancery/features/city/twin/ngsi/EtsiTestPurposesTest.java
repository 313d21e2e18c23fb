package org.chancery.features.city.twin.ngsi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.features.city.twin.ngsi.NgsiBrokerFixture.reading;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.NgsiService.Response;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.features.city.twin.TwinEvent;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the test purposes of ETSI's NGSI-LD suite that apply to the supported subset, from {@code purposes.txt}. */
class EtsiTestPurposesTest {

    private static final String PROBE = "urn:x:p1";
    private static final String OTHER_PROBE = "urn:x:p2";

    private static NgsiBrokerFixture city;
    private static int played;

    private final Map<String, String> headers = new HashMap<>();
    private final Map<String, String> names = new LinkedHashMap<>();
    private final String path = "/" + played++;
    private Response response;
    private FakeHttpSubscriber.ReceivedRequest notification;

    @BeforeAll
    static void open(@TempDir Path directory) throws Exception {
        city = new NgsiBrokerFixture(directory);
        city.twin.describe(List.of(
                new CityEntity(PROBE, "Probe", Map.of()).withLocation(GeoJsonCodec.point(120, 30)),
                new CityEntity(OTHER_PROBE, "Probe", Map.of()).withLocation(GeoJsonCodec.point(121, 31))));
        city.twin.append(
                reading(PROBE, "aqi", -30, 50.0, ReadingQuality.TRUSTED),
                reading(PROBE, "aqi", -20, 210.0, ReadingQuality.TRUSTED),
                reading(PROBE, "aqi", -10, 70.0, ReadingQuality.TRUSTED),
                reading(PROBE, "pm25", -10, 35.0, ReadingQuality.TRUSTED),
                reading(OTHER_PROBE, "aqi", -10, 80.0, ReadingQuality.TRUSTED));
    }

    @AfterAll
    static void close() throws Exception {
        city.close();
    }

    @BeforeEach
    void clear() {
        List<TwinEvent> events = new ArrayList<>();
        for (String namespace : List.of(NgsiSubscription.COLLECTION, SubscriptionStats.COLLECTION, "ngsi-contexts")) {
            city.twin
                    .readModel()
                    .documents(namespace)
                    .keySet()
                    .forEach(key -> events.add(new TwinEvent.DocumentStored(namespace, key, Optional.empty())));
        }
        city.twin.readModel().now().entities().stream()
                .filter(entity -> !entity.type().equals("Probe"))
                .forEach(entity -> events.add(new TwinEvent.EntityRemoved(entity.id())));
        city.twin.journal().append(events);
        city.clock.set(NgsiBrokerFixture.NOON);
    }

    /** The first section is the setup shared by all others. */
    private static List<List<String>> readSections() throws IOException {
        try (InputStream file = EtsiTestPurposesTest.class.getResourceAsStream("purposes.txt")) {
            return Stream.of(new String(file.readAllBytes(), StandardCharsets.UTF_8).split("\n= "))
                    .map(part -> part.lines()
                            .filter(line -> !line.isBlank() && !line.startsWith("#"))
                            .toList())
                    .toList();
        }
    }

    static Stream<Named<List<String>>> purposes() throws IOException {
        List<List<String>> parts = readSections();
        return parts.stream()
                .skip(1)
                .map(part -> Named.of(
                        part.getFirst(),
                        Stream.concat(parts.getFirst().stream(), part.stream().skip(1))
                                .toList()));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource
    void purposes(List<String> lines) throws Exception {
        names.put("$HOST", "http://" + city.receiver.host());
        names.put("$URI", "http://" + city.receiver.host() + path);
        for (String written : lines) {
            String line = written;
            for (Map.Entry<String, String> name : names.entrySet()) {
                line = line.replace(name.getKey(), name.getValue());
            }
            try {
                play(line);
            } catch (AssertionError e) {
                throw new AssertionError(written + "\n" + e.getMessage(), e);
            }
        }
    }

    private void play(String line) throws Exception {
        String[] words = line.split(" ", 2);
        String[] pair = words[words.length - 1].split(":? ", 2);
        switch (words[0]) {
            case "let" -> names.put(pair[0], pair[1]);
            case "with" -> headers.put(pair[0].toLowerCase(Locale.ROOT), pair[1]);
            case "plain" -> headers.clear();
            case "header" ->
                assertThat(response.headers().getOrDefault(pair[0], "-")).contains(pair[1]);
            case "call" ->
                names.put(words[1], response.headers().get("Location").replaceAll(".*/", ""));
            case "after" -> city.clock.set(city.clock.instant().plusSeconds(Long.parseLong(pair[0])));
            case "moved" -> {
                String[] fix = words[1].split(" ");
                long minute = Long.parseLong(fix[1]);
                city.twin.append(
                        reading(
                                fix[0],
                                CityVocabulary.LONGITUDE,
                                minute,
                                Double.valueOf(fix[2]),
                                ReadingQuality.TRUSTED),
                        reading(
                                fix[0],
                                CityVocabulary.LATITUDE,
                                minute,
                                Double.valueOf(fix[3]),
                                ReadingQuality.TRUSTED));
            }
            case "soon" -> city.operator.await(words[1].split(" -> ")[0], words[1].split(" -> ")[1]);
            case "told" -> {
                notification = city.receiver.next(path);
                NgsiClientFixture.assertMatches(notification.body(), words[1]);
            }
            case "told-header" ->
                assertThat(notification
                                .headers()
                                .getOrDefault(pair[0], List.of("-"))
                                .getFirst())
                        .contains(pair[1]);
            case "untold" -> {
                city.awaitDispatched();
                assertThat(city.receiver.requestsAt(path)).isEmpty();
            }
            default -> {
                String[] exchange = line.split(" -> ");
                response = city.operator.send(exchange[0], headers);
                NgsiClientFixture.assertMatches(response, exchange[1]);
            }
        }
    }

    @Test
    void documentationNamesExactlyThese() throws IOException {
        Map<String, String> idsByClause = new HashMap<>();
        purposes()
                .map(purpose -> purpose.getName().split(" ", 3))
                .forEach(name -> idsByClause.merge(name[1], name[0], (ids, id) -> ids + ", " + id));
        assertThat(Files.readAllLines(Path.of("../../docs/reference/ngsi-ld-conformance.md")))
                .filteredOn(line -> line.startsWith("- §"))
                .containsExactlyInAnyOrderElementsOf(idsByClause.entrySet().stream()
                        .map(clause -> "- §" + clause.getKey() + ": " + clause.getValue())
                        .toList());
    }
}
