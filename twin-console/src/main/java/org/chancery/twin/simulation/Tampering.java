package org.chancery.twin.simulation;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CopyOnWriteArrayList;
import org.chancery.twin.Mischief;
import org.chancery.twin.Uplink.Report;

/** Holds the active injected faults. Any thread may add or remove them, but only one at a time may apply them. */
final class Tampering {

    private final List<Mischief> all = new CopyOnWriteArrayList<>();
    private final Map<Mischief, Map<String, Object>> frozen = new HashMap<>();

    AutoCloseable begin(Mischief mischief) {
        all.add(mischief);
        return () -> all.remove(mischief);
    }

    boolean has(Mischief mischief) {
        return all.contains(mischief);
    }

    /** Returns the index of the most recently injected smog. */
    OptionalInt smog() {
        return all.stream()
                .filter(Mischief.Smog.class::isInstance)
                .mapToInt(it -> ((Mischief.Smog) it).aqi())
                .reduce((older, newer) -> newer);
    }

    /** Applies the active faults to a report; empty if the device is silenced. */
    Optional<Report> bend(Report truth) {
        frozen.keySet().retainAll(all);
        String device = truth.device();
        Report report = truth;
        for (Mischief mischief : all) {
            switch (mischief) {
                case Mischief.Silent it
                when it.device().equals(device) -> {
                    return Optional.empty();
                }
                case Mischief.ClockShifted it
                when it.device().equals(device) ->
                    report = new Report(device, report.at().plus(it.by()), report.values());
                case Mischief.Stuck it
                when it.device().equals(device) ->
                    report = new Report(device, report.at(), frozen.computeIfAbsent(it, first -> truth.values()));
                case Mischief.Spoofed it when it.device().equals(device) -> report = spoof(report, it.values());
                default -> {}
            }
        }
        return Optional.of(report);
    }

    private static Report spoof(Report report, Map<String, Double> lies) {
        Map<String, Object> values = new LinkedHashMap<>(report.values());
        lies.forEach((attribute, lie) -> values.put(
                attribute,
                Digits.round(
                        lie
                                * (1
                                        + 0.02
                                                * Digits.noise(
                                                        attribute.hashCode(),
                                                        report.at().getEpochSecond())),
                        2)));
        return new Report(report.device(), report.at(), values);
    }
}
