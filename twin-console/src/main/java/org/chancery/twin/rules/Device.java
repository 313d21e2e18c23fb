package org.chancery.twin.rules;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.chancery.twin.Entity;
import org.chancery.twin.Fault;
import org.chancery.twin.Quality;
import org.chancery.twin.Reading;
import org.chancery.twin.Terms;

/** A monitored device. Routes its readings and faults to the rules that they count towards. */
final class Device {

    private final Map<Rule, Row> rows = new EnumMap<>(Rule.class);

    /** Created lazily, on first use. */
    private final Map<Rule, Track> tracks = new EnumMap<>(Rule.class);

    private final ZoneId zone;
    private Entity entity;
    private Instant heard;
    private Reading position;
    private Reading count;

    Device(ZoneId zone) {
        this.zone = zone;
    }

    /** Replaces the entity, keeping the state of the rules that still apply. */
    void describe(Entity described, List<Row> ofItsType) {
        entity = described;
        rows.clear();
        ofItsType.stream().filter(row -> row.rule().watches(described)).forEach(row -> rows.put(row.rule(), row));
        tracks.values().removeIf(track -> track.row != rows.get(track.row.rule()));
    }

    /** Returns a copy without any observed data. */
    Device afresh() {
        Device other = new Device(zone);
        other.describe(entity, List.copyOf(rows.values()));
        return other;
    }

    /** @param changed called for each tracker that must be re-evaluated */
    void see(Reading reading, Instant now, Consumer<Track> changed) {
        if (reading.quality() == Quality.LATE) {
            return; // not counted for liveness either, or a gateway that delays everything would silently disable the rules
        }
        hear(reading.at().isBefore(now) && reading.quality().isTimely() ? reading.at() : now, changed);
        if (hasFallen(reading, changed)) {
            return;
        }
        switch (reading.quality()) {
            case TRUSTED -> trusted(reading, changed);
            case NEIGHBOURS_DISAGREE -> count(Rule.SPOOFED, reading, changed);
            case DRIFTING -> count(Rule.DRIFTING, reading, changed);
            case STUCK -> count(Rule.STUCK, reading, changed);
            case IMPOSSIBLE -> count(Rule.IMPOSSIBLE, reading, changed);
            case SEALED -> {} // rules may use only the fact that the device reported
            case CLOCK_SHIFTED -> {} // counted through its fault, which has the node's time
        }
    }

    void see(Fault fault, Consumer<Track> changed) {
        if (fault.kind() == Fault.Kind.REPLAY) {
            add(Rule.REPLAYED, fault.at(), fault.count(), changed);
        } else if (fault.kind() == Fault.Kind.CLOCK_SHIFT) {
            hear(fault.at(), changed);
            add(Rule.CLOCK_SHIFTED, fault.at(), fault.count(), changed);
        }
    }

    private void hear(Instant at, Consumer<Track> changed) {
        if (heard == null || at.isAfter(heard)) {
            heard = at;
            track(Rule.SILENT).filter(Track::isTroubled).ifPresent(changed);
        }
    }

    private void trusted(Reading reading, Consumer<Track> changed) {
        if (reading.attribute().equals(Terms.SWITCH) && isNewer(reading, position)) {
            position = reading;
        }
        if (reading.value() instanceof Double value) {
            for (Row row : rows.values()) {
                if (row.rule() != Rule.METER_BACKWARDS && row.attribute().equals(reading.attribute())) {
                    add(row.rule(), reading.at(), value, changed);
                }
            }
        }
    }

    /** Detects a decreasing meter total. It is rejected as impossible, but has its own rule here. */
    private boolean hasFallen(Reading reading, Consumer<Track> changed) {
        if (!rows.containsKey(Rule.METER_BACKWARDS)
                || !reading.attribute().equals(Terms.ENERGY)
                || !reading.quality().isTimely()
                || !(reading.value() instanceof Double value && value >= 0)
                || !isNewer(reading, count)) {
            return false;
        }
        double fall = count == null ? 0 : (Double) count.value() - value;
        if (fall > 0 || reading.quality() != Quality.IMPOSSIBLE) {
            count = reading;
        }
        if (fall > 0) {
            add(Rule.METER_BACKWARDS, reading.at(), fall, changed);
        }
        return fall > 0;
    }

    private void add(Rule rule, Instant at, double amount, Consumer<Track> changed) {
        counting(rule, at).ifPresent(track -> {
            track.add(at, amount);
            changed.accept(track);
        });
    }

    private void count(Rule rule, Reading reading, Consumer<Track> changed) {
        counting(rule, reading.at()).ifPresent(track -> {
            track.count(reading.at());
            changed.accept(track);
        });
    }

    /**
     * Returns the tracker if the rule applies at this time. A lamp switched on should be lit at any hour, and one
     * switched off at none.
     */
    private Optional<Track> counting(Rule rule, Instant at) {
        Row row = rows.get(rule);
        if (row == null) {
            return Optional.empty();
        }
        boolean inHours = row.isAllDay() || row.covers(at.atZone(zone).getHour());
        Object switched = position == null ? "auto" : position.value();
        boolean counts = switch (rule) {
            case LAMP_DARK -> switched.equals("on") || switched.equals("auto") && inHours;
            case LAMP_BY_DAY -> !switched.equals("on") && inHours;
            default -> inHours;
        };
        return counts ? track(rule) : Optional.empty();
    }

    private static boolean isNewer(Reading reading, Reading last) {
        return last == null || reading.at().isAfter(last.at());
    }

    /** Returns the rule's tracker; empty if the rule does not apply to this device. */
    Optional<Track> track(Rule rule) {
        Row row = rows.get(rule);
        return Optional.ofNullable(row == null ? null : tracks.computeIfAbsent(rule, same -> new Track(this, row)));
    }

    boolean has(Track track) {
        return tracks.get(track.row.rule()) == track;
    }

    Collection<Track> tracks() {
        return tracks.values();
    }

    Collection<Row> rows() {
        return rows.values();
    }

    Entity entity() {
        return entity;
    }

    /**
     * Returns when the device was last seen. Null if it has never reported, in which case it cannot count as silent.
     */
    Instant heard() {
        return heard;
    }

    Duration period() {
        return entity.value(Terms.PERIOD).orElse(null) instanceof Number seconds
                ? Duration.ofSeconds(seconds.intValue())
                : Duration.ZERO;
    }
}
