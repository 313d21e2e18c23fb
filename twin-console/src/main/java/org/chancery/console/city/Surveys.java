package org.chancery.console.city;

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
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException;
import org.chancery.twin.Mirror;
import org.chancery.twin.Twin;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Service;

/**
 * Caches recent snapshots, so that a hundred viewers cost no more than one. All viewers see the same city; the twin
 * checks their permission on every call. Thread-safe.
 */
@Service
class Surveys {

    /** Minimum interval between live snapshots. */
    private static final Duration FRESH = Duration.ofMillis(1500);

    private static final int PAST_MOMENTS = 4;
    private static final int KNOWN_GRADES = 128;

    private final ObjectProvider<Twin> twins;
    private final Clock clock;
    private final ReentrantLock ofPresent = new ReentrantLock();
    private final ReentrantLock ofPast = new ReentrantLock();
    private final Map<Instant, Survey> past = latest(PAST_MOMENTS);
    private final Map<String, Survey.Sheet> handedOut = Collections.synchronizedMap(latest(KNOWN_GRADES));
    private Survey present;
    private long made;

    Surveys(ObjectProvider<Twin> twins, Clock clock) {
        this.twins = twins;
        this.clock = clock;
    }

    /** Returns the twin, or empty if it is disabled. */
    Optional<Twin> twin() {
        return Optional.ofNullable(twins.getIfAvailable());
    }

    Instant now() {
        return clock.instant();
    }

    /** @throws EngineException.NotFound if the twin is disabled */
    Mirror mirror(Actor actor) {
        return twin().orElseThrow(() -> new EngineException.NotFound("city", ""))
                .mirror(actor);
    }

    /** @param moment empty for the present; a future time also selects the present */
    Survey of(Actor actor, Optional<Instant> moment) {
        Mirror mirror = mirror(actor);
        return moment.filter(now()::isAfter).map(then -> then(mirror, then)).orElseGet(() -> present(mirror));
    }

    private Survey present(Mirror mirror) {
        ofPresent.lock();
        try {
            if (present == null || System.nanoTime() - made > FRESH.toNanos()) {
                present = new Survey(mirror.now(), now());
                made = System.nanoTime();
            }
            return present;
        } finally {
            ofPresent.unlock();
        }
    }

    private Survey then(Mirror mirror, Instant moment) {
        ofPast.lock();
        try {
            return past.computeIfAbsent(moment, then -> new Survey(mirror.at(then), then));
        } finally {
            ofPast.unlock();
        }
    }

    /**
     * Returns the grades that differ from a previously served layer, by index.
     *
     * @param since the tag of that layer
     * @return empty if it was evicted or has another revision, or if sending all grades is shorter
     */
    Optional<Map<Integer, String>> changes(Survey.Sheet sheet, String since) {
        Optional<Survey.Sheet> known = Optional.ofNullable(handedOut.get(since));
        handedOut.put(sheet.tag(), new Survey.Sheet(List.of(), sheet.edition(), sheet.grades(), sheet.tag()));
        String grades = sheet.grades();
        return known.filter(then ->
                        then.edition().equals(sheet.edition()) && then.grades().length() == grades.length())
                .map(then -> IntStream.range(0, grades.length())
                        .filter(place -> grades.charAt(place) != then.grades().charAt(place))
                        .boxed()
                        .collect(Collectors.toMap(place -> place, place -> grades.substring(place, place + 1))))
                .filter(changed -> changed.size() * "\"1234\":\"0\",".length() <= grades.length());
    }

    private static <K, V> Map<K, V> latest(int most) {
        return new LinkedHashMap<>(most, 1, true) {
            private static final long serialVersionUID = 1;

            @Override
            protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
                return size() > most;
            }
        };
    }
}
