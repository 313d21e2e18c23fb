package org.chancery.features.city.twin;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/** The state of the city at one point in time. The current state is a live view. Thread-safe. */
public interface CityState {

    Optional<CityEntity> entity(String id);

    /** Returns all entities, sorted by id. */
    Collection<CityEntity> entities();

    /** Returns the entities of this type, sorted by id. */
    Collection<CityEntity> ofType(String type);

    /** Returns the newest non-rejected reading of each attribute. */
    Map<String, SensorReading> reported(String id);

    /** Returns the newest command for each attribute, in its latest stage. */
    Map<String, DeviceCommand> desired(String id);

    /** Returns today's declarations, even for a past state. */
    default CityDomains domains() {
        return CityDomains.BUILT_IN;
    }
}
