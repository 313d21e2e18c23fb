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
import org.chancery.twin.Entity;
import org.chancery.twin.Fault;
import org.chancery.twin.Quality;
import org.chancery.twin.Reading;
import org.chancery.twin.Terms;

/**
 * Generates device reports for a set of episodes, with daily curves, noise and 1 % message loss. Replays and clock skew
 * appear as the faults that ingest would record.
 */
final class Days {

    static final ZoneId ZONE = ZoneId.of("Asia/Shanghai");
    static final Instant START = LocalDate.of(2027, 3, 1).atStartOfDay(ZONE).toInstant();

    /** The shortest reporting period in this benchmark. */
    static final int STEP = 30;

    record Messages(List<Reading> readings, List<Fault> faults) {}

    private final List<Entity> devices;
    private final List<Episode> episodes;
    private final Random random;
    private final Map<String, Episode> happening = new HashMap<>();
    private final Map<String, Map<String, Object>> last = new HashMap<>();
    private final Map<String, Double> counts = new HashMap<>();

    Days(List<Entity> town, List<Episode> episodes, Random random) {
        this.devices =
                town.stream().filter(it -> it.value(Terms.PERIOD).isPresent()).toList();
        this.episodes = episodes;
        this.random = random;
    }

    Messages at(long second) {
        happening.clear();
        episodes.stream().filter(it -> it.covers(second)).forEach(it -> happening.put(it.subject(), it));
        Messages messages = new Messages(new ArrayList<>(), new ArrayList<>());
        for (Entity device : devices) {
            if (second % period(device) == 0 && !happening.containsKey(Episode.TOWN)) {
                report(device, second, messages);
            }
        }
        return messages;
    }

    private void report(Entity device, long second, Messages into) {
        String id = device.id();
        Instant now = START.plusSeconds(second);
        boolean stuck = is(id, Kind.DETECTOR_STUCK, Kind.STATION_STUCK) && last.containsKey(id);
        Map<String, Object> values = stuck ? last.get(id) : new TreeMap<>(values(device, second)).descendingMap();
        last.put(id, values);
        if (is(id, Kind.REPLAY)) {
            into.faults().add(new Fault(id, Fault.Kind.REPLAY, now, 1, Map.of()));
        }
        if (is(id, Kind.DEVICE_DIES, Kind.DEVICE_REBOOTS) || random.nextInt(100) == 0) {
            return;
        }
        boolean shifted = is(id, Kind.CLOCK_SET_WRONG, Kind.CLOCK_SYNCS_LATE);
        if (shifted) {
            into.faults().add(new Fault(id, Fault.Kind.CLOCK_SHIFT, now, 1, Map.of()));
        }
        Instant at = shifted ? now.minusSeconds(Episode.HOUR) : now;
        Quality quality = shifted ? Quality.CLOCK_SHIFTED : Quality.TRUSTED;
        values.forEach((name, value) -> into.readings().add(new Reading(id, name, at, value, second, quality)));
    }

    private Map<String, Object> values(Entity device, long second) {
        return switch (device.type()) {
            case Terms.DETECTOR -> traffic(device, second);
            case Terms.AIR_STATION -> air(device, second);
            case Terms.LAMP -> lamp(device.id(), second);
            case Terms.METER -> meter(device, second);
            default -> Map.of(Terms.REGIME, "normal");
        };
    }

    /** Generates traffic values, modulated by a 90-second signal cycle. */
    private Map<String, Object> traffic(Entity detector, long second) {
        double hour = hour(second);
        double usual = 3 + 8 * around(hour, 13, 5) + 11 * around(hour, 8, 1) + 11 * around(hour, 18, 1.2);
        double level = under(detector.links(Terms.ON_CORRIDOR), usual, second, 240);
        level = level * (1 + 0.15 * Math.sin(second * Math.PI / 45)) + noise(1 + level / 12);
        level += strength(detector.id(), Kind.DETECTOR_SPOOFED, Kind.DETECTOR_NUDGED);
        level = Math.clamp(level, 0, 100);
        return Map.of(
                Terms.OCCUPANCY, round(level + strength(detector.id(), Kind.GARBAGE, Kind.GLITCH), 10),
                Terms.QUEUE, round(Math.max(0, level - 10) / 2.5, 1),
                Terms.SPEED, round(Math.max(2, 50 - 0.6 * level), 10));
    }

    /** Generates air values. Each station has a bias of up to 4 %. */
    private Map<String, Object> air(Entity station, long second) {
        double usual = 70 + 25 * Math.sin(second / 40_000.0) + 10 * around(hour(second), 8, 2);
        double level = under(station.links(Terms.IN_DISTRICT), usual, second, 1_800);
        level = level * (1 + (Math.floorMod(station.id().hashCode() * 5, 9) - 4) / 100.0) + noise(level / 25);
        level += strength(station.id(), Kind.STATION_SPOOFED);
        if (is(station.id(), Kind.STATION_DRIFTS)) {
            Episode drift = happening.get(station.id());
            level += drift.strength() * (second - drift.from()) / Episode.HOUR;
        }
        level = Math.clamp(level, 0, 500);
        return Map.of(Terms.AQI, round(level, 1), Terms.PM25, round(0.75 * level, 10));
    }

    private Map<String, Object> lamp(String id, long second) {
        boolean lit = hour(second) >= 18.5 || hour(second) < 6 || is(id, Kind.LAMP_STAYS_ON, Kind.LAMP_IS_TESTED);
        boolean dark = random.nextDouble() < strength(id, Kind.LAMP_FAILS, Kind.LAMP_FLICKERS, Kind.LAMP_TRIPS);
        double power = lit && !dark ? 0.12 + noise(0.004) : Math.abs(noise(0.001));
        return Map.of(Terms.SWITCH, "auto", Terms.POWER, round(power, 1_000));
    }

    private Map<String, Object> meter(Entity meter, long second) {
        String id = meter.id();
        double power = (2 + 10 * around(hour(second), 14, 4)) * (1 + noise(0.1));
        double back = strength(id, Kind.METER_TURNED_BACK, Kind.METER_CREEPS_BACK);
        double count = is(id, Kind.METER_EXCHANGED)
                ? 500
                : counts.getOrDefault(id, 9_000.0) + (back > 0 ? -back : power) * period(meter) / Episode.HOUR;
        counts.put(id, count);
        return Map.of(Terms.POWER, round(power, 1_000), Terms.ENERGY, round(count, 1_000));
    }

    /** Returns the level in a corridor or district, including any active episode. */
    private double under(List<String> place, double usual, long second, double ramp) {
        Episode episode = place.isEmpty() ? null : happening.get(place.getFirst());
        return episode == null ? usual : usual + (episode.strength() - usual) * episode.share(second, ramp);
    }

    private boolean is(String id, Kind... kinds) {
        return happening.containsKey(id)
                && List.of(kinds).contains(happening.get(id).kind());
    }

    private double strength(String id, Kind... kinds) {
        return is(id, kinds) ? happening.get(id).strength() : 0;
    }

    private double noise(double deviation) {
        return random.nextGaussian() * deviation;
    }

    private static int period(Entity device) {
        return Math.max(STEP, ((Number) device.value(Terms.PERIOD).orElseThrow()).intValue());
    }

    private static double hour(long second) {
        return second % Episode.DAY / (double) Episode.HOUR;
    }

    private static double around(double hour, double peak, double width) {
        return Math.exp(-Math.pow((hour - peak) / width, 2) / 2);
    }

    private static double round(double value, int parts) {
        return Math.rint(value * parts) / parts;
    }
}
