package org.chancery.twin.work;

import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.chancery.engine.Alerts;
import org.chancery.engine.ControlRoom;
import org.chancery.engine.Dispatch;
import org.chancery.twin.Entity;
import org.chancery.twin.Fault;
import org.chancery.twin.Mirror;
import org.chancery.twin.Quality;
import org.chancery.twin.Reading;
import org.chancery.twin.Terms;

/**
 * Diagnoses devices and opens inspection cases. For a household device, it uses only message faults and the alert,
 * never readings.
 */
record Equipment(Mirror mirror, Holds holds, ControlRoom room, Clock clock) {

    private static final String WELL = "none";
    private static final int MOST_FAULTS = 1_000;

    /** A device counts as silent only after missing this many reports. */
    private static final int PERIODS = 3;

    /** Excludes gaps and overload, which are problems of the network or the twin, not of the device. */
    private static final List<Fault.Kind> WORST_FIRST =
            List.of(Fault.Kind.FORGED, Fault.Kind.REPLAY, Fault.Kind.CLOCK_SHIFT, Fault.Kind.MALFORMED);

    Map<String, Object> read(Step step) {
        Entity device = step.subjectIn(mirror.now());
        Span window = window(step, device);
        String ailment = ailment(device, window);
        Map<String, Object> told = new HashMap<>(Map.of(
                "kind", device.type(),
                "household", mirror.isPersonal(device.id()),
                "held", holds.isHeldByAnother("inspection", step),
                "ailment", ailment,
                "alertStands", alertStands(step)));
        if (!mirror.isPersonal(device.id())) { // the name of a household device would reveal a home address
            told.put(Dispatch.PLACE, Step.nameOf(device));
        }
        if (!ailment.equals(WELL)) {
            trusted(device, window).ifPresent(share -> told.put("trustedBefore", share));
        }
        return told;
    }

    /**
     * Rechecks a device, and reports the effect if its readings were the problem. A removed device counts as healthy.
     */
    Map<String, Object> check(Step step) {
        Map<String, Object> told = new HashMap<>(Map.of("ailment", WELL, "alertStands", alertStands(step)));
        mirror.now().entity(step.subject()).ifPresent(device -> {
            Span window = window(step, device);
            told.put("ailment", ailment(device, window));
            step.number("trustedBefore")
                    .ifPresent(before -> trusted(device, window)
                            .ifPresent(after -> told.putAll(Step.effect("trusted", before.doubleValue(), after))));
        });
        return told;
    }

    /** Opens one case for each of {@code failedDevices}. Idempotent. */
    Map<String, Object> openInspections(Step step) {
        List<String> numbers = new ArrayList<>();
        for (String device : step.text("failedDevices").lines().toList()) {
            String key = step.job().id() + "/" + device;
            Map<String, Object> facts = Map.of(
                    Dispatch.SUBJECT,
                    device,
                    "alert",
                    "",
                    "evidence",
                    "",
                    "rule",
                    "not-applied",
                    "priority",
                    Long.valueOf(step.property("priority")),
                    "value",
                    0.0,
                    "threshold",
                    0.0,
                    "reason",
                    "");
            room.dispatch().open(ControlRoom.TWIN, step.property("service"), facts, key);
            room.dispatch().caseOf(ControlRoom.TWIN, key).ifPresent(numbers::add);
        }
        return Map.of("inspections", String.join(", ", numbers));
    }

    private boolean alertStands(Step step) {
        String alert = step.text("alert");
        return !alert.isEmpty() && room.alerts().alert(ControlRoom.TWIN, alert).state() != Alerts.State.CLEARED;
    }

    private Span window(Step step, Entity device) {
        Duration least = period(device).orElse(Duration.ZERO).multipliedBy(PERIODS);
        Duration asked = step.duration("window");
        return Span.last(asked.compareTo(least) < 0 ? least : asked, clock);
    }

    private static Optional<Duration> period(Entity device) {
        return device.value(Terms.PERIOD).orElse(null) instanceof Number seconds && seconds.longValue() > 0
                ? Optional.of(Duration.ofSeconds(seconds.longValue()))
                : Optional.empty();
    }

    private String ailment(Entity device, Span window) {
        List<Fault.Kind> faults = mirror.faults(device.id(), window.from(), window.until(), MOST_FAULTS).stream()
                .map(Fault::kind)
                .toList();
        return WORST_FIRST.stream()
                .filter(faults::contains)
                .findFirst()
                .map(Equipment::code)
                .orElseGet(() -> mirror.isPersonal(device.id()) ? WELL : ofReadings(device, readings(device, window)));
    }

    private static String ofReadings(Entity device, List<Reading> all) {
        List<Reading> readings =
                all.stream().filter(one -> one.quality() != Quality.LATE).toList();
        return readings.stream()
                .filter(reading -> reading.quality() != Quality.TRUSTED)
                .max(Comparator.comparing(Reading::at))
                .map(reading ->
                        code(reading.quality() == Quality.CLOCK_SHIFTED ? Fault.Kind.CLOCK_SHIFT : reading.quality()))
                .orElse(readings.isEmpty() && period(device).isPresent() ? "silent" : WELL);
    }

    /** Returns the percentage of expected reports that arrived and were fully trusted. */
    private Optional<Double> trusted(Entity device, Span window) {
        return period(device).filter(period -> !mirror.isPersonal(device.id())).map(period -> {
            Collection<Boolean> reports = readings(device, window).stream()
                    .collect(Collectors.toMap(
                            Reading::at, reading -> reading.quality() == Quality.TRUSTED, Boolean::logicalAnd))
                    .values();
            long due = Duration.between(window.from(), window.until()).dividedBy(period);
            return Step.rounded(
                    100.0 * reports.stream().filter(sound -> sound).count() / Math.max(due, reports.size()));
        });
    }

    private List<Reading> readings(Entity device, Span window) {
        return mirror.now().reported(device.id()).keySet().stream()
                .flatMap(attribute -> window.readings(mirror, device.id(), attribute).stream())
                .toList();
    }

    private static String code(Enum<?> reason) {
        return reason.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
