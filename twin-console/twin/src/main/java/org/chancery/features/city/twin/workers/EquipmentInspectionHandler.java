package org.chancery.features.city.twin.workers;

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
import org.chancery.engine.api.Actor;
import org.chancery.features.alerts.AlertService;
import org.chancery.features.city.api.CityCaseService;
import org.chancery.features.city.api.CityServices;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.IngestFault;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.features.city.twin.ReadingWindow;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.features.city.twin.TwinReadModel;

/**
 * Diagnoses devices and opens inspection cases. For a household device, it uses only message faults and the alert,
 * never readings.
 */
record EquipmentInspectionHandler(TwinReadModel readModel, CaseSubjectLocks locks, CityServices services, Clock clock) {

    private static final String HEALTHY = "none";
    private static final int MAX_FAULTS = 1_000;

    /** A device counts as silent only after missing this many reports. */
    private static final int MAX_MISSED_REPORTS = 3;

    /** Excludes gaps and overload, which are problems of the network or the twin, not of the device. */
    private static final List<IngestFault.Kind> FAULTS_BY_SEVERITY = List.of(
            IngestFault.Kind.FORGED, IngestFault.Kind.REPLAY, IngestFault.Kind.CLOCK_SHIFT, IngestFault.Kind.MALFORMED);

    Map<String, Object> read(TwinJobContext context) {
        CityEntity device = context.requireSubjectEntity(readModel.now());
        ReadingWindow window = window(context, device);
        String diagnosis = diagnose(device, window);
        Map<String, Object> variables = new HashMap<>(Map.of(
                "kind", device.type(),
                "household", readModel.isPersonal(device.id()),
                "held", locks.acquireOrDetectConflict("inspection", context),
                "ailment", diagnosis,
                "alertStands", isAlertActive(context)));
        if (!readModel.isPersonal(device.id())) { // the name of a household device would reveal a home address
            variables.put(CityCaseService.PLACE, TwinJobContext.nameOf(device));
        }
        if (!diagnosis.equals(HEALTHY)) {
            trustedPercentage(device, window).ifPresent(share -> variables.put("trustedBefore", share));
        }
        return variables;
    }

    /**
     * Rechecks a device, and reports the effect if its readings were the problem. A removed device counts as healthy.
     */
    Map<String, Object> check(TwinJobContext context) {
        Map<String, Object> variables =
                new HashMap<>(Map.of("ailment", HEALTHY, "alertStands", isAlertActive(context)));
        readModel.now().entity(context.subject()).ifPresent(device -> {
            ReadingWindow window = window(context, device);
            variables.put("ailment", diagnose(device, window));
            context.number("trustedBefore")
                    .ifPresent(before -> trustedPercentage(device, window)
                            .ifPresent(after -> variables.putAll(
                                    TwinJobContext.effectVariables("trusted", before.doubleValue(), after))));
        });
        return variables;
    }

    /** Opens one case for each of {@code failedDevices}. Idempotent. */
    Map<String, Object> openInspections(TwinJobContext context) {
        List<String> numbers = new ArrayList<>();
        for (String device : context.text("failedDevices").lines().toList()) {
            String key = context.job().id() + "/" + device;
            Map<String, Object> caseVariables = Map.of(
                    CityCaseService.SUBJECT,
                    device,
                    "alert",
                    "",
                    "evidence",
                    "",
                    "rule",
                    "not-applied",
                    "priority",
                    Long.valueOf(context.property("priority")),
                    "value",
                    0.0,
                    "threshold",
                    0.0,
                    "reason",
                    "");
            services.cityCases().open(Actor.TWIN, context.property("service"), caseVariables, key);
            services.cityCases().findCaseNumber(Actor.TWIN, key).ifPresent(numbers::add);
        }
        return Map.of("inspections", String.join(", ", numbers));
    }

    private boolean isAlertActive(TwinJobContext context) {
        String alert = context.text("alert");
        return !alert.isEmpty() && services.alerts().get(Actor.TWIN, alert).state() != AlertService.State.CLEARED;
    }

    private ReadingWindow window(TwinJobContext context, CityEntity device) {
        Duration minimum = period(device).orElse(Duration.ZERO).multipliedBy(MAX_MISSED_REPORTS);
        Duration requested = context.duration("window");
        return ReadingWindow.last(requested.compareTo(minimum) < 0 ? minimum : requested, clock);
    }

    private static Optional<Duration> period(CityEntity device) {
        return device.value(CityVocabulary.PERIOD).orElse(null) instanceof Number seconds && seconds.longValue() > 0
                ? Optional.of(Duration.ofSeconds(seconds.longValue()))
                : Optional.empty();
    }

    private String diagnose(CityEntity device, ReadingWindow window) {
        List<IngestFault.Kind> faults =
                readModel.faults(device.id(), window.from(), window.until(), MAX_FAULTS).stream()
                        .map(IngestFault::kind)
                        .toList();
        return FAULTS_BY_SEVERITY.stream()
                .filter(faults::contains)
                .findFirst()
                .map(EquipmentInspectionHandler::toCode)
                .orElseGet(() -> readModel.isPersonal(device.id())
                        ? HEALTHY
                        : diagnoseReadings(device, readings(device, window)));
    }

    private static String diagnoseReadings(CityEntity device, List<SensorReading> all) {
        List<SensorReading> readings =
                all.stream().filter(one -> one.quality() != ReadingQuality.LATE).toList();
        return readings.stream()
                .filter(reading -> reading.quality() != ReadingQuality.TRUSTED)
                .max(Comparator.comparing(SensorReading::at))
                .map(reading -> toCode(
                        reading.quality() == ReadingQuality.CLOCK_SHIFTED
                                ? IngestFault.Kind.CLOCK_SHIFT
                                : reading.quality()))
                .orElse(readings.isEmpty() && period(device).isPresent() ? "silent" : HEALTHY);
    }

    /** Returns the percentage of expected reports that arrived and were fully trusted. */
    private Optional<Double> trustedPercentage(CityEntity device, ReadingWindow window) {
        return period(device)
                .filter(period -> !readModel.isPersonal(device.id()))
                .map(period -> {
                    Collection<Boolean> reports = readings(device, window).stream()
                            .collect(Collectors.toMap(
                                    SensorReading::at,
                                    reading -> reading.quality() == ReadingQuality.TRUSTED,
                                    Boolean::logicalAnd))
                            .values();
                    long expected =
                            Duration.between(window.from(), window.until()).dividedBy(period);
                    return TwinJobContext.round(100.0
                            * reports.stream().filter(trusted -> trusted).count()
                            / Math.max(expected, reports.size()));
                });
    }

    private List<SensorReading> readings(CityEntity device, ReadingWindow window) {
        return readModel.now().reported(device.id()).keySet().stream()
                .flatMap(attribute -> window.readings(readModel, device.id(), attribute).stream())
                .toList();
    }

    private static String toCode(Enum<?> reason) {
        return reason.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
