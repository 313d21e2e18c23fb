package org.chancery.twin.state;

import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.LongFunction;
import org.chancery.twin.State;
import org.chancery.twin.history.History;
import org.chancery.twin.history.History.Chapter;
import org.chancery.twin.journal.Batch;

/**
 * Rebuilds past states from the preceding snapshot and the journal. Only one is built at a time, so that time sliders
 * cannot starve live processing. Thread-safe.
 */
final class Past {

    private static final int CACHED = 8;

    private final History history;
    private final Personal personal;

    /** An LRU cache, keyed by journal size. */
    private final SequencedMap<Long, City> recent = new LinkedHashMap<>(CACHED, 1, true);

    /** The entities of one snapshot, with its number. Entities rarely change and are the slowest part to load. */
    private Map.Entry<Long, City> described = Map.entry(-1L, new City());

    Past(History history, Personal personal) {
        this.history = history;
        this.personal = personal;
    }

    /** @param batches loads a batch by entry index */
    synchronized State at(Instant moment, LongFunction<Batch> batches) {
        long size = history.sizeAt(moment);
        City city = recent.get(size);
        if (city == null) {
            city = made(size, moment, batches);
            recent.put(size, city);
            if (recent.size() > CACHED) {
                recent.pollFirstEntry();
            }
        }
        return city;
    }

    private City made(long size, Instant moment, LongFunction<Batch> batches) {
        Optional<Chapter> chapter = history.chapter(size);
        long begin = chapter.map(Chapter::size).orElse(0L);
        Optional<Long> near = recent.keySet().stream()
                .filter(known -> known >= begin && known < size)
                .max(Comparator.naturalOrder());
        City city = near.map(known -> new City(recent.get(known)))
                .or(() -> chapter.map(this::restored))
                .orElseGet(City::new);
        Instant since = chapter.map(Chapter::known).orElse(Instant.MIN);
        for (long entry : history.entries(near.orElse(begin), size, since, moment)) {
            batches.apply(entry).events().forEach(event -> city.apply(personal.noted(event, entry)));
        }
        return city;
    }

    private City restored(Chapter chapter) {
        if (described.getKey() != chapter.described()) {
            City entities = new City();
            history.snapshot(chapter.described()).forEach(entities::apply);
            described = Map.entry(chapter.described(), entities);
        }
        City city = new City(described.getValue());
        history.snapshot(chapter.reported()).forEach(city::apply);
        return city;
    }
}
