package org.chancery.twin.simulation;

import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.chancery.twin.Entity;
import org.chancery.twin.Terms;

/** Simulates PM2.5: driven by the weather, higher in the morning and evening, and lower where posts apply a regime. */
final class Air {

    static final List<String> REGIMES = List.of("normal", "blue", "yellow", "orange", "red");

    /** HJ 633-2012, table 1: PM2.5 breakpoints in micrograms per cubic metre, and the corresponding index values. */
    private static final double[] DUST = {0, 35, 75, 115, 150, 250, 350, 500};

    private static final double[] INDEX = {0, 50, 100, 150, 200, 300, 400, 500};

    private static final double CLEAN = 36;
    private static final double FIRST_EPISODE_HOURS = 2;
    private static final double EPISODE_HOURS = 4 * 24;
    private static final double EPISODES_APART_HOURS = 14 * 24;

    /** The fraction of PM2.5 that one post removes per tier. All seven posts at red remove 28 %. */
    private static final double CUT = 0.01;

    private static final double SETTLING_SECONDS = 3600;

    private final long seed;
    private final Instant founded;
    private final Map<String, District> posts = new HashMap<>();
    private final Map<String, String> regimes = new HashMap<>();
    private final Map<District, Double> cuts = new EnumMap<>(District.class);
    private ZonedDateTime last;

    Air(long seed, Instant founded, List<Entity> devices) {
        this.seed = seed;
        this.founded = founded;
        devices.stream().filter(it -> it.type().equals(Terms.POST)).forEach(post -> {
            posts.put(post.id(), District.of(post));
            regimes.put(post.id(), REGIMES.getFirst());
        });
    }

    void set(String post, String regime) {
        regimes.put(post, regime);
    }

    Map<String, Object> post(String id) {
        return Map.of(Terms.REGIME, regimes.get(id));
    }

    /** Advances the model. Regimes that were active before the first step have their full effect immediately. */
    void step(ZonedDateTime now) {
        double seconds = last == null
                ? Double.MAX_VALUE
                : Math.max(0, Duration.between(last, now).toSeconds());
        if (seconds == 0) {
            return;
        }
        last = now;
        Map<District, Double> ordered = new EnumMap<>(District.class);
        posts.forEach(
                (post, district) -> ordered.merge(district, CUT * REGIMES.indexOf(regimes.get(post)), Double::sum));
        ordered.forEach((district, cut) -> cuts.put(
                district, cut + (cuts.getOrDefault(district, 0.0) - cut) * Math.exp(-seconds / SETTLING_SECONDS)));
    }

    Map<String, Object> station(Entity station, ZonedDateTime now, OptionalInt smog) {
        District district = District.of(station);
        long own = seed + station.id().hashCode();
        long second = now.toEpochSecond();
        double dust = (smog.isPresent() ? along(smog.getAsInt(), INDEX, DUST) : weather(now) * district.dust)
                * (1 - cuts.get(district))
                * (1 + 0.03 * Digits.drift(own, second, 1200) + 0.01 * Digits.noise(own, second));
        return Map.of(Terms.PM25, Digits.round(dust, 1), Terms.AQI, Math.ceil(along(dust, DUST, INDEX)));
    }

    /**
     * Models smog episodes: PM2.5 rises quickly in still air, peaks on the third day, and a front clears it within
     * hours.
     */
    private double weather(ZonedDateTime now) {
        double hours = Duration.between(founded, now).toSeconds() / 3600.0 - FIRST_EPISODE_HOURS;
        double into = hours < 0 ? 0 : hours % EPISODES_APART_HOURS;
        double worst = 260 + 40 * Digits.noise(seed, (long) (hours / EPISODES_APART_HOURS));
        double episode = along(into, new double[] {0, 5, 40, 60, EPISODE_HOURS - 10, EPISODE_HOURS}, new double[] {
            0, 140, 160, worst, 150, 0
        });
        double commuters = 1 + 0.06 * Math.cos((Town.hour(now) - 8) * Math.PI / 6);
        return (CLEAN * (1 + 0.4 * Digits.drift(seed, now.toEpochSecond(), 9 * 3600)) + episode) * commuters;
    }

    /** Interpolates linearly between the points; constant beyond the last one. */
    private static double along(double x, double[] xs, double[] ys) {
        for (int i = 1; i < xs.length; i++) {
            if (x <= xs[i]) {
                return ys[i - 1] + (ys[i] - ys[i - 1]) * (x - xs[i - 1]) / (xs[i] - xs[i - 1]);
            }
        }
        return ys[ys.length - 1];
    }
}
