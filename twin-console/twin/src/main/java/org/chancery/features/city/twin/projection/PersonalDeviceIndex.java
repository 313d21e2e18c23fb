package org.chancery.features.city.twin.projection;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.TwinEvent;

/** The devices that were ever marked personal. The mark is permanent. Thread-safe. */
final class PersonalDeviceIndex {

    /** The first entry that marked each device. */
    private final Map<String, Long> firstMarkedAt = new ConcurrentHashMap<>();

    void addAll(List<Map.Entry<String, Long>> known) {
        known.forEach(one -> firstMarkedAt.put(one.getKey(), one.getValue()));
    }

    boolean contains(String id) {
        return firstMarkedAt.containsKey(id);
    }

    /** Records a personal flag, or restores it in a later update that omits it. */
    TwinEvent enforceFlag(TwinEvent event, long entry) {
        if (event instanceof TwinEvent.EntityUpserted it) {
            if (it.entity().isPersonal()) {
                firstMarkedAt.putIfAbsent(it.entity().id(), entry);
            } else if (firstMarkedAt.getOrDefault(it.entity().id(), Long.MAX_VALUE) <= entry) {
                return new TwinEvent.EntityUpserted(it.entity().withProperty(CityVocabulary.PERSONAL, true));
            }
        }
        return event;
    }
}
