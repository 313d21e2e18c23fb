package org.chancery.perf.alerts;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.IngestFault;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.features.city.twin.SensorReading;

/**
 * Generates device reports for a set of episodes, with daily curves, noise and 1 % message loss. Replays and clock skew
 * appear as the faults that ingest would record.
 */
final class LabelledReadingGenerator {

    static final ZoneId ZONE = ZoneId.of("Asia/Shanghai");
    static final Instant START = LocalDate.of(2027, 3, 1).atStartOfDay(ZONE).toInstant();

    /** The shortest reporting period in this benchmark. */
    static final int STEP_SECONDS = 30;

    record Messages(List<SensorReading> readings, List<IngestFault> faults) {}

    private final List<CityEntity> devices;
    private final List<LabelledEpisode> episodes;
    private final Random random;
    private final Map<String, LabelledEpisode> activeEpisodes = new HashMap<>();
    private final Map<String, Map<String, Object>> last = new HashMap<>();
    private final Map<String, Double> meterTotals = new HashMap<>();

    LabelledReadingGenerator(List<CityEntity> city, List<LabelledEpisode> episodes, Random random) {
        this.devices = city.stream()
                .filter(it -> it.value(CityVocabulary.PERIOD).isPresent())
                .toList();
        this.episodes = episodes;
        this.random = random;
    }

    Messages messagesAt(long second) {
        activeEpisodes.clear();
        episodes.stream().filter(it -> it.covers(second)).forEach(it -> activeEpisodes.put(it.subject(), it));
        Messages messages = new Messages(new ArrayList<>(), new ArrayList<>());
        for (CityEntity device : devices) {
            if (second % period(device) == 0 && !activeEpisodes.containsKey(LabelledEpisode.WHOLE_CITY)) {
                report(device, second, messages);
            }
        }
        return messages;
    }

    private void report(CityEntity device, long second, Messages target) {
        String id = device.id();
        Instant now = START.plusSeconds(second);
        boolean stuck = isActive(id, EpisodeKind.DETECTOR_STUCK, EpisodeKind.STATION_STUCK) && last.containsKey(id);
        Map<String, Object> values = stuck ? last.get(id) : new TreeMap<>(values(device, second)).descendingMap();
        last.put(id, values);
        if (isActive(id, EpisodeKind.REPLAY)) {
            target.faults().add(new IngestFault(id, IngestFault.Kind.REPLAY, now, 1, Map.of()));
        }
        if (isActive(id, EpisodeKind.DEVICE_DIES, EpisodeKind.DEVICE_REBOOTS) || random.nextInt(100) == 0) {
            return;
        }
        boolean shifted = isActive(id, EpisodeKind.CLOCK_SET_WRONG, EpisodeKind.CLOCK_SYNCS_LATE);
        if (shifted) {
            target.faults().add(new IngestFault(id, IngestFault.Kind.CLOCK_SHIFT, now, 1, Map.of()));
        }
        Instant at = shifted ? now.minusSeconds(LabelledEpisode.HOUR) : now;
        ReadingQuality quality = shifted ? ReadingQuality.CLOCK_SHIFTED : ReadingQuality.TRUSTED;
        values.forEach((name, value) -> target.readings().add(new SensorReading(id, name, at, value, second, quality)));
    }

    private Map<String, Object> values(CityEntity device, long second) {
        return switch (device.type()) {
            case CityVocabulary.DETECTOR -> traffic(device, second);
            case CityVocabulary.AIR_STATION -> air(device, second);
            case CityVocabulary.LAMP -> lamp(device.id(), second);
            case CityVocabulary.METER -> meter(device, second);
            default -> Map.of(CityVocabulary.REGIME, "normal");
        };
    }

    /** Generates traffic values, modulated by a 90-second signal cycle. */
    private Map<String, Object> traffic(CityEntity detector, long second) {
        double hour = hour(second);
        double baseline = 3 + 8 * bellCurve(hour, 13, 5) + 11 * bellCurve(hour, 8, 1) + 11 * bellCurve(hour, 18, 1.2);
        double level = areaLevel(detector.links(CityVocabulary.ON_CORRIDOR), baseline, second, 240);
        level = level * (1 + 0.15 * Math.sin(second * Math.PI / 45)) + noise(1 + level / 12);
        level += strength(detector.id(), EpisodeKind.DETECTOR_SPOOFED, EpisodeKind.DETECTOR_NUDGED);
        level = Math.clamp(level, 0, 100);
        return Map.of(
                CityVocabulary.OCCUPANCY,
                        round(level + strength(detector.id(), EpisodeKind.GARBAGE, EpisodeKind.GLITCH), 10),
                CityVocabulary.QUEUE, round(Math.max(0, level - 10) / 2.5, 1),
                CityVocabulary.SPEED, round(Math.max(2, 50 - 0.6 * level), 10));
    }

    /** Generates air values. Each station has a bias of up to 4 %. */
    private Map<String, Object> air(CityEntity station, long second) {
        double baseline = 70 + 25 * Math.sin(second / 40_000.0) + 10 * bellCurve(hour(second), 8, 2);
        double level = areaLevel(station.links(CityVocabulary.IN_DISTRICT), baseline, second, 1_800);
        level = level * (1 + (Math.floorMod(station.id().hashCode() * 5, 9) - 4) / 100.0) + noise(level / 25);
        level += strength(station.id(), EpisodeKind.STATION_SPOOFED);
        if (isActive(station.id(), EpisodeKind.STATION_DRIFTS)) {
            LabelledEpisode drift = activeEpisodes.get(station.id());
            level += drift.strength() * (second - drift.from()) / LabelledEpisode.HOUR;
        }
        level = Math.clamp(level, 0, 500);
        return Map.of(CityVocabulary.AQI, round(level, 1), CityVocabulary.PM25, round(0.75 * level, 10));
    }

    private Map<String, Object> lamp(String id, long second) {
        boolean lit = hour(second) >= 18.5
                || hour(second) < 6
                || isActive(id, EpisodeKind.LAMP_STAYS_ON, EpisodeKind.LAMP_IS_TESTED);
        boolean dark = random.nextDouble()
                < strength(id, EpisodeKind.LAMP_FAILS, EpisodeKind.LAMP_FLICKERS, EpisodeKind.LAMP_TRIPS);
        double power = lit && !dark ? 0.12 + noise(0.004) : Math.abs(noise(0.001));
        return Map.of(CityVocabulary.SWITCH, "auto", CityVocabulary.POWER, round(power, 1_000));
    }

    private Map<String, Object> meter(CityEntity meter, long second) {
        String id = meter.id();
        double power = (2 + 10 * bellCurve(hour(second), 14, 4)) * (1 + noise(0.1));
        double back = strength(id, EpisodeKind.METER_TURNED_BACK, EpisodeKind.METER_CREEPS_BACK);
        double count = isActive(id, EpisodeKind.METER_EXCHANGED)
                ? 500
                : meterTotals.getOrDefault(id, 9_000.0)
                        + (back > 0 ? -back : power) * period(meter) / LabelledEpisode.HOUR;
        meterTotals.put(id, count);
        return Map.of(CityVocabulary.POWER, round(power, 1_000), CityVocabulary.ENERGY, round(count, 1_000));
    }

    /** Returns the level in a corridor or district, including any active episode. */
    private double areaLevel(List<String> area, double baseline, long second, double ramp) {
        LabelledEpisode episode = area.isEmpty() ? null : activeEpisodes.get(area.getFirst());
        return episode == null
                ? baseline
                : baseline + (episode.strength() - baseline) * episode.intensity(second, ramp);
    }

    private boolean isActive(String id, EpisodeKind... kinds) {
        return activeEpisodes.containsKey(id)
                && List.of(kinds).contains(activeEpisodes.get(id).kind());
    }

    private double strength(String id, EpisodeKind... kinds) {
        return isActive(id, kinds) ? activeEpisodes.get(id).strength() : 0;
    }

    private double noise(double deviation) {
        return random.nextGaussian() * deviation;
    }

    private static int period(CityEntity device) {
        return Math.max(
                STEP_SECONDS, ((Number) device.value(CityVocabulary.PERIOD).orElseThrow()).intValue());
    }

    private static double hour(long second) {
        return second % LabelledEpisode.DAY / (double) LabelledEpisode.HOUR;
    }

    private static double bellCurve(double hour, double peak, double width) {
        return Math.exp(-Math.pow((hour - peak) / width, 2) / 2);
    }

    private static double round(double value, int parts) {
        return Math.rint(value * parts) / parts;
    }
}
