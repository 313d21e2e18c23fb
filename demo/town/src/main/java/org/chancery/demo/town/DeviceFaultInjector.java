package org.chancery.demo.town;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CopyOnWriteArrayList;
import org.chancery.features.city.twin.DeviceUplink.Report;

/** Holds the active injected faults. Any thread may add or remove them, but only one at a time may apply them. */
final class DeviceFaultInjector {

    private final List<FaultInjection> active = new CopyOnWriteArrayList<>();
    private final Map<FaultInjection, Map<String, Object>> frozen = new HashMap<>();

    AutoCloseable inject(FaultInjection fault) {
        active.add(fault);
        return () -> active.remove(fault);
    }

    boolean isActive(FaultInjection fault) {
        return active.contains(fault);
    }

    /** Returns the index of the most recently injected smog. */
    OptionalInt smog() {
        return active.stream()
                .filter(FaultInjection.Smog.class::isInstance)
                .mapToInt(it -> ((FaultInjection.Smog) it).aqi())
                .reduce((older, newer) -> newer);
    }

    /** Applies the active faults to a report; empty if the device is silenced. */
    Optional<Report> apply(Report original) {
        frozen.keySet().retainAll(active);
        String device = original.device();
        Report report = original;
        for (FaultInjection fault : active) {
            switch (fault) {
                case FaultInjection.Silent it
                when it.device().equals(device) -> {
                    return Optional.empty();
                }
                case FaultInjection.ClockShifted it
                when it.device().equals(device) ->
                    report = new Report(device, report.at().plus(it.by()), report.values());
                case FaultInjection.Stuck it
                when it.device().equals(device) ->
                    report = new Report(device, report.at(), frozen.computeIfAbsent(it, first -> original.values()));
                case FaultInjection.Spoofed it when it.device().equals(device) -> report = spoof(report, it.values());
                default -> {}
            }
        }
        return Optional.of(report);
    }

    private static Report spoof(Report report, Map<String, Double> spoofedValues) {
        Map<String, Object> values = new LinkedHashMap<>(report.values());
        spoofedValues.forEach((attribute, spoofed) -> values.put(
                attribute,
                SensorNoise.round(
                        spoofed
                                * (1
                                        + 0.02
                                                * SensorNoise.noise(
                                                        attribute.hashCode(),
                                                        report.at().getEpochSecond())),
                        2)));
        return new Report(report.device(), report.at(), values);
    }
}
