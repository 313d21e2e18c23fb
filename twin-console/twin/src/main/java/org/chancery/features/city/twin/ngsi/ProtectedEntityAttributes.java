package org.chancery.features.city.twin.ngsi;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.chancery.features.city.twin.CityDomain;
import org.chancery.features.city.twin.CityDomains;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;

/**
 * The entity data that determines which readings are trusted, what is monitored, where commands go and which licences
 * exist. Like device enrolment, it is restricted to administrators; otherwise an operator could act on the city without
 * a case.
 */
final class ProtectedEntityAttributes {

    /** All other declared types are part of the topology, unless their readings are written through NGSI-LD. */
    private static final Set<String> EXEMPT_TYPES = Set.of(
            CityVocabulary.PARCEL,
            CityVocabulary.BUILDING,
            CityVocabulary.SCHOOL,
            CityVocabulary.COMPANY,
            CityVocabulary.WATER,
            CityVocabulary.PARK,
            CityVocabulary.RAILWAY,
            CityVocabulary.WALKWAY);

    /** An entity of any type is part of the topology if it has one of these. */
    private static final List<String> MARKER_ATTRIBUTES =
            List.of(CityVocabulary.ON_CORRIDOR, CityVocabulary.PERIOD, CityVocabulary.PERSONAL);

    private ProtectedEntityAttributes() {}

    /** Returns whether a change affects the topology. An empty argument means that the entity does not exist. */
    static boolean differs(Optional<CityEntity> before, Optional<CityEntity> after, CityDomains domains) {
        return !before.flatMap(entity -> of(entity, domains)).equals(after.flatMap(entity -> of(entity, domains)));
    }

    private static Optional<List<?>> of(CityEntity entity, CityDomains domains) {
        boolean topological = domains.type(entity.type()).isPresent()
                && !domains.isFrom(entity.type(), CityDomain.Source.NGSI_LD)
                && !EXEMPT_TYPES.contains(entity.type());
        return topological || MARKER_ATTRIBUTES.stream().anyMatch(entity.attributes()::containsKey)
                ? Optional.of(NgsiVocabulary.TOPOLOGY_ATTRIBUTES.stream()
                        .map(entity.attributes()::get)
                        .toList())
                : Optional.empty();
    }
}
