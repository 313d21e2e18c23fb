package org.chancery.features.city.console.dashboard;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.features.city.twin.CityDomains;
import org.chancery.features.city.twin.CityVocabulary;

/** Assigns entity types to the layers of the map. A layer's key is its name in a domain, and in URLs. */
final class MapLayer {

    /** The layer that is shown first. */
    static final String TRAFFIC = "traffic";

    /** Also has the entities of undeclared types. */
    static final String FACILITIES = "facilities";

    /** Only alerts and open cases, which appear on all layers. */
    static final String CASES = "cases";

    /** The base map beneath all other layers. */
    static final String BASE = "base";

    /** The most layers that are shown together. */
    static final int MAX_SHOWN = 4;

    /** The base map also draws these, although a layer grades them. */
    private static final Set<String> ALSO_IN_BASE =
            Set.of(CityVocabulary.DISTRICT, CityVocabulary.ROAD, CityVocabulary.PARCEL);

    private MapLayer() {}

    /** Returns the layer that grades this entity type. */
    static String forType(CityDomains domains, String type) {
        return domains.type(type)
                .map(declared -> declared.layer().isEmpty() ? BASE : declared.layer())
                .orElse(FACILITIES);
    }

    static boolean includes(CityDomains domains, String layer, String type) {
        return forType(domains, type).equals(layer) || layer.equals(BASE) && ALSO_IN_BASE.contains(type);
    }

    /** Returns the declared layers among comma-separated keys, at most {@link #MAX_SHOWN}. */
    static List<String> parse(CityDomains domains, String keys) {
        return Stream.of(keys.split(","))
                .filter(key -> domains.layer(key).isPresent())
                .distinct()
                .limit(MAX_SHOWN)
                .toList();
    }
}
