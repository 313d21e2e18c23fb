package org.chancery.features.city.console.dashboard;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.features.city.twin.DigitalTwin;
import org.chancery.features.city.twin.TwinReadModel;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Service;

/**
 * Caches recent snapshots, so that a hundred viewers cost no more than one. All viewers see the same city; the twin
 * checks their permission on every call. Thread-safe.
 */
@Service
class CityMapSnapshotCache {

    /** Minimum interval between live snapshots. */
    private static final Duration MAX_AGE = Duration.ofMillis(1500);

    private static final int MAX_PAST_SNAPSHOTS = 4;
    private static final int MAX_SERVED_LAYERS = 128;

    private final ObjectProvider<DigitalTwin> twins;
    private final Clock clock;
    private final ReentrantLock currentLock = new ReentrantLock();
    private final ReentrantLock pastLock = new ReentrantLock();
    private final Map<Instant, CityMapSnapshot> past = lruMap(MAX_PAST_SNAPSHOTS);
    private final Map<String, CityMapSnapshot.LayerData> served =
            Collections.synchronizedMap(lruMap(MAX_SERVED_LAYERS));
    private CityMapSnapshot current;
    private long createdNanos;

    CityMapSnapshotCache(ObjectProvider<DigitalTwin> twins, Clock clock) {
        this.twins = twins;
        this.clock = clock;
    }

    /** Returns the twin, or empty if it is disabled. */
    Optional<DigitalTwin> twin() {
        return Optional.ofNullable(twins.getIfAvailable());
    }

    Instant now() {
        return clock.instant();
    }

    /** @throws EngineException.NotFound if the twin is disabled */
    TwinReadModel readModel(Actor actor) {
        return twin().orElseThrow(() -> new EngineException.NotFound("city", ""))
                .readModel(actor);
    }

    /** @param time empty for the present; a future time also selects the present */
    CityMapSnapshot get(Actor actor, Optional<Instant> time) {
        TwinReadModel readModel = readModel(actor);
        return time.filter(now()::isAfter)
                .map(earlier -> pastSnapshot(readModel, earlier))
                .orElseGet(() -> currentSnapshot(readModel));
    }

    private CityMapSnapshot currentSnapshot(TwinReadModel readModel) {
        currentLock.lock();
        try {
            if (current == null || System.nanoTime() - createdNanos > MAX_AGE.toNanos()) {
                current = new CityMapSnapshot(readModel.now(), now());
                createdNanos = System.nanoTime();
            }
            return current;
        } finally {
            currentLock.unlock();
        }
    }

    private CityMapSnapshot pastSnapshot(TwinReadModel readModel, Instant time) {
        pastLock.lock();
        try {
            return past.computeIfAbsent(time, earlier -> new CityMapSnapshot(readModel.at(earlier), earlier));
        } finally {
            pastLock.unlock();
        }
    }

    /**
     * Returns the grades that differ from a previously served layer, by index.
     *
     * @param since the tag of that layer
     * @return empty if it was evicted or has another revision, or if sending all grades is shorter
     */
    Optional<Map<Integer, String>> gradeChanges(CityMapSnapshot.LayerData layer, String since) {
        Optional<CityMapSnapshot.LayerData> known = Optional.ofNullable(served.get(since));
        served.put(
                layer.tag(), new CityMapSnapshot.LayerData(List.of(), layer.revision(), layer.grades(), layer.tag()));
        String grades = layer.grades();
        return known.filter(earlier -> earlier.revision().equals(layer.revision())
                        && earlier.grades().length() == grades.length())
                .map(earlier -> IntStream.range(0, grades.length())
                        .filter(index ->
                                grades.charAt(index) != earlier.grades().charAt(index))
                        .boxed()
                        .collect(Collectors.toMap(index -> index, index -> grades.substring(index, index + 1))))
                .filter(changed -> changed.size() * "\"1234\":\"0\",".length() <= grades.length());
    }

    private static <K, V> Map<K, V> lruMap(int capacity) {
        return new LinkedHashMap<>(capacity, 1, true) {

            @Override
            protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
                return size() > capacity;
            }
        };
    }
}
