package org.chancery.features.city.console.dashboard;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.features.city.twin.CityVocabulary;

/** A layer of the city map. */
enum MapLayer {
    TRAFFIC,
    AIR,
    ENERGY,
    FACILITIES,
    /** Parcels, with their schools, companies and licences. */
    PARCELS,
    /** Only alerts and open cases, which appear on all layers. */
    CASES,
    /** The base map beneath all other layers. */
    BASE;

    private static final Set<String> BASE_TYPES = Set.of(
            CityVocabulary.DISTRICT,
            CityVocabulary.CORRIDOR,
            CityVocabulary.ROAD,
            CityVocabulary.PARCEL,
            CityVocabulary.BUILDING,
            CityVocabulary.WATER,
            CityVocabulary.PARK,
            CityVocabulary.RAILWAY);

    /** Returns the name used in URLs and message keys. */
    String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    static Optional<MapLayer> fromKey(String key) {
        return Stream.of(values()).filter(layer -> layer.key().equals(key)).findFirst();
    }

    /** Returns the layer that grades this entity type. Custom types count as facilities. */
    static MapLayer forType(String type) {
        return switch (type) {
            case CityVocabulary.ROAD, CityVocabulary.DETECTOR, CityVocabulary.BUS -> TRAFFIC;
            case CityVocabulary.DISTRICT, CityVocabulary.AIR_STATION -> AIR;
            case CityVocabulary.METER -> ENERGY;
            case CityVocabulary.PARCEL, CityVocabulary.SCHOOL, CityVocabulary.COMPANY, CityVocabulary.LICENCE ->
                PARCELS;
            case CityVocabulary.CORRIDOR,
                    CityVocabulary.BUILDING,
                    CityVocabulary.WATER,
                    CityVocabulary.PARK,
                    CityVocabulary.RAILWAY -> BASE;
            default -> FACILITIES;
        };
    }

    boolean includes(String type) {
        return this == BASE ? BASE_TYPES.contains(type) : forType(type) == this;
    }
}
