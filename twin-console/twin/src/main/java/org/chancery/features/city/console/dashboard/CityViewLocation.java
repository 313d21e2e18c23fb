package org.chancery.features.city.console.dashboard;

import com.vaadin.flow.router.QueryParameters;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.console.shell.ConsoleNavigator;
import org.chancery.features.alerts.AlertService;
import org.chancery.features.city.twin.SensorReading;

/** The state of the city view, as encoded in its URL. Invalid values are ignored. */
record CityViewLocation(Map<Param, String> params) {

    static final CityViewLocation DEFAULT = new CityViewLocation(Map.of());

    private static final int MAX_VALUE_LENGTH = AlertService.MAX_ID_LENGTH;
    private static final Instant MIN_TIME = Instant.EPOCH;
    private static final Instant MAX_TIME = Instant.parse("9999-01-01T00:00:00Z");

    /** The query parameters; their names are lower case in the URL. */
    enum Param {
        /** One or more keys, separated by commas. */
        LAYER,
        /** The declared layout of the video wall. */
        WALL,
        /** {@code table} or {@code wall}. */
        VIEW,
        /** {@code 2d}. */
        MAP,
        AT,
        ENTITY,
        /** An attribute of the entity. */
        ATTRIBUTE,
        /** The time of a reading of that attribute. */
        READING,
        ALERT,
        CASE,
        /** One road of the selected street. */
        STREET,
        /** The text that is searched for in the whole city. */
        FIND,
        /** The id of a traffic forecast. */
        FORECAST,
        /** The name of one of its plans. */
        PLAN,
        /** The road or sign at which the corridor or diversion that is being drawn starts. */
        FROM,
        Q,
        TYPE,
        DISTRICT,
        GRADE,
        PAGE;

        String key() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static CityViewLocation of(QueryParameters query) {
        CityViewLocation location = DEFAULT;
        for (Param param : Param.values()) {
            String value = query.getSingleParameter(param.key()).orElse("").strip();
            location = location.with(param, value.length() > MAX_VALUE_LENGTH ? "" : value);
        }
        return location;
    }

    /** Parses an RFC 3339 timestamp from 1970 onwards. */
    static Optional<Instant> parseInstant(String text) {
        try {
            return Optional.of(Instant.parse(text)).filter(at -> !at.isBefore(MIN_TIME) && at.isBefore(MAX_TIME));
        } catch (DateTimeParseException invalid) {
            return Optional.empty();
        }
    }

    String get(Param param) {
        return params.getOrDefault(param, "");
    }

    boolean has(Param param) {
        return params.containsKey(param);
    }

    /** @param value an empty value removes the parameter */
    CityViewLocation with(Param param, String value) {
        Map<Param, String> all = new EnumMap<>(Param.class);
        all.putAll(params);
        all.compute(param, (same, old) -> value.isEmpty() ? null : value);
        return new CityViewLocation(Collections.unmodifiableMap(all));
    }

    CityViewLocation without(Param... removed) {
        CityViewLocation location = this;
        for (Param param : removed) {
            location = location.with(param, "");
        }
        return location;
    }

    /** Switches to comma-separated layers, and clears the wall's layout and the filters that are specific to a layer. */
    CityViewLocation withLayer(String layers) {
        return with(Param.LAYER, layers.equals(MapLayer.TRAFFIC) ? "" : layers)
                .without(Param.WALL, Param.TYPE, Param.GRADE, Param.PAGE);
    }

    /** Returns the selected time, or empty in live mode. */
    Optional<Instant> at() {
        return parseInstant(get(Param.AT));
    }

    boolean isTable() {
        return get(Param.VIEW).equals("table");
    }

    boolean isWall() {
        return get(Param.VIEW).equals("wall");
    }

    /** Returns the location of this layer's unfiltered table. */
    CityViewLocation asTable() {
        return with(Param.VIEW, "table").without(Param.Q, Param.TYPE, Param.DISTRICT, Param.GRADE, Param.PAGE);
    }

    /** Returns the one-based page number. */
    int page() {
        return get(Param.PAGE).matches("[1-9]\\d{0,5}") ? Integer.parseInt(get(Param.PAGE)) : 1;
    }

    CityViewLocation withoutSelection() {
        return without(
                Param.ENTITY,
                Param.ATTRIBUTE,
                Param.READING,
                Param.ALERT,
                Param.CASE,
                Param.STREET,
                Param.FIND,
                Param.FORECAST,
                Param.PLAN);
    }

    /** @param kind {@code ENTITY}, {@code ALERT}, {@code CASE}, {@code STREET}, {@code FIND} or {@code FORECAST} */
    CityViewLocation withSelection(Param kind, String id) {
        return withoutSelection().with(kind, id);
    }

    CityViewLocation withSelection(SensorReading reading) {
        return withSelection(Param.ENTITY, reading.device())
                .with(Param.ATTRIBUTE, reading.attribute())
                .with(Param.READING, reading.at().toString());
    }

    /** Returns a stable key for the selected item, or an empty string if there is none. */
    String selectionKey() {
        String reading = has(Param.READING) ? get(Param.ATTRIBUTE) + get(Param.READING) : "";
        return has(Param.ENTITY)
                ? get(Param.ENTITY) + reading
                : Stream.of(Param.ALERT, Param.CASE, Param.STREET, Param.FIND, Param.FORECAST)
                        .filter(this::has)
                        .map(param -> param.key() + "=" + get(param))
                        .collect(Collectors.joining("&"));
    }

    String href() {
        return params.isEmpty()
                ? "city"
                : params.entrySet().stream()
                        .map(param -> QueryParameters.of(param.getKey().key(), param.getValue())
                                .getQueryString())
                        .collect(Collectors.joining("&", "city?", ""));
    }

    void navigate() {
        ConsoleNavigator.navigate(href());
    }
}
