package org.chancery.features.city.twin.quality;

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
import java.util.function.Supplier;
import org.chancery.features.city.twin.CityDomain;
import org.chancery.features.city.twin.CityDomains;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityState;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.features.city.twin.ngsi.NgsiVocabulary;

/**
 * Assigns a {@link ReadingQuality} to each reading. A value is corroborated if it lies between its
 * {@linkplain CityVocabulary#NEIGHBOURS neighbours'} values or near one of them. A jam that one neighbour also sees is
 * trusted, while an uncorroborated value is suspect from the first reading. Keeps a few numbers per attribute. Not
 * thread-safe.
 */
public final class ReadingQualityAssessor {

    /** A neighbour's value stays usable for three of its periods, and at least this long. */
    private static final long FRESH_MILLIS = Duration.ofMinutes(5).toMillis();

    private final Function<String, Optional<CityEntity>> entities;
    private final Function<String, Map<String, SensorReading>> reported;
    private final Supplier<CityDomains> domains;
    private final Map<String, Map<String, SeriesQualityState>> seriesByDevice = new HashMap<>();

    /** Creates an assessor that resumes from the current readings. */
    public ReadingQualityAssessor(CityState city) {
        this.entities = city::entity;
        this.reported = city::reported;
        this.domains = city::domains;
    }

    /** Creates an assessor for a city with the built-in domains and no earlier readings. */
    public ReadingQualityAssessor(Collection<CityEntity> city) {
        Map<String, CityEntity> byId = new HashMap<>();
        city.forEach(entity -> byId.put(entity.id(), entity));
        this.entities = id -> Optional.ofNullable(byId.get(id));
        this.reported = id -> Map.of();
        this.domains = () -> CityDomains.BUILT_IN;
    }

    /**
     * Assesses readings. Those passed together corroborate each other, regardless of their order.
     *
     * @param readings in sending order per device; already rejected ones stay rejected
     * @return the readings in the same order, with their quality set
     */
    public List<SensorReading> assess(List<SensorReading> readings) {
        List<SensorReading> assessed = new ArrayList<>(readings.size());
        List<Candidate> group = new ArrayList<>();
        Set<SeriesQualityState> inGroup = new HashSet<>();
        for (SensorReading reading : readings) {
            CityEntity device = entities.apply(reading.device()).orElse(null);
            SeriesQualityState series = device == null ? null : series(device, reading.attribute());
            if (series != null && !inGroup.add(series)) {
                assessGroup(group, assessed);
                inGroup = new HashSet<>(Set.of(series));
            }
            group.add(record(reading, device, series));
        }
        assessGroup(group, assessed);
        return assessed;
    }

    /** @param series null if the quality is already final */
    private record Candidate(SensorReading reading, CityEntity device, SeriesQualityState series) {}

    /** The ranges of the city's own terms hold for every type, and any other only for the types that declare it. */
    private boolean isPossible(SensorReading reading, CityEntity device) {
        CityDomains declared = domains.get();
        boolean applies = NgsiVocabulary.READINGS.contains(reading.attribute())
                || device != null
                        && declared.reading(device.type(), reading.attribute()).isPresent();
        return !applies || declared.attribute(reading.attribute()).orElseThrow().isPossible(reading.value());
    }

    private Candidate record(SensorReading reading, CityEntity device, SeriesQualityState series) {
        if (reading.quality().verdict() == ReadingQuality.Verdict.REJECT) {
            return new Candidate(reading, device, null);
        }
        if (!isPossible(reading, device)) {
            return new Candidate(withQuality(reading, ReadingQuality.IMPOSSIBLE), device, null);
        }
        if (series == null) {
            return new Candidate(withQuality(reading, ReadingQuality.TRUSTED), device, null);
        }
        double value = (Double) reading.value();
        // The next reading is compared with this one, so a replaced meter becomes trusted again.
        boolean backwards = reading.attribute().equals(CityVocabulary.ENERGY) && value < series.value();
        series.record(reading.at().toEpochMilli(), value);
        return backwards
                ? new Candidate(withQuality(reading, ReadingQuality.IMPOSSIBLE), device, null)
                : new Candidate(reading, device, series);
    }

    private void assessGroup(List<Candidate> group, List<SensorReading> assessed) {
        for (Candidate candidate : group) {
            if (candidate.series() == null) {
                assessed.add(candidate.reading());
            } else {
                candidate.series().setQuality(classify(candidate));
                assessed.add(withQuality(candidate.reading(), candidate.series().quality()));
            }
        }
        group.clear();
    }

    private ReadingQuality classify(Candidate candidate) {
        SeriesQualityState own = candidate.series();
        List<SeriesQualityState> neighbours = comparableNeighbours(candidate);
        if (isStuck(candidate) && neighbours.stream().noneMatch(other -> other.value() == own.value())) {
            return ReadingQuality.STUCK;
        }
        if (neighbours.isEmpty()) { // a suspect device must not become trusted just because its neighbours fall silent
            return own.quality() == ReadingQuality.STUCK
                            || candidate
                                    .device()
                                    .links(CityVocabulary.NEIGHBOURS)
                                    .isEmpty()
                    ? ReadingQuality.TRUSTED
                    : own.quality();
        }
        double min = Double.MAX_VALUE;
        double max = -Double.MAX_VALUE;
        for (SeriesQualityState other : neighbours) {
            min = Math.min(min, other.value());
            max = Math.max(max, other.value());
        }
        double nearest = Math.clamp(own.value(), min, max);
        double excess = own.value() - nearest;
        double level = Math.max(own.value(), nearest);
        boolean disagrees = own.profile()
                .agreement()
                .filter(tolerance -> Math.abs(excess) > tolerance.at(level))
                .isPresent();
        if (disagrees && own.quality() != ReadingQuality.DRIFTING) {
            return ReadingQuality.NEIGHBOURS_DISAGREE;
        }
        boolean drifts = own.profile()
                .drift()
                .filter(drift -> own.updateDrift(drift, nearest))
                .isPresent();
        return drifts
                ? ReadingQuality.DRIFTING
                : disagrees ? ReadingQuality.NEIGHBOURS_DISAGREE : ReadingQuality.TRUSTED;
    }

    /** Detects a stuck sensor. An empty road or a switched-off load can correctly report the same value for hours. */
    private boolean isStuck(Candidate candidate) {
        CityEntity device = candidate.device();
        if (!candidate.series().isFrozen()) {
            return false;
        }
        return switch (device.type()) {
            case CityVocabulary.DETECTOR -> {
                SeriesQualityState occupancy = series(device, CityVocabulary.OCCUPANCY);
                yield occupancy.isFrozen() && occupancy.value() > 0;
            }
            case CityVocabulary.METER -> { // a steady load is not stuck while the energy total keeps rising
                SeriesQualityState energy = series(device, CityVocabulary.ENERGY);
                yield series(device, CityVocabulary.POWER).hasBeenActive()
                        && (energy.isFrozen() || Double.isNaN(energy.value()));
            }
            default ->
                !candidate
                        .series()
                        .profile()
                        .idle()
                        .equals(Optional.of(candidate.series().value()));
        };
    }

    private List<SeriesQualityState> comparableNeighbours(Candidate candidate) {
        List<String> ids = candidate.device().links(CityVocabulary.NEIGHBOURS);
        List<SeriesQualityState> comparable = new ArrayList<>(ids.size());
        long at = candidate.reading().at().toEpochMilli();
        for (String id : ids) {
            CityEntity other = entities.apply(id).orElse(null);
            SeriesQualityState series =
                    other == null ? null : series(other, candidate.reading().attribute());
            if (series != null
                    && series != candidate.series()
                    && (!other.isPersonal()
                            || candidate.device().isPersonal()) // the quality leaks information about neighbours
                    && series.quality() != ReadingQuality.STUCK
                    && series.hasValueNear(at, freshMillis(other))) {
                comparable.add(series);
            }
        }
        return comparable;
    }

    private static long freshMillis(CityEntity device) {
        return device.value(CityVocabulary.PERIOD).orElse(null) instanceof Number seconds
                ? Math.max(FRESH_MILLIS, 3_000 * seconds.longValue())
                : FRESH_MILLIS;
    }

    /** Returns the series state, or null for an attribute without a quality profile. */
    private SeriesQualityState series(CityEntity device, String attribute) {
        CityDomain.Quality profile = domains.get()
                .reading(device.type(), attribute)
                .flatMap(CityDomain.Reading::quality)
                .orElse(null);
        if (profile == null) {
            return null;
        }
        return seriesByDevice
                .computeIfAbsent(device.id(), id -> new HashMap<>(4))
                .compute(attribute, (name, known) -> {
                    if (known != null && known.profile().equals(profile)) {
                        return known;
                    }
                    SeriesQualityState series = new SeriesQualityState(profile);
                    SensorReading last = reported.apply(device.id()).get(name);
                    if (last != null) {
                        last.number().ifPresent(number -> series.resume(last, number));
                    }
                    return series;
                });
    }

    private static SensorReading withQuality(SensorReading reading, ReadingQuality quality) {
        return reading.quality() == quality
                ? reading
                : new SensorReading(
                        reading.device(),
                        reading.attribute(),
                        reading.at(),
                        reading.value(),
                        reading.sequence(),
                        quality);
    }
}
