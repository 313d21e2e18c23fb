package org.chancery.console.city;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.twin.Entity;
import org.chancery.twin.Order;
import org.chancery.twin.Quality;
import org.chancery.twin.Reading;
import org.chancery.twin.State;
import org.chancery.twin.Terms;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.GeometryFactory;

/** Assigns a location and a {@link Grade} to each entity of a twin state. */
final class Grading {

    private static final int SILENT_PERIODS = 3;
    private static final double DARK_KW = 0.005;
    private static final GeometryFactory PLACES = new GeometryFactory();
    private static final List<String> HOUSED_BY =
            List.of(Terms.HOLDER, Terms.IN_BUILDING, Terms.ON_PARCEL, Terms.OBSERVES);
    private static final Set<Object> UNORDERED = Set.of("normal", "blank", "auto");
    private static final Map<String, String> STANDS_FOR = Map.of(
            Terms.DETECTOR, Terms.OCCUPANCY,
            Terms.BUS, Terms.SPEED,
            Terms.AIR_STATION, Terms.AQI,
            Terms.METER, Terms.POWER,
            Terms.LAMP, Terms.POWER,
            Terms.SIGNAL, Terms.PROGRAMME,
            Terms.SIGN, Terms.MESSAGE,
            Terms.BUS_LINE, Terms.SERVICE,
            Terms.POST, Terms.REGIME);

    private final State state;
    private final Instant moment;

    private Grading(State state, Instant moment) {
        this.state = state;
        this.moment = moment;
    }

    /** Returns the features by id, in the state's order. */
    static Map<String, Spot> of(State state, Instant moment) {
        Grading grading = new Grading(state, moment);
        Map<String, Spot> spots = new LinkedHashMap<>();
        Map<String, List<Spot>> witnesses = new HashMap<>();
        for (Entity entity : state.entities()) {
            Spot spot = grading.spot(entity);
            spots.put(entity.id(), spot);
            if (spot.is(Terms.DETECTOR) || spot.is(Terms.AIR_STATION)) {
                entity.links(spot.is(Terms.DETECTOR) ? Terms.OBSERVES : Terms.IN_DISTRICT)
                        .forEach(id -> witnesses
                                .computeIfAbsent(id, none -> new ArrayList<>())
                                .add(spot));
            }
        }
        witnesses.forEach((id, devices) -> spots.computeIfPresent(id, (same, spot) -> toldBy(spot, devices)));
        return spots;
    }

    /** Grades a road or district by the mean of its trusted devices, so that a suspect device has no effect. */
    private static Spot toldBy(Spot spot, List<Spot> devices) {
        List<Spot> trusted =
                devices.stream().filter(one -> one.trusted().isPresent()).toList();
        if (trusted.isEmpty()) {
            boolean doubted = devices.stream().anyMatch(one -> one.grade() == Grade.DOUBTED);
            return spot.graded(doubted ? Grade.DOUBTED : Grade.SILENT, Optional.empty());
        }
        double mean = trusted.stream()
                .collect(Collectors.averagingDouble(one -> one.trusted().orElseThrow()));
        Spot.Amount first = trusted.getFirst().amount().orElseThrow();
        return spot.graded(
                measured(first.attribute(), mean), Optional.of(new Spot.Amount(first.attribute(), mean, first.at())));
    }

    /** The air quality thresholds follow HJ 633. */
    private static Grade measured(String attribute, double value) {
        return switch (attribute) {
            case Terms.OCCUPANCY -> Grade.of(value, 10, 20, 35);
            case Terms.AQI -> Grade.of(value, 100, 150, 200);
            default -> Grade.of(value, 2, 10, 50);
        };
    }

    private Spot spot(Entity entity) {
        Map<String, Reading> reported = state.reported(entity.id());
        Optional<Reading> main = Optional.ofNullable(reported.get(STANDS_FOR.getOrDefault(entity.type(), "")));
        return new Spot(
                entity,
                whereabouts(reported).or(() -> place(entity)),
                district(entity),
                grade(entity, reported, main),
                main.map(reading -> new Spot.Amount(reading.attribute(), reading.value(), reading.at())));
    }

    private Grade grade(Entity entity, Map<String, Reading> reported, Optional<Reading> main) {
        if (!(entity.value(Terms.PERIOD).orElse("") instanceof Number period) || entity.isPersonal()) {
            return switch (entity.type()) {
                case Terms.PARCEL -> Grade.LOW;
                case Terms.COMPANY -> Grade.MIDDLE;
                case Terms.SCHOOL -> Grade.HIGH;
                case Terms.LICENCE -> Grade.HIGHEST;
                default -> Grade.PLAIN;
            };
        }
        Collection<Order> orders = state.desired(entity.id()).values();
        if (orders.stream().anyMatch(order -> isUnmet(order, reported))) {
            return Grade.HIGHEST;
        }
        double oldest = moment.toEpochMilli() - period.doubleValue() * SILENT_PERIODS * 1000;
        Collection<Reading> telling = main.isPresent() ? List.of(main.get()) : reported.values();
        if (telling.stream().noneMatch(reading -> reading.at().toEpochMilli() >= oldest)) {
            return Grade.SILENT;
        }
        if (reported.values().stream().anyMatch(reading -> reading.quality() != Quality.TRUSTED)) {
            return Grade.DOUBTED;
        }
        if (Layer.of(entity.type()) == Layer.FACILITIES) {
            return facility(reported, orders);
        }
        return main.filter(reading -> !entity.type().equals(Terms.BUS))
                .flatMap(reading -> reading.number().map(value -> measured(reading.attribute(), value)))
                .orElse(Grade.PLAIN);
    }

    private static boolean isUnmet(Order order, Map<String, Reading> reported) {
        Reading now = reported.get(order.attribute());
        return order.stage() == Order.Stage.NOT_APPLIED
                && (now == null || !order.value().equals(now.value()));
    }

    private static Grade facility(Map<String, Reading> reported, Collection<Order> orders) {
        boolean switchedOn = reported.containsKey(Terms.SWITCH)
                && reported.get(Terms.SWITCH).value().equals("on");
        if (switchedOn
                && number(reported, Terms.POWER)
                        .filter(power -> power < DARK_KW)
                        .isPresent()) {
            return Grade.HIGH;
        }
        boolean ordered = orders.stream()
                .anyMatch(order -> !order.stage().isLast()
                        || !UNORDERED.contains(order.value()) && order.stage() == Order.Stage.CONFIRMED);
        return ordered ? Grade.MIDDLE : Grade.LOW;
    }

    private static Optional<Geometry> whereabouts(Map<String, Reading> reported) {
        return number(reported, Terms.LONGITUDE)
                .flatMap(x -> number(reported, Terms.LATITUDE).map(y -> PLACES.createPoint(new Coordinate(x, y))));
    }

    private static Optional<Double> number(Map<String, Reading> reported, String attribute) {
        return Optional.ofNullable(reported.get(attribute)).flatMap(Reading::number);
    }

    private Optional<Geometry> place(Entity entity) {
        return entity.location()
                .or(() -> hosts(entity)
                        .flatMap(host -> host.location().stream())
                        .findFirst()
                        .map(Geometry::getCentroid))
                .filter(place -> !place.isEmpty());
    }

    private String district(Entity entity) {
        List<String> own =
                entity.type().equals(Terms.DISTRICT) ? List.of(entity.id()) : entity.links(Terms.IN_DISTRICT);
        return own.isEmpty()
                ? hosts(entity)
                        .flatMap(host -> host.links(Terms.IN_DISTRICT).stream())
                        .findFirst()
                        .orElse("")
                : own.getFirst();
    }

    /** Returns the containing entities, nearest first. The depth is limited because relationships may be cyclic. */
    private Stream<Entity> hosts(Entity entity) {
        return Stream.iterate(host(entity), Optional::isPresent, inner -> host(inner.orElseThrow()))
                .limit(HOUSED_BY.size())
                .map(Optional::orElseThrow);
    }

    private Optional<Entity> host(Entity entity) {
        return HOUSED_BY.stream()
                .flatMap(name -> entity.links(name).stream())
                .findFirst()
                .flatMap(state::entity);
    }
}
