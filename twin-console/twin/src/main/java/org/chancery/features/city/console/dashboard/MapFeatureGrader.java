package org.chancery.features.city.console.dashboard;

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
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityState;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.DeviceCommand;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.features.city.twin.SensorReading;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.GeometryFactory;

/** Assigns a location and a {@link ConditionGrade} to each entity of a twin state. */
final class MapFeatureGrader {

    private static final int SILENT_PERIODS = 3;
    private static final double DARK_KW = 0.005;
    private static final GeometryFactory GEOMETRY_FACTORY = new GeometryFactory();
    private static final List<String> PARENT_RELATIONS = List.of(
            CityVocabulary.HOLDER, CityVocabulary.IN_BUILDING, CityVocabulary.ON_PARCEL, CityVocabulary.OBSERVES);
    private static final Set<Object> DEFAULT_SETTINGS = Set.of("normal", "blank", "auto");
    private static final Map<String, String> PRIMARY_ATTRIBUTES = Map.of(
            CityVocabulary.DETECTOR, CityVocabulary.OCCUPANCY,
            CityVocabulary.BUS, CityVocabulary.SPEED,
            CityVocabulary.AIR_STATION, CityVocabulary.AQI,
            CityVocabulary.METER, CityVocabulary.POWER,
            CityVocabulary.LAMP, CityVocabulary.POWER,
            CityVocabulary.SIGNAL, CityVocabulary.PROGRAMME,
            CityVocabulary.SIGN, CityVocabulary.MESSAGE,
            CityVocabulary.BUS_LINE, CityVocabulary.SERVICE,
            CityVocabulary.POST, CityVocabulary.REGIME);

    private final CityState state;
    private final Instant time;

    private MapFeatureGrader(CityState state, Instant time) {
        this.state = state;
        this.time = time;
    }

    /** Returns the features by id, in the state's order. */
    static Map<String, MapFeature> gradeAll(CityState state, Instant time) {
        MapFeatureGrader grader = new MapFeatureGrader(state, time);
        Map<String, MapFeature> features = new LinkedHashMap<>();
        Map<String, List<MapFeature>> observers = new HashMap<>();
        for (CityEntity entity : state.entities()) {
            MapFeature feature = grader.toFeature(entity);
            features.put(entity.id(), feature);
            if (feature.hasType(CityVocabulary.DETECTOR) || feature.hasType(CityVocabulary.AIR_STATION)) {
                entity.links(
                                feature.hasType(CityVocabulary.DETECTOR)
                                        ? CityVocabulary.OBSERVES
                                        : CityVocabulary.IN_DISTRICT)
                        .forEach(id -> observers
                                .computeIfAbsent(id, none -> new ArrayList<>())
                                .add(feature));
            }
        }
        observers.forEach(
                (id, devices) -> features.computeIfPresent(id, (same, feature) -> gradeFromDevices(feature, devices)));
        return features;
    }

    /** Grades a road or district by the mean of its trusted devices, so that a suspect device has no effect. */
    private static MapFeature gradeFromDevices(MapFeature feature, List<MapFeature> devices) {
        List<MapFeature> trusted =
                devices.stream().filter(one -> one.trustedValue().isPresent()).toList();
        if (trusted.isEmpty()) {
            boolean suspect = devices.stream().anyMatch(one -> one.grade() == ConditionGrade.DOUBTED);
            return feature.withGrade(suspect ? ConditionGrade.DOUBTED : ConditionGrade.SILENT, Optional.empty());
        }
        double mean = trusted.stream()
                .collect(Collectors.averagingDouble(one -> one.trustedValue().orElseThrow()));
        MapFeature.Metric first = trusted.getFirst().amount().orElseThrow();
        return feature.withGrade(
                gradeValue(first.attribute(), mean),
                Optional.of(new MapFeature.Metric(first.attribute(), mean, first.at())));
    }

    /** The air quality thresholds follow HJ 633. */
    private static ConditionGrade gradeValue(String attribute, double value) {
        return switch (attribute) {
            case CityVocabulary.OCCUPANCY -> ConditionGrade.of(value, 10, 20, 35);
            case CityVocabulary.AQI -> ConditionGrade.of(value, 100, 150, 200);
            default -> ConditionGrade.of(value, 2, 10, 50);
        };
    }

    private MapFeature toFeature(CityEntity entity) {
        Map<String, SensorReading> reported = state.reported(entity.id());
        Optional<SensorReading> main =
                Optional.ofNullable(reported.get(PRIMARY_ATTRIBUTES.getOrDefault(entity.type(), "")));
        return new MapFeature(
                entity,
                reportedPosition(reported).or(() -> location(entity)),
                district(entity),
                grade(entity, reported, main),
                main.map(reading -> new MapFeature.Metric(reading.attribute(), reading.value(), reading.at())));
    }

    private ConditionGrade grade(CityEntity entity, Map<String, SensorReading> reported, Optional<SensorReading> main) {
        if (!(entity.value(CityVocabulary.PERIOD).orElse("") instanceof Number period) || entity.isPersonal()) {
            return switch (entity.type()) {
                case CityVocabulary.PARCEL -> ConditionGrade.LOW;
                case CityVocabulary.COMPANY -> ConditionGrade.MIDDLE;
                case CityVocabulary.SCHOOL -> ConditionGrade.HIGH;
                case CityVocabulary.LICENCE -> ConditionGrade.HIGHEST;
                default -> ConditionGrade.PLAIN;
            };
        }
        Collection<DeviceCommand> commands = state.desired(entity.id()).values();
        if (commands.stream().anyMatch(command -> isUnmet(command, reported))) {
            return ConditionGrade.HIGHEST;
        }
        double oldest = time.toEpochMilli() - period.doubleValue() * SILENT_PERIODS * 1000;
        Collection<SensorReading> relevant = main.isPresent() ? List.of(main.get()) : reported.values();
        if (relevant.stream().noneMatch(reading -> reading.at().toEpochMilli() >= oldest)) {
            return ConditionGrade.SILENT;
        }
        if (reported.values().stream().anyMatch(reading -> reading.quality() != ReadingQuality.TRUSTED)) {
            return ConditionGrade.DOUBTED;
        }
        if (MapLayer.forType(entity.type()) == MapLayer.FACILITIES) {
            return gradeFacility(reported, commands);
        }
        return main.filter(reading -> !entity.type().equals(CityVocabulary.BUS))
                .flatMap(reading -> reading.number().map(value -> gradeValue(reading.attribute(), value)))
                .orElse(ConditionGrade.PLAIN);
    }

    private static boolean isUnmet(DeviceCommand command, Map<String, SensorReading> reported) {
        SensorReading now = reported.get(command.attribute());
        return command.stage() == DeviceCommand.Stage.NOT_APPLIED
                && (now == null || !command.value().equals(now.value()));
    }

    private static ConditionGrade gradeFacility(
            Map<String, SensorReading> reported, Collection<DeviceCommand> commands) {
        boolean switchedOn = reported.containsKey(CityVocabulary.SWITCH)
                && reported.get(CityVocabulary.SWITCH).value().equals("on");
        if (switchedOn
                && number(reported, CityVocabulary.POWER)
                        .filter(power -> power < DARK_KW)
                        .isPresent()) {
            return ConditionGrade.HIGH;
        }
        boolean overridden = commands.stream()
                .anyMatch(command -> !command.stage().isFinal()
                        || !DEFAULT_SETTINGS.contains(command.value())
                                && command.stage() == DeviceCommand.Stage.CONFIRMED);
        return overridden ? ConditionGrade.MIDDLE : ConditionGrade.LOW;
    }

    private static Optional<Geometry> reportedPosition(Map<String, SensorReading> reported) {
        return number(reported, CityVocabulary.LONGITUDE)
                .flatMap(x -> number(reported, CityVocabulary.LATITUDE)
                        .map(y -> GEOMETRY_FACTORY.createPoint(new Coordinate(x, y))));
    }

    private static Optional<Double> number(Map<String, SensorReading> reported, String attribute) {
        return Optional.ofNullable(reported.get(attribute)).flatMap(SensorReading::number);
    }

    private Optional<Geometry> location(CityEntity entity) {
        return entity.location()
                .or(() -> ancestors(entity)
                        .flatMap(parent -> parent.location().stream())
                        .findFirst()
                        .map(Geometry::getCentroid))
                .filter(place -> !place.isEmpty());
    }

    private String district(CityEntity entity) {
        List<String> own = entity.type().equals(CityVocabulary.DISTRICT)
                ? List.of(entity.id())
                : entity.links(CityVocabulary.IN_DISTRICT);
        return own.isEmpty()
                ? ancestors(entity)
                        .flatMap(parent -> parent.links(CityVocabulary.IN_DISTRICT).stream())
                        .findFirst()
                        .orElse("")
                : own.getFirst();
    }

    /** Returns the containing entities, nearest first. The depth is limited because relationships may be cyclic. */
    private Stream<CityEntity> ancestors(CityEntity entity) {
        return Stream.iterate(parent(entity), Optional::isPresent, inner -> parent(inner.orElseThrow()))
                .limit(PARENT_RELATIONS.size())
                .map(Optional::orElseThrow);
    }

    private Optional<CityEntity> parent(CityEntity entity) {
        for (String relation : PARENT_RELATIONS) {
            List<String> ids = entity.links(relation);
            if (!ids.isEmpty()) {
                return state.entity(ids.getFirst());
            }
        }
        return Optional.empty();
    }
}
