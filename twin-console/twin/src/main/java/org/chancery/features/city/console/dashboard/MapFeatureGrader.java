package org.chancery.features.city.console.dashboard;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.features.city.twin.CityDomain;
import org.chancery.features.city.twin.CityDomains;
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
    private static final int DEFAULT_STALE_MINUTES = 180;

    private final CityDomains domains;
    private final CityState state;
    private final Instant time;

    private MapFeatureGrader(CityState state, Instant time) {
        this.domains = state.domains();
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
            if (feature.grade() == ConditionGrade.SILENT
                    && grader.domains.isFrom(entity.type(), CityDomain.Source.REPORTS)) {
                continue; // nobody has reported anything lately
            }
            features.put(entity.id(), feature);
            grader.gradedPlaces(entity)
                    .forEach(id -> observers
                            .computeIfAbsent(id, none -> new ArrayList<>())
                            .add(feature));
        }
        observers.forEach((id, devices) ->
                features.computeIfPresent(id, (same, feature) -> grader.gradeFromDevices(feature, devices)));
        return features;
    }

    /** Returns the places of its own layer that a sensor observes, or lies in. */
    private Stream<String> gradedPlaces(CityEntity sensor) {
        if (measuringLayer(sensor.type()).isEmpty()) {
            return Stream.empty();
        }
        String layer = MapLayer.forType(domains, sensor.type());
        return Stream.of(CityVocabulary.OBSERVES, CityVocabulary.IN_DISTRICT)
                .flatMap(link -> sensor.links(link).stream())
                .filter(id -> state.entity(id)
                        .flatMap(place -> domains.type(place.type()))
                        .filter(type -> type.source().isEmpty() && type.layer().equals(layer))
                        .isPresent());
    }

    /** Returns a type's layer, if the type shows the attribute by which that layer grades. */
    private Optional<CityDomain.Layer> measuringLayer(String type) {
        return domains.type(type)
                .filter(declared -> !declared.shown().isEmpty())
                .flatMap(declared -> domains.layer(declared.layer())
                        .filter(layer -> layer.attribute().equals(declared.shown())));
    }

    /** Grades a place by its trusted devices, so that a suspect device has no effect. */
    private MapFeature gradeFromDevices(MapFeature feature, List<MapFeature> devices) {
        List<MapFeature> trusted =
                devices.stream().filter(one -> one.trustedValue().isPresent()).toList();
        if (trusted.isEmpty()) {
            boolean suspect = devices.stream().anyMatch(one -> one.grade() == ConditionGrade.DOUBTED);
            return feature.withGrade(suspect ? ConditionGrade.DOUBTED : ConditionGrade.SILENT, Optional.empty());
        }
        CityDomain.Layer layer = measuringLayer(trusted.getFirst().type()).orElseThrow();
        double value = layer.combine(
                trusted.stream().map(one -> one.trustedValue().orElseThrow()).toList());
        Instant at = trusted.getFirst().amount().orElseThrow().at();
        return feature.withGrade(
                ConditionGrade.of(value, layer), Optional.of(new MapFeature.Metric(layer.attribute(), value, at)));
    }

    /** Returns how long a reading counts as recent; empty for an entity that is not expected to report. */
    private Optional<Duration> freshness(CityEntity entity) {
        if (entity.value(CityVocabulary.PERIOD).orElse("") instanceof Number period) {
            return Optional.of(Duration.ofMillis((long) (period.doubleValue() * SILENT_PERIODS * 1000)));
        }
        return domains.type(entity.type())
                .filter(type -> type.source().isPresent() && !type.isFrom(CityDomain.Source.DEVICE))
                .map(type -> Duration.ofMinutes(type.staleAfterMinutes().orElse(DEFAULT_STALE_MINUTES)));
    }

    private MapFeature toFeature(CityEntity entity) {
        Map<String, SensorReading> reported = state.reported(entity.id());
        Optional<SensorReading> main = domains.type(entity.type()).map(type -> reported.get(type.shown()));
        return new MapFeature(
                entity,
                reportedPosition(reported).or(() -> location(entity)),
                district(entity),
                grade(entity, reported, main),
                main.map(reading -> new MapFeature.Metric(reading.attribute(), reading.value(), reading.at())));
    }

    private ConditionGrade grade(CityEntity entity, Map<String, SensorReading> reported, Optional<SensorReading> main) {
        Optional<Duration> freshness = freshness(entity);
        Optional<CityDomain.Type> type = domains.type(entity.type());
        if (freshness.isEmpty() || entity.isPersonal()) {
            return type.flatMap(CityDomain.Type::grade)
                    .map(grade -> ConditionGrade.values()[grade - 1])
                    .orElse(ConditionGrade.PLAIN);
        }
        Collection<DeviceCommand> commands = state.desired(entity.id()).values();
        if (commands.stream().anyMatch(command -> isUnmet(command, reported))) {
            return ConditionGrade.HIGHEST;
        }
        Instant oldest = time.minus(freshness.get());
        Collection<SensorReading> relevant = main.isPresent() ? List.of(main.get()) : reported.values();
        if (relevant.stream().allMatch(reading -> reading.at().isBefore(oldest))) {
            return ConditionGrade.SILENT;
        }
        if (reported.values().stream().anyMatch(reading -> reading.quality() != ReadingQuality.TRUSTED)) {
            return ConditionGrade.DOUBTED;
        }
        if (domains.layer(MapLayer.forType(domains, entity.type()))
                .filter(layer -> layer.attribute().isEmpty())
                .isPresent()) {
            return gradeFacility(reported, commands);
        }
        return measuringLayer(entity.type())
                .flatMap(layer -> main.flatMap(SensorReading::number).map(value -> ConditionGrade.of(value, layer)))
                .orElse(ConditionGrade.PLAIN);
    }

    private static boolean isUnmet(DeviceCommand command, Map<String, SensorReading> reported) {
        SensorReading now = reported.get(command.attribute());
        return command.stage() == DeviceCommand.Stage.NOT_APPLIED
                && (now == null || !command.value().equals(now.value()));
    }

    private ConditionGrade gradeFacility(Map<String, SensorReading> reported, Collection<DeviceCommand> commands) {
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
                        || domains.attribute(command.attribute())
                                        .filter(attribute -> attribute.usual().equals(command.value()))
                                        .isEmpty()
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
