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

/** A device under watch: says which of its readings and faults count under which rule. */
final class Device {

    private final Map<Rule, Row> rows = new EnumMap<>(Rule.class);

    /** Each is made when it first has something to count. */
    private final Map<Rule, Track> tracks = new EnumMap<>(Rule.class);

    private final ZoneId zone;
    private Entity entity;
    private Instant heard;
    private Reading position;
    private Reading count;

    Device(ZoneId zone) {
        this.zone = zone;
    }

    /** It is this from now on. What was seen under rules that watch it still stays. */
    void describe(Entity described, List<Row> ofItsType) {
        entity = described;
        rows.clear();
        ofItsType.stream().filter(row -> row.rule().watches(described)).forEach(row -> rows.put(row.rule(), row));
        tracks.values().removeIf(track -> track.row != rows.get(track.row.rule()));
    }

    /** The same, with nothing seen. */
    Device afresh() {
        Device other = new Device(zone);
        other.describe(entity, List.copyOf(rows.values()));
        return other;
    }

    /** @param changed is told of each track that has to be judged again */
    void see(Reading reading, Instant now, Consumer<Track> changed) {
        if (reading.quality() == Quality.LATE) {
            return; // no sign of life either, or a gateway that holds all back would blind the rules unnoticed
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
            case SEALED -> {} // that it was heard is all that a rule may know
            case CLOCK_SHIFTED -> {} // its fault is counted, whose time is the node's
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

    /** A count below the last one is rejected as impossible; here it has a rule of its own. */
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

    /** A lamp that was switched on should burn at any hour, and one that was switched off at none. */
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

    /** Empty unless this rule watches it. */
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

    /** Null if it has never reported, and so cannot be missed. */
    Instant heard() {
        return heard;
    }

    Duration period() {
        return entity.value(Terms.PERIOD).orElse(null) instanceof Number seconds
                ? Duration.ofSeconds(seconds.intValue())
                : Duration.ZERO;
    }
}
