package org.chancery.console.city;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.chancery.twin.State;
import org.chancery.twin.Terms;
import org.locationtech.jts.geom.Geometry;

/** A graded snapshot of the whole city, shared by all viewers. Thread-safe. */
final class Survey {

    /**
     * The data for rendering a layer. Buses are excluded because they move.
     *
     * @param edition changes whenever the description of one of its entities changes
     * @param grades one digit per feature
     * @param tag identifies the revision and grades; the same on all nodes
     */
    record Sheet(List<Spot> spots, String edition, String grades, String tag) {}

    /**
     * @param speed mean speed of the trusted detectors, in km/h
     * @param air the district with the worst air quality
     * @param power total of the meters that are not withheld, in kW
     * @param devices number of devices, excluding withheld ones
     */
    record Totals(
            OptionalDouble speed,
            long jammed,
            Optional<Spot> air,
            OptionalDouble power,
            long devices,
            long silent,
            long doubted,
            Optional<Instant> newest) {}

    private final State state;
    private final Instant moment;
    private final Map<String, Spot> spots;
    private final Totals totals;
    private final Map<Layer, Sheet> sheets = new ConcurrentHashMap<>();

    Survey(State state, Instant moment) {
        this.state = state;
        this.moment = moment;
        this.spots = Grading.of(state, moment);
        this.totals = count();
    }

    State state() {
        return state;
    }

    Instant moment() {
        return moment;
    }

    Totals totals() {
        return totals;
    }

    Optional<Spot> spot(String id) {
        return Optional.ofNullable(spots.get(id));
    }

    Stream<Spot> spots() {
        return spots.values().stream();
    }

    Stream<Spot> ofType(String type) {
        return spots().filter(spot -> spot.is(type));
    }

    Stream<Spot> on(Layer layer) {
        return spots().filter(spot -> layer.shows(spot.type()));
    }

    Sheet sheet(Layer layer) {
        return sheets.computeIfAbsent(layer, this::draw);
    }

    private Sheet draw(Layer layer) {
        List<Spot> drawn = on(layer)
                .filter(spot -> !spot.is(Terms.BUS) && spot.place().isPresent())
                .toList();
        long hash = 0;
        StringBuilder grades = new StringBuilder();
        for (Spot spot : drawn) {
            Geometry place = spot.place().orElseThrow(); // its hashCode covers only the bounding box
            hash = hash * 1_000_003 + Objects.hash(spot.entity(), place, place.getLength());
            grades.append(spot.grade().ordinal());
        }
        String edition = Long.toHexString(hash);
        UUID tag = UUID.nameUUIDFromBytes((edition + grades).getBytes(StandardCharsets.US_ASCII));
        return new Sheet(drawn, edition, grades.toString(), tag.toString());
    }

    private Totals count() {
        List<Spot> devices = spots().filter(
                        spot -> spot.isDevice() && !spot.entity().isPersonal())
                .toList();
        return new Totals(
                ofType(Terms.DETECTOR)
                        .filter(spot -> spot.trusted().isPresent())
                        .flatMap(spot ->
                                Stream.ofNullable(state.reported(spot.id()).get(Terms.SPEED)))
                        .flatMap(reading -> reading.number().stream())
                        .mapToDouble(Double::doubleValue)
                        .average(),
                ofType(Terms.ROAD).filter(spot -> spot.grade() == Grade.HIGHEST).count(),
                ofType(Terms.DISTRICT)
                        .filter(spot -> spot.trusted().isPresent())
                        .max(Comparator.comparing(spot -> spot.trusted().orElseThrow())),
                ofType(Terms.METER)
                        .flatMap(spot -> spot.trusted().stream())
                        .mapToDouble(Double::doubleValue)
                        .reduce(Double::sum),
                devices.size(),
                devices.stream().filter(spot -> spot.grade() == Grade.SILENT).count(),
                devices.stream().filter(spot -> spot.grade() == Grade.DOUBTED).count(),
                devices.stream()
                        .flatMap(spot -> spot.amount().stream())
                        .map(Spot.Amount::at)
                        .max(Instant::compareTo));
    }
}
