package org.chancery.features.city.twin.ngsi;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.chancery.features.city.twin.CityDomain;
import org.chancery.features.city.twin.CityDomains;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityState;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.DeviceCommand;
import org.chancery.features.city.twin.EntityAttribute;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.features.city.twin.TwinEvent;

/**
 * Builds the NGSI-LD view of an entity, with static, reported and desired values as attributes. Queries, counts and
 * notifications use only this view, so they cannot leak what it omits.
 */
final class NgsiEntityView {

    private NgsiEntityView() {}

    static CityEntity of(CityEntity entity, CityState state) {
        return of(entity, state, List.of());
    }

    /** @param overrides readings and commands that override the state, which may already be newer */
    static CityEntity of(CityEntity entity, CityState state, List<TwinEvent> overrides) {
        if (state.domains().isFrom(entity.type(), CityDomain.Source.NGSI_LD)) {
            return entity; // its readings are made from its properties, which its writer expects back unchanged
        }
        if (entity.isPersonal()) {
            return entity; // a confirmed command would also reveal a reading
        }
        Map<String, SensorReading> reported = new LinkedHashMap<>(state.reported(entity.id()));
        Map<String, DeviceCommand> desired = new LinkedHashMap<>(state.desired(entity.id()));
        for (TwinEvent event : overrides) {
            if (event instanceof SensorReading reading) {
                reported.put(reading.attribute(), reading);
            } else if (event instanceof DeviceCommand command) {
                desired.put(command.attribute(), command);
            }
        }
        Map<String, EntityAttribute> all = new LinkedHashMap<>(entity.attributes());
        reported.forEach((name, reading) -> all.put(name, toAttribute(reading, state.domains())));
        desired.forEach((name, command) -> all.put(NgsiVocabulary.desiredName(name), toAttribute(command)));
        if (isMobile(reported)) {
            toLocation(reported.get(CityVocabulary.LONGITUDE), reported.get(CityVocabulary.LATITUDE))
                    .ifPresent(location -> all.put(CityVocabulary.LOCATION, location));
        }
        return new CityEntity(entity.id(), entity.type(), all);
    }

    /** Returns whether a device reports its own position. */
    static boolean isMobile(Map<String, SensorReading> reported) {
        return reported.containsKey(CityVocabulary.LONGITUDE) && reported.containsKey(CityVocabulary.LATITUDE);
    }

    static Optional<EntityAttribute> toLocation(SensorReading longitude, SensorReading latitude) {
        return longitude.value() instanceof Double x && latitude.value() instanceof Double y
                ? Optional.of(new EntityAttribute.GeoProperty(
                        GeoJsonCodec.point(x, y),
                        Map.of("observedAt", longitude.at().toString())))
                : Optional.empty();
    }

    static boolean isVisible(SensorReading reading) {
        return reading.quality().verdict() != ReadingQuality.Verdict.REJECT;
    }

    static EntityAttribute toAttribute(SensorReading reading, CityDomains domains) {
        Map<String, Object> metadata = NgsiJson.of("observedAt", reading.at().toString());
        domains.attribute(reading.attribute())
                .map(CityDomain.Attribute::unitCode)
                .filter(code -> !code.isEmpty())
                .ifPresent(code -> metadata.put("unitCode", code));
        boolean trusted = reading.quality().verdict() == ReadingQuality.Verdict.TRUST;
        metadata.put(NgsiVocabulary.QUALITY, property(trusted ? "trusted" : "suspect"));
        if (reading.isVouchedByGateway()) {
            metadata.put(NgsiVocabulary.VOUCHED_BY, property("gateway"));
        }
        if (!trusted) {
            metadata.put(NgsiVocabulary.DOUBT, property(toKebabCase(reading.quality())));
        }
        return new EntityAttribute.Property(reading.value(), metadata);
    }

    private static EntityAttribute toAttribute(DeviceCommand command) {
        Map<String, Object> metadata = NgsiJson.of("observedAt", command.at().toString());
        metadata.put(NgsiVocabulary.STAGE, property(toKebabCase(command.stage())));
        metadata.put(NgsiVocabulary.CASE, property(command.caseNumber()));
        if (!command.reason().isEmpty()) {
            metadata.put("reason", property(command.reason()));
        }
        return new EntityAttribute.Property(command.value(), metadata);
    }

    private static Map<String, Object> property(String value) {
        return NgsiJson.of("type", "Property", "value", value);
    }

    private static String toKebabCase(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
