package org.chancery.demo.town;

import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;

/** Simulates PM2.5: driven by the weather, higher in the morning and evening, and lower where posts apply a regime. */
public final class AirQualityModel {

    static final List<String> REGIMES = List.of("normal", "blue", "yellow", "orange", "red");

    /** HJ 633-2012, table 1: PM2.5 breakpoints in micrograms per cubic metre, and the corresponding index values. */
    private static final double[] PM25_BREAKPOINTS = {0, 35, 75, 115, 150, 250, 350, 500};

    private static final double[] AQI_BREAKPOINTS = {0, 50, 100, 150, 200, 300, 400, 500};

    private static final double BASELINE_PM25 = 36;
    private static final double FIRST_EPISODE_HOURS = 2;
    private static final double EPISODE_HOURS = 4 * 24;
    private static final double EPISODES_APART_HOURS = 14 * 24;

    /** The fraction of PM2.5 that one post removes per tier. All seven posts at red remove 28 %. */
    private static final double REDUCTION_PER_TIER = 0.01;

    private static final double SETTLING_SECONDS = 3600;

    private final long seed;
    private final Instant createdAt;
    private final Map<String, CityDistrict> posts = new HashMap<>();
    private final Map<String, String> regimes = new HashMap<>();
    private final Map<CityDistrict, Double> reductions = new EnumMap<>(CityDistrict.class);
    private ZonedDateTime lastStep;

    AirQualityModel(long seed, Instant createdAt, List<CityEntity> devices) {
        this.seed = seed;
        this.createdAt = createdAt;
        devices.stream().filter(it -> it.type().equals(CityVocabulary.POST)).forEach(post -> {
            posts.put(post.id(), CityDistrict.of(post));
            regimes.put(post.id(), REGIMES.getFirst());
        });
    }

    void setRegime(String post, String regime) {
        regimes.put(post, regime);
    }

    Map<String, Object> readPost(String id) {
        return Map.of(CityVocabulary.REGIME, regimes.get(id));
    }

    /** Advances the model. Regimes that were active before the first step have their full effect immediately. */
    void step(ZonedDateTime now) {
        double seconds = lastStep == null
                ? Double.MAX_VALUE
                : Math.max(0, Duration.between(lastStep, now).toSeconds());
        if (seconds == 0) {
            return;
        }
        lastStep = now;
        Map<CityDistrict, Double> targets = new EnumMap<>(CityDistrict.class);
        posts.forEach((post, district) ->
                targets.merge(district, REDUCTION_PER_TIER * REGIMES.indexOf(regimes.get(post)), Double::sum));
        targets.forEach((district, reduction) -> reductions.put(
                district,
                reduction
                        + (reductions.getOrDefault(district, 0.0) - reduction)
                                * Math.exp(-seconds / SETTLING_SECONDS)));
    }

    Map<String, Object> readStation(CityEntity station, ZonedDateTime now, OptionalInt smog) {
        CityDistrict district = CityDistrict.of(station);
        long stationSeed = seed + station.id().hashCode();
        long second = now.toEpochSecond();
        double pm25 = (smog.isPresent()
                        ? interpolate(smog.getAsInt(), AQI_BREAKPOINTS, PM25_BREAKPOINTS)
                        : backgroundPm25(now) * district.pollutionFactor)
                * (1 - reductions.get(district))
                * (1
                        + 0.03 * SensorNoise.drift(stationSeed, second, 1200)
                        + 0.01 * SensorNoise.noise(stationSeed, second));
        return Map.of(CityVocabulary.PM25, SensorNoise.round(pm25, 1), CityVocabulary.AQI, toIndex(pm25));
    }

    /** Returns the air quality index of a PM2.5 concentration in micrograms per cubic metre. */
    public static double toIndex(double pm25) {
        return Math.ceil(interpolate(pm25, PM25_BREAKPOINTS, AQI_BREAKPOINTS));
    }

    /**
     * Models smog episodes: PM2.5 rises quickly in still air, peaks on the third day, and a front clears it within
     * hours.
     */
    private double backgroundPm25(ZonedDateTime now) {
        double hours = Duration.between(createdAt, now).toSeconds() / 3600.0 - FIRST_EPISODE_HOURS;
        double episodeHour = hours < 0 ? 0 : hours % EPISODES_APART_HOURS;
        double peak = 260 + 40 * SensorNoise.noise(seed, (long) (hours / EPISODES_APART_HOURS));
        double episode =
                interpolate(episodeHour, new double[] {0, 5, 40, 60, EPISODE_HOURS - 10, EPISODE_HOURS}, new double[] {
                    0, 140, 160, peak, 150, 0
                });
        double commuters = 1 + 0.06 * Math.cos((CityGenerator.hourOfDay(now) - 8) * Math.PI / 6);
        return (BASELINE_PM25 * (1 + 0.4 * SensorNoise.drift(seed, now.toEpochSecond(), 9 * 3600)) + episode)
                * commuters;
    }

    /** Interpolates linearly between the points; constant beyond the last one. */
    private static double interpolate(double x, double[] xs, double[] ys) {
        for (int i = 1; i < xs.length; i++) {
            if (x <= xs[i]) {
                return ys[i - 1] + (ys[i] - ys[i - 1]) * (x - xs[i - 1]) / (xs[i] - xs[i - 1]);
            }
        }
        return ys[ys.length - 1];
    }
}
