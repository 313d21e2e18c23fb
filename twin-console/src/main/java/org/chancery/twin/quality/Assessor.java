package org.chancery.twin.quality;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.chancery.twin.Entity;
import org.chancery.twin.Quality;
import org.chancery.twin.Reading;
import org.chancery.twin.State;
import org.chancery.twin.Terms;

/**
 * Assigns a {@link Quality} to each reading. A value is corroborated if it lies between its
 * {@linkplain Terms#NEIGHBOURS neighbours'} values or near one of them. A jam that one neighbour also sees is trusted,
 * while an uncorroborated value is suspect from the first reading. Keeps a few numbers per attribute. Not thread-safe.
 */
public final class Assessor {

    /** A neighbour's value stays usable for three of its periods, and at least this long. */
    private static final long FRESH_MILLIS = Duration.ofMinutes(5).toMillis();

    private final Function<String, Optional<Entity>> entities;
    private final Function<String, Map<String, Reading>> reported;
    private final Map<String, Map<String, Series>> remembered = new HashMap<>();

    /** Creates an assessor that resumes from the current readings. */
    public Assessor(State city) {
        this.entities = city::entity;
        this.reported = city::reported;
    }

    /** Creates an assessor for a city without earlier readings. */
    public Assessor(Collection<Entity> city) {
        Map<String, Entity> byId = new HashMap<>();
        city.forEach(entity -> byId.put(entity.id(), entity));
        this.entities = id -> Optional.ofNullable(byId.get(id));
        this.reported = id -> Map.of();
    }

    /**
     * Assesses readings. Those passed together corroborate each other, regardless of their order.
     *
     * @param readings in sending order per device; already rejected ones stay rejected
     * @return the readings in the same order, with their quality set
     */
    public List<Reading> assess(List<Reading> readings) {
        List<Reading> assessed = new ArrayList<>(readings.size());
        List<Noted> round = new ArrayList<>();
        Set<Series> inRound = new HashSet<>();
        for (Reading reading : readings) {
            Entity device = entities.apply(reading.device()).orElse(null);
            Series series = device == null ? null : series(device, reading.attribute());
            if (series != null && !inRound.add(series)) {
                judge(round, assessed);
                inRound = new HashSet<>(Set.of(series));
            }
            round.add(note(reading, device, series));
        }
        judge(round, assessed);
        return assessed;
    }

    /** @param series null if the quality is already final */
    private record Noted(Reading reading, Entity device, Series series) {}

    private static Noted note(Reading reading, Entity device, Series series) {
        if (reading.quality().verdict() == Quality.Verdict.REJECT) {
            return new Noted(reading, device, null);
        }
        if (!Possible.is(reading.attribute(), reading.value())) {
            return new Noted(with(reading, Quality.IMPOSSIBLE), device, null);
        }
        if (series == null) {
            return new Noted(with(reading, Quality.TRUSTED), device, null);
        }
        double value = (Double) reading.value();
        // The next reading is compared with this one, so a replaced meter becomes trusted again.
        boolean backwards = reading.attribute().equals(Terms.ENERGY) && value < series.value();
        series.note(reading.at().toEpochMilli(), value);
        return backwards
                ? new Noted(with(reading, Quality.IMPOSSIBLE), device, null)
                : new Noted(reading, device, series);
    }

    private void judge(List<Noted> round, List<Reading> assessed) {
        for (Noted noted : round) {
            if (noted.series() == null) {
                assessed.add(noted.reading());
            } else {
                noted.series().judged(quality(noted));
                assessed.add(with(noted.reading(), noted.series().quality()));
            }
        }
        round.clear();
    }

    private Quality quality(Noted noted) {
        Series own = noted.series();
        List<Series> neighbours = neighbours(noted);
        if (isStuck(noted) && neighbours.stream().noneMatch(other -> other.value() == own.value())) {
            return Quality.STUCK;
        }
        if (neighbours.isEmpty()) { // a suspect device must not become trusted just because its neighbours fall silent
            return own.quality() == Quality.STUCK
                            || noted.device().links(Terms.NEIGHBOURS).isEmpty()
                    ? Quality.TRUSTED
                    : own.quality();
        }
        double least = Double.MAX_VALUE;
        double most = 0;
        for (Series other : neighbours) {
            least = Math.min(least, other.value());
            most = Math.max(most, other.value());
        }
        double nearest = Math.clamp(own.value(), least, most);
        double excess = own.value() - nearest;
        double level = Math.max(own.value(), nearest);
        boolean disagrees = own.measure()
                .agreement()
                .filter(tolerance -> Math.abs(excess) > tolerance.at(level))
                .isPresent();
        if (disagrees && own.quality() != Quality.DRIFTING) {
            return Quality.NEIGHBOURS_DISAGREE;
        }
        boolean drifts = own.measure()
                .drift()
                .filter(tolerance -> own.drifts(excess, tolerance.at(nearest)))
                .isPresent();
        return drifts ? Quality.DRIFTING : disagrees ? Quality.NEIGHBOURS_DISAGREE : Quality.TRUSTED;
    }

    /** Detects a stuck sensor. An empty road or a switched-off load can correctly report the same value for hours. */
    private boolean isStuck(Noted noted) {
        Entity device = noted.device();
        if (!noted.series().isFrozen()) {
            return false;
        }
        return switch (device.type()) {
            case Terms.DETECTOR -> {
                Series occupancy = series(device, Terms.OCCUPANCY);
                yield occupancy.isFrozen() && occupancy.value() > 0;
            }
            case Terms.METER -> { // a steady load is not stuck while the energy total keeps rising
                Series energy = series(device, Terms.ENERGY);
                yield series(device, Terms.POWER).hasBeenBusy() && (energy.isFrozen() || Double.isNaN(energy.value()));
            }
            default -> true;
        };
    }

    private List<Series> neighbours(Noted noted) {
        List<String> ids = noted.device().links(Terms.NEIGHBOURS);
        List<Series> heard = new ArrayList<>(ids.size());
        long at = noted.reading().at().toEpochMilli();
        for (String id : ids) {
            Entity other = entities.apply(id).orElse(null);
            Series series = other == null ? null : series(other, noted.reading().attribute());
            if (series != null
                    && series != noted.series()
                    && (!other.isPersonal() || noted.device().isPersonal()) // the quality leaks information about neighbours
                    && series.quality() != Quality.STUCK
                    && series.isKnownAround(at, freshMillis(other))) {
                heard.add(series);
            }
        }
        return heard;
    }

    private static long freshMillis(Entity device) {
        return device.value(Terms.PERIOD).orElse(null) instanceof Number seconds
                ? Math.max(FRESH_MILLIS, 3_000 * seconds.longValue())
                : FRESH_MILLIS;
    }

    /** Returns the series state, or null for an attribute without a quality profile. */
    private Series series(Entity device, String attribute) {
        Measure measure = Measure.of(device.type(), attribute).orElse(null);
        if (measure == null) {
            return null;
        }
        return remembered.computeIfAbsent(device.id(), id -> new HashMap<>(4)).computeIfAbsent(attribute, name -> {
            Series series = new Series(measure);
            Reading last = reported.apply(device.id()).get(name);
            if (last != null) {
                last.number().ifPresent(number -> series.resume(last, number));
            }
            return series;
        });
    }

    private static Reading with(Reading reading, Quality quality) {
        return reading.quality() == quality
                ? reading
                : new Reading(
                        reading.device(),
                        reading.attribute(),
                        reading.at(),
                        reading.value(),
                        reading.sequence(),
                        quality);
    }
}
