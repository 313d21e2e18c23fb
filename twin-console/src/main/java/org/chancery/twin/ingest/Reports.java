package org.chancery.twin.ingest;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.chancery.twin.Event;
import org.chancery.twin.Fault;
import org.chancery.twin.IntakeConfig;
import org.chancery.twin.Mirror;
import org.chancery.twin.Quality;
import org.chancery.twin.Reading;
import org.chancery.twin.ingest.Inbox.Parcel;
import org.chancery.twin.ingest.Keyring.Holder;
import org.chancery.twin.quality.Assessor;

/** Converts authenticated reports to readings. Not thread-safe; valid only while this node leads. */
final class Reports {

    private static final Pattern ATTRIBUTE = Pattern.compile("(?!id$|type$)[A-Za-z][A-Za-z0-9_]{0,39}");
    private static final int MOST_ATTRIBUTES = 32;
    private static final int LONGEST_TEXT = 200;

    private final Mirror mirror;
    private final Faults faults;
    private final Timing timing;
    private final Sequences sequences;
    private final Assessor assessor;
    private final Map<String, Set<String>> attributes = new HashMap<>();

    Reports(Mirror mirror, Faults faults, IntakeConfig config) {
        this.mirror = mirror;
        this.faults = faults;
        this.timing = new Timing(config.skew());
        this.sequences = new Sequences(
                mirror,
                faults,
                config.broker() instanceof IntakeConfig.Embedded ? Fault.Kind.REPLAY : Fault.Kind.REPEATED);
        this.assessor = new Assessor(mirror.now());
    }

    /** Records that the twin itself has delayed messages until now. */
    void heldUpUntil(Instant now) {
        timing.heldUpUntil(now);
    }

    void hearClock(Holder device, Line clock, Parcel parcel) {
        timing.hearClock(device, clock, parcel.arrived());
    }

    /** Returns the report's readings, not yet {@linkplain #assess assessed}; empty if it is invalid or a duplicate. */
    List<Reading> read(Holder device, Line report, Parcel parcel) {
        if (mirror.now().entity(device.id()).isEmpty()) { // without an entity, it is unknown whether the data is personal
            faults.note(device.id(), Fault.Kind.UNKNOWN_DEVICE, 1, Map.of("why", "not-described"));
            return List.of();
        }
        Map<String, Object> values = report.content().orElse(Map.of());
        if (report.number() < 1 || report.number() >= Sequences.UNDER_ONE_KEY || !fit(device.id(), values)) {
            faults.note(device.id(), Fault.Kind.MALFORMED, 1, Map.of("why", "values", "number", "" + report.number()));
            return List.of();
        }
        if (!sequences.admits(device, report.number(), parcel)) {
            return List.of();
        }
        Quality quality = timing.of(device, report, parcel.arrived(), sequences.follows(device, report.time()));
        if (!quality.isTimely()) {
            Duration ahead = Duration.between(parcel.arrived(), report.time());
            Fault.Kind kind = quality == Quality.LATE ? Fault.Kind.LATE : Fault.Kind.CLOCK_SHIFT;
            faults.note(device.id(), kind, 1, Map.of("seconds", "" + ahead.toSeconds()));
        }
        List<Reading> readings = new ArrayList<>(values.size());
        values.forEach((attribute, value) -> readings.add(new Reading(
                device.id(),
                attribute,
                report.time(),
                value instanceof Number number ? (Object) number.doubleValue() : value,
                Sequences.sequence(device, report.number()),
                quality)));
        return readings;
    }

    List<Reading> assess(List<Reading> readings) {
        return assessor.assess(readings);
    }

    /** See {@link Sequences#marks}. */
    List<Event> marks(List<Reading> assessed) {
        return sequences.marks(assessed);
    }

    /** Validates values and limits the attributes per device, since each uses memory on every node permanently. */
    private boolean fit(String device, Map<String, Object> values) {
        if (values.isEmpty() || !values.values().stream().allMatch(Reports::isValue)) {
            return false;
        }
        Set<String> known = attributes.computeIfAbsent(
                device, id -> new HashSet<>(mirror.now().reported(id).keySet()));
        if (known.containsAll(values.keySet())) {
            return true;
        }
        Set<String> all = new HashSet<>(known);
        all.addAll(values.keySet());
        return all.size() <= MOST_ATTRIBUTES
                && values.keySet().stream().allMatch(ATTRIBUTE.asMatchPredicate())
                && known.addAll(all);
    }

    private static boolean isValue(Object value) {
        return value instanceof Number number && Double.isFinite(number.doubleValue())
                || value instanceof String text
                        && text.length() <= LONGEST_TEXT
                        && text.codePoints().allMatch(Reports::isPrintable);
    }

    private static boolean isPrintable(int character) {
        return !Character.isISOControl(character) && Character.getType(character) != Character.SURROGATE;
    }
}
