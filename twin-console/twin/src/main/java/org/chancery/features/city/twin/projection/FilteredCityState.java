package org.chancery.features.city.twin.projection;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.chancery.features.city.twin.CityDomains;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityState;
import org.chancery.features.city.twin.DeviceCommand;
import org.chancery.features.city.twin.SensorReading;

/**
 * A state that hides the readings of some devices, and also their commands, since a confirmed command reveals a
 * reading.
 */
record FilteredCityState(
        Supplier<CityState> state,
        Predicate<String> withheld,
        HouseholdReadingCipher cipher,
        Supplier<CityDomains> declared)
        implements CityState {

    @Override
    public CityDomains domains() {
        return declared.get();
    }

    @Override
    public Optional<CityEntity> entity(String id) {
        return state.get().entity(id);
    }

    @Override
    public Collection<CityEntity> entities() {
        return state.get().entities();
    }

    @Override
    public Collection<CityEntity> ofType(String type) {
        return state.get().ofType(type);
    }

    @Override
    public Map<String, SensorReading> reported(String id) {
        return cipher.decrypt(filter(id, state.get().reported(id)));
    }

    @Override
    public Map<String, DeviceCommand> desired(String id) {
        return filter(id, state.get().desired(id));
    }

    /**
     * Checks the flag after the values were read, because a device is flagged before the accompanying events are
     * applied.
     */
    private <T> Map<String, T> filter(String id, Map<String, T> values) {
        return withheld.test(id) ? Map.of() : values;
    }
}
