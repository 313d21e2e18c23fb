package org.chancery.features.city.twin.ngsi;

import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.features.city.twin.CityDomain;
import org.chancery.features.city.twin.CityDomains;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.EntityAttribute;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.ledger.ReceiptReading;

/**
 * Makes readings from the properties of an entity whose type is declared with the source {@code ngsi-ld}, as FIWARE's
 * Smart Data Models are. Only the writer's account vouches for them.
 */
record ObservationMapper(CityDomains domains, Instant now) {

    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(5);

    /** The properties in which Smart Data Models give the time of all their values. */
    private static final List<String> TIMES = List.of("dateObservedTo", "dateObserved", "observationDateTime");

    /**
     * @param written the attributes of this request; the others are older observations
     * @throws NgsiException if a value, unit or time is impossible, so that the sender learns of it
     */
    List<SensorReading> toReadings(CityEntity entity, Collection<String> written) {
        if (!domains.isFrom(entity.type(), CityDomain.Source.NGSI_LD) || entity.isPersonal()) {
            return List.of();
        }
        List<SensorReading> readings = new ArrayList<>();
        domains.type(entity.type()).orElseThrow().attributes().forEach((name, reading) -> {
            String source = reading.from().isEmpty() ? name : reading.from();
            CityDomain.Attribute attribute = domains.attribute(name).orElseThrow();
            findProperty(entity, written, source).ifPresent(property -> {
                Object value = property.value() instanceof Number number
                        ? (Object) reading.convert(number.doubleValue())
                        : property.value();
                NgsiException.require(
                        attribute.isPossible(value), source + " has a value that its domain does not allow.");
                Object unit = property.more().getOrDefault("unitCode", attribute.unitCode());
                NgsiException.require(
                        !reading.curve().isEmpty()
                                || attribute.unitCode().isEmpty()
                                || unit.equals(attribute.unitCode()),
                        source + " must have the unitCode " + attribute.unitCode() + ". Convert the value.");
                readings.add(new SensorReading(
                        entity.id(),
                        name,
                        findTime(entity, written, property),
                        value,
                        ReceiptReading.UNSIGNED,
                        ReadingQuality.TRUSTED));
            });
        });
        return readings;
    }

    /** A client that names only the core context stores the city's terms, such as {@code pm25}, under another name. */
    private static Optional<EntityAttribute.Property> findProperty(
            CityEntity entity, Collection<String> written, String name) {
        return Stream.of(name, NgsiVocabulary.DEFAULT_NAMESPACE + name)
                .filter(written::contains)
                .map(entity.attributes()::get)
                .filter(EntityAttribute.Property.class::isInstance)
                .map(EntityAttribute.Property.class::cast)
                .findFirst();
    }

    private Instant findTime(CityEntity entity, Collection<String> written, EntityAttribute.Property property) {
        Instant time = Stream.concat(
                        Stream.ofNullable(property.more().get("observedAt")),
                        TIMES.stream()
                                .flatMap(name -> findProperty(entity, written, name).stream())
                                .map(EntityAttribute.Property::value))
                .findFirst()
                .map(ObservationMapper::parseTime)
                .orElse(now);
        NgsiException.require(
                time.isAfter(Instant.EPOCH) && time.isBefore(now.plus(MAX_CLOCK_SKEW)),
                "The time of an observation must be after 1970, and not in the future.");
        return time.truncatedTo(ChronoUnit.MILLIS);
    }

    /** Accepts a typed value, and an interval, whose end counts. A time without an offset is in UTC. */
    private static Instant parseTime(Object value) {
        String text = String.valueOf(value instanceof Map<?, ?> typed ? typed.get("@value") : value);
        String end = text.substring(text.lastIndexOf('/') + 1);
        try {
            return Instant.parse(end.matches(".*T[\\d:.]+") ? end + "Z" : end);
        } catch (DateTimeParseException invalid) {
            throw NgsiException.Kind.BAD_DATA.exception("Write the time of an observation as 2027-01-31T08:00:00Z.");
        }
    }
}
