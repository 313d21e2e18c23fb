package org.chancery.features.city.twin.projection;

import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.LongFunction;
import org.chancery.features.city.twin.CityState;
import org.chancery.features.city.twin.history.TwinHistoryStore;
import org.chancery.features.city.twin.history.TwinHistoryStore.Segment;
import org.chancery.features.city.twin.journal.EventBatch;

/**
 * Rebuilds past states from the preceding snapshot and the journal. Only one is built at a time, so that time sliders
 * cannot starve live processing. Thread-safe.
 */
final class PastStateLoader {

    private static final int CACHE_SIZE = 8;

    private final TwinHistoryStore history;
    private final PersonalDeviceIndex personal;

    /** An LRU cache, keyed by journal size. */
    private final SequencedMap<Long, InMemoryCityState> cache = new LinkedHashMap<>(CACHE_SIZE, 1, true);

    /** The entities of one snapshot, with its number. Entities rarely change and are the slowest part to load. */
    private Map.Entry<Long, InMemoryCityState> cachedEntities = Map.entry(-1L, new InMemoryCityState());

    PastStateLoader(TwinHistoryStore history, PersonalDeviceIndex personal) {
        this.history = history;
        this.personal = personal;
    }

    /** @param batches loads a batch by entry index */
    synchronized CityState at(Instant moment, LongFunction<EventBatch> batches) {
        long size = history.sizeAt(moment);
        InMemoryCityState city = cache.get(size);
        if (city == null) {
            city = build(size, moment, batches);
            cache.put(size, city);
            if (cache.size() > CACHE_SIZE) {
                cache.pollFirstEntry();
            }
        }
        return city;
    }

    private InMemoryCityState build(long size, Instant moment, LongFunction<EventBatch> batches) {
        Optional<Segment> segment = history.findSegment(size);
        long start = segment.map(Segment::size).orElse(0L);
        Optional<Long> nearestCached = cache.keySet().stream()
                .filter(cachedSize -> cachedSize >= start && cachedSize < size)
                .max(Comparator.naturalOrder());
        InMemoryCityState city = nearestCached
                .map(cachedSize -> new InMemoryCityState(cache.get(cachedSize)))
                .or(() -> segment.map(this::restore))
                .orElseGet(InMemoryCityState::new);
        Instant since = segment.map(Segment::recordedAt).orElse(Instant.MIN);
        for (long entry : history.entries(nearestCached.orElse(start), size, since, moment)) {
            batches.apply(entry).events().forEach(event -> city.apply(personal.enforceFlag(event, entry)));
        }
        return city;
    }

    private InMemoryCityState restore(Segment segment) {
        if (cachedEntities.getKey() != segment.entitySnapshot()) {
            InMemoryCityState entities = new InMemoryCityState();
            history.loadSnapshot(segment.entitySnapshot()).forEach(entities::apply);
            cachedEntities = Map.entry(segment.entitySnapshot(), entities);
        }
        InMemoryCityState city = new InMemoryCityState(cachedEntities.getValue());
        history.loadSnapshot(segment.valueSnapshot()).forEach(city::apply);
        return city;
    }
}
