package org.chancery.features.city.twin.register;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityState;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.TwinEvent;
import org.chancery.features.registers.RegisterService.Entry;

/**
 * Shows each entry of the register {@code land-parcels} as a parcel. The register has no boundaries: they are imported
 * from a file, with the unit number as their id. A parcel without one is shown at the building that has its address.
 */
record ParcelImporter(CityState city, AddressResolver resolver) {

    static final String REGISTER = "land-parcels";

    /** The twin is held in memory, so no parcel is added once it has this many. */
    private static final int MAX_PARCELS = 50_000;

    private static final Map<String, String> USES = Map.of(
            "residential", "dwelling", "commercial", "commerce", "industrial", "industry", "agricultural", "farmland");

    List<TwinEvent> toEvents(List<Entry> entries) {
        List<TwinEvent> events = new ArrayList<>();
        int count = city.ofType(CityVocabulary.PARCEL).size();
        for (Entry entry : entries) {
            String id = CityVocabulary.idFromKey(CityVocabulary.PARCEL, entry.key());
            Optional<CityEntity> known = city.entity(id);
            if (entry.closed()) {
                known.ifPresent(parcel -> events.add(new TwinEvent.EntityRemoved(id)));
            } else if (known.isPresent() || count++ < MAX_PARCELS) {
                events.add(new TwinEvent.EntityUpserted(
                        update(known.orElse(new CityEntity(id, CityVocabulary.PARCEL, Map.of())), entry)));
            }
        }
        return events;
    }

    private CityEntity update(CityEntity known, Entry entry) {
        String use = CompanyImporter.text(entry, "landUse").orElse("");
        CityEntity parcel = known.without(CityVocabulary.IN_BUILDING)
                .without(CityVocabulary.ON_PARCEL)
                .withProperty(CityVocabulary.REGISTER, REGISTER)
                .withProperty(
                        CityVocabulary.STREET_ADDRESS,
                        CompanyImporter.text(entry, "location").orElse(""))
                .withProperty(CityVocabulary.USE, USES.getOrDefault(use, use));
        if (entry.values().get("area") instanceof Number area) {
            parcel = parcel.withProperty(CityVocabulary.AREA, area.doubleValue());
        }
        return lacksBoundary(parcel) ? resolver.locate(parcel).orElse(parcel) : parcel;
    }

    /** Returns whether this is a registered parcel that has no place of its own, and so cannot locate others. */
    static boolean lacksBoundary(CityEntity entity) {
        return entity.location().isEmpty()
                && entity.value(CityVocabulary.REGISTER).equals(Optional.of(REGISTER));
    }
}
