package org.chancery.console.city;

import com.vaadin.flow.router.QueryParameters;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.chancery.console.shell.Addresses;
import org.chancery.engine.Alerts;
import org.chancery.twin.Reading;

/** The state of the city view, as encoded in its URL. Invalid values are ignored. */
record CityAddress(Map<Part, String> parts) {

    static final CityAddress PLAIN = new CityAddress(Map.of());

    private static final int LONGEST = Alerts.LONGEST_ID;
    private static final Instant FIRST = Instant.EPOCH;
    private static final Instant LAST = Instant.parse("9999-01-01T00:00:00Z");

    /** The query parameters; their names are lower case in the URL. */
    enum Part {
        LAYER,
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
        Q,
        TYPE,
        DISTRICT,
        GRADE,
        PAGE;

        String key() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static CityAddress of(QueryParameters query) {
        CityAddress address = PLAIN;
        for (Part part : Part.values()) {
            String value = query.getSingleParameter(part.key()).orElse("").strip();
            address = address.with(part, value.length() > LONGEST ? "" : value);
        }
        return address;
    }

    /** Parses an RFC 3339 timestamp from 1970 onwards. */
    static Optional<Instant> moment(String text) {
        try {
            return Optional.of(Instant.parse(text)).filter(at -> !at.isBefore(FIRST) && at.isBefore(LAST));
        } catch (DateTimeParseException none) {
            return Optional.empty();
        }
    }

    String get(Part part) {
        return parts.getOrDefault(part, "");
    }

    boolean has(Part part) {
        return parts.containsKey(part);
    }

    /** @param value an empty value removes the parameter */
    CityAddress with(Part part, String value) {
        Map<Part, String> all = new EnumMap<>(Part.class);
        all.putAll(parts);
        all.compute(part, (same, old) -> value.isEmpty() ? null : value);
        return new CityAddress(Collections.unmodifiableMap(all));
    }

    CityAddress without(Part... gone) {
        CityAddress address = this;
        for (Part part : gone) {
            address = address.with(part, "");
        }
        return address;
    }

    Layer layer() {
        return Layer.named(get(Part.LAYER)).filter(layer -> layer != Layer.BASE).orElse(Layer.TRAFFIC);
    }

    /** Switches layer and clears the type and grade filters, which are specific to a layer. */
    CityAddress on(Layer layer) {
        return with(Part.LAYER, layer == Layer.TRAFFIC ? "" : layer.key()).without(Part.TYPE, Part.GRADE, Part.PAGE);
    }

    /** Returns the selected time, or empty in live mode. */
    Optional<Instant> at() {
        return moment(get(Part.AT));
    }

    boolean isTable() {
        return get(Part.VIEW).equals("table");
    }

    boolean isWall() {
        return get(Part.VIEW).equals("wall");
    }

    /** Returns the location of this layer's unfiltered table. */
    CityAddress table() {
        return with(Part.VIEW, "table").without(Part.Q, Part.TYPE, Part.DISTRICT, Part.GRADE, Part.PAGE);
    }

    /** Returns the one-based page number. */
    int page() {
        return get(Part.PAGE).matches("[1-9]\\d{0,5}") ? Integer.parseInt(get(Part.PAGE)) : 1;
    }

    CityAddress unchosen() {
        return without(Part.ENTITY, Part.ATTRIBUTE, Part.READING, Part.ALERT, Part.CASE);
    }

    /** @param kind {@code ENTITY}, {@code ALERT} or {@code CASE} */
    CityAddress choosing(Part kind, String id) {
        return unchosen().with(kind, id);
    }

    CityAddress choosing(Reading reading) {
        return choosing(Part.ENTITY, reading.device())
                .with(Part.ATTRIBUTE, reading.attribute())
                .with(Part.READING, reading.at().toString());
    }

    /** Returns a stable key for the selected item, or an empty string if there is none. */
    String chosen() {
        String reading = has(Part.READING) ? get(Part.ATTRIBUTE) + get(Part.READING) : "";
        return has(Part.ENTITY) ? get(Part.ENTITY) + reading : get(Part.ALERT) + get(Part.CASE);
    }

    String href() {
        return parts.isEmpty()
                ? "city"
                : parts.entrySet().stream()
                        .map(part -> QueryParameters.of(part.getKey().key(), part.getValue())
                                .getQueryString())
                        .collect(Collectors.joining("&", "city?", ""));
    }

    void go() {
        Addresses.go(href());
    }
}
