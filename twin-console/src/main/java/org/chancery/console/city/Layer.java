package org.chancery.console.city;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.twin.Terms;

/** A layer of the city map. */
enum Layer {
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

    private static final Set<String> GROUND =
            Set.of(Terms.DISTRICT, Terms.CORRIDOR, Terms.ROAD, Terms.PARCEL, Terms.BUILDING);

    /** Returns the name used in URLs and message keys. */
    String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    static Optional<Layer> named(String key) {
        return Stream.of(values()).filter(layer -> layer.key().equals(key)).findFirst();
    }

    /** Returns the layer that grades this entity type. Custom types count as facilities. */
    static Layer of(String type) {
        return switch (type) {
            case Terms.ROAD, Terms.DETECTOR, Terms.BUS -> TRAFFIC;
            case Terms.DISTRICT, Terms.AIR_STATION -> AIR;
            case Terms.METER -> ENERGY;
            case Terms.PARCEL, Terms.SCHOOL, Terms.COMPANY, Terms.LICENCE -> PARCELS;
            case Terms.CORRIDOR, Terms.BUILDING -> BASE;
            default -> FACILITIES;
        };
    }

    boolean shows(String type) {
        return this == BASE ? GROUND.contains(type) : of(type) == this;
    }
}
