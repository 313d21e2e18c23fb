package org.chancery.demo.town;

import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;

/** Simulates electricity use: lamps lit from dusk to dawn, and building meters with a daily profile per land use. */
final class ElectricityModel {

    static final List<String> SWITCHES = List.of("auto", "on", "off");

    private static final double DUSK = 18.5;
    private static final double DAWN = 6;
    private static final double LAMP_KW = 0.12;

    private record MeterTotal(Instant at, double kwh) {}

    private final long seed;
    private final Predicate<String> failed;
    private final Map<String, LandUse> uses = new HashMap<>();
    private final Map<String, String> switches = new HashMap<>();
    private final Map<String, MeterTotal> totals = new HashMap<>();

    /** @param failed tests whether a lamp has failed */
    ElectricityModel(long seed, List<CityEntity> entities, Predicate<String> failed) {
        this.seed = seed;
        this.failed = failed;
        entities.forEach(it ->
                it.value(CityVocabulary.USE).ifPresent(use -> uses.put(it.id(), LandUse.fromTerm((String) use))));
    }

    void setSwitch(String lamp, String position) {
        switches.put(lamp, position);
    }

    /** Resumes a meter from its last reported total. */
    void resume(String meter, Instant at, double kwh) {
        totals.put(meter, new MeterTotal(at, kwh));
    }

    Map<String, Object> readLamp(String id, ZonedDateTime now) {
        return Map.of(
                CityVocabulary.SWITCH,
                switchPosition(id),
                CityVocabulary.POWER,
                SensorNoise.round(lampPower(id, now), 3));
    }

    Map<String, Object> readMeter(CityEntity meter, ZonedDateTime now) {
        String observed = meter.links(CityVocabulary.OBSERVES).getFirst();
        long meterSeed = seed + meter.id().hashCode();
        double kw = uses.containsKey(observed) ? load(uses.get(observed), meterSeed, now) : lampPower(observed, now);
        MeterTotal before = totals.getOrDefault(
                meter.id(), new MeterTotal(now.toInstant(), 6000 + 5000 * SensorNoise.noise(meterSeed, 0)));
        double hours = Math.max(0, Duration.between(before.at, now).toMillis()) / 3_600_000.0;
        MeterTotal total = new MeterTotal(now.toInstant(), before.kwh + kw * hours);
        totals.put(meter.id(), total);
        return Map.of(
                CityVocabulary.POWER, SensorNoise.round(kw, 3), CityVocabulary.ENERGY, SensorNoise.round(total.kwh, 3));
    }

    private String switchPosition(String lamp) {
        return switches.getOrDefault(lamp, SWITCHES.getFirst());
    }

    private double lampPower(String lamp, ZonedDateTime now) {
        double hour = CityGenerator.hourOfDay(now);
        boolean lit = switchPosition(lamp).equals("auto")
                ? hour >= DUSK || hour < DAWN
                : switchPosition(lamp).equals("on");
        return lit && !failed.test(lamp)
                ? LAMP_KW * (1 + 0.03 * SensorNoise.noise(lamp.hashCode(), now.toEpochSecond()))
                : 0;
    }

    private static double load(LandUse use, long meterSeed, ZonedDateTime now) {
        double hour = CityGenerator.hourOfDay(now);
        double baseLoad = switch (use) {
            case DWELLING -> 0.25 + 0.6 * bellCurve(hour, 7, 1.2) + 1.5 * bellCurve(hour, 20, 2.2);
            case COMMERCE -> 8 + 42 * bellCurve(hour, 15, 4.5);
            case INDUSTRY -> 55 + 90 * bellCurve(hour, 13, 4);
            case SITE -> 2 + 30 * bellCurve(hour, 12, 3.5);
            case PUBLIC, PARK -> 3 + 20 * bellCurve(hour, 12, 3);
        };
        return baseLoad
                * (1 + 0.5 * SensorNoise.noise(meterSeed, 1))
                * (1 + 0.15 * SensorNoise.drift(meterSeed, now.toEpochSecond(), 600));
    }

    /** Returns 1 at the peak hour, falling off on both sides and wrapping around midnight. */
    private static double bellCurve(double hour, double peak, double width) {
        double distance = Math.IEEEremainder(hour - peak, 24) / width;
        return Math.exp(-distance * distance / 2);
    }
}
