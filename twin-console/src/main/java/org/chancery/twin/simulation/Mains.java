package org.chancery.twin.simulation;

import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.chancery.twin.Entity;
import org.chancery.twin.Terms;

/** Simulates electricity use: lamps lit from dusk to dawn, and building meters with a daily profile per land use. */
final class Mains {

    static final List<String> SWITCHES = List.of("auto", "on", "off");

    private static final double DUSK = 18.5;
    private static final double DAWN = 6;
    private static final double LAMP_KW = 0.12;

    private record Count(Instant at, double kwh) {}

    private final long seed;
    private final Predicate<String> failed;
    private final Map<String, Use> uses = new HashMap<>();
    private final Map<String, String> switches = new HashMap<>();
    private final Map<String, Count> counts = new HashMap<>();

    /** @param failed tests whether a lamp has failed */
    Mains(long seed, List<Entity> town, Predicate<String> failed) {
        this.seed = seed;
        this.failed = failed;
        town.forEach(it -> it.value(Terms.USE).ifPresent(use -> uses.put(it.id(), Use.called((String) use))));
    }

    void set(String lamp, String position) {
        switches.put(lamp, position);
    }

    /** Resumes a meter from its last reported total. */
    void resume(String meter, Instant at, double kwh) {
        counts.put(meter, new Count(at, kwh));
    }

    Map<String, Object> lamp(String id, ZonedDateTime now) {
        return Map.of(Terms.SWITCH, position(id), Terms.POWER, Digits.round(burning(id, now), 3));
    }

    Map<String, Object> meter(Entity meter, ZonedDateTime now) {
        String observed = meter.links(Terms.OBSERVES).getFirst();
        long own = seed + meter.id().hashCode();
        double kw = uses.containsKey(observed) ? load(uses.get(observed), own, now) : burning(observed, now);
        Count before = counts.getOrDefault(meter.id(), new Count(now.toInstant(), 6000 + 5000 * Digits.noise(own, 0)));
        double hours = Math.max(0, Duration.between(before.at, now).toMillis()) / 3_600_000.0;
        Count count = new Count(now.toInstant(), before.kwh + kw * hours);
        counts.put(meter.id(), count);
        return Map.of(Terms.POWER, Digits.round(kw, 3), Terms.ENERGY, Digits.round(count.kwh, 3));
    }

    private String position(String lamp) {
        return switches.getOrDefault(lamp, SWITCHES.getFirst());
    }

    private double burning(String lamp, ZonedDateTime now) {
        double hour = Town.hour(now);
        boolean lit = position(lamp).equals("auto")
                ? hour >= DUSK || hour < DAWN
                : position(lamp).equals("on");
        return lit && !failed.test(lamp)
                ? LAMP_KW * (1 + 0.03 * Digits.noise(lamp.hashCode(), now.toEpochSecond()))
                : 0;
    }

    private static double load(Use use, long own, ZonedDateTime now) {
        double hour = Town.hour(now);
        double usual = switch (use) {
            case DWELLING -> 0.25 + 0.6 * around(hour, 7, 1.2) + 1.5 * around(hour, 20, 2.2);
            case COMMERCE -> 8 + 42 * around(hour, 15, 4.5);
            case INDUSTRY -> 55 + 90 * around(hour, 13, 4);
            case SITE -> 2 + 30 * around(hour, 12, 3.5);
            case PUBLIC, PARK -> 3 + 20 * around(hour, 12, 3);
        };
        return usual * (1 + 0.5 * Digits.noise(own, 1)) * (1 + 0.15 * Digits.drift(own, now.toEpochSecond(), 600));
    }

    /** Returns 1 at the peak hour, falling off on both sides and wrapping around midnight. */
    private static double around(double hour, double peak, double width) {
        double away = Math.IEEEremainder(hour - peak, 24) / width;
        return Math.exp(-away * away / 2);
    }
}
