package org.chancery.demo.town;

import java.util.List;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;

/** A fictional city near 113° E 28° N with five districts, 25 signals and one corridor. Does not need SUMO. */
public final class SyntheticCity {

    /** The id of the corridor, which runs from west to east. */
    public static final String CORRIDOR = StreetGenerator.CORRIDOR;

    private SyntheticCity() {}

    /**
     * Generates all entities deterministically. Devices are the entities with a {@link CityVocabulary#PERIOD}.
     *
     * @param seed determines parcels, buildings and companies; districts, streets and their devices do not depend on it
     * @param sensors the number of devices, reached by adding lamps and meters; there are always at least 237
     */
    public static List<CityEntity> entities(long seed, int sensors) {
        return CityGenerator.generate(seed, sensors);
    }
}
