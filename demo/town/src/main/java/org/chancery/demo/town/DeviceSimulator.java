package org.chancery.demo.town;

import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.DeviceUplink.Report;
import org.chancery.features.city.twin.PlanCommand;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.features.city.twin.TrafficControl;

/** Simulates the city's devices: their reporting schedule, measurements and response to commands. Not thread-safe. */
final class DeviceSimulator {

    /**
     * The state from which a simulation resumes.
     *
     * @param createdAt the start time of the weather model
     * @param reported the latest readings, by device
     */
    record InitialState(Instant createdAt, Function<String, Map<String, SensorReading>> reported) {}

    final TrafficSource traffic;

    private final AirQualityModel air;
    private final ElectricityModel power;
    private final DeviceFaultInjector faults;
    private final Map<String, CityEntity> devices = new LinkedHashMap<>();

    /** The index of the last period in which each device reported. */
    private final Map<String, Long> lastReportedPeriod = new HashMap<>();

    /** When each device that follows a plan returns to normal. */
    private final Map<String, Instant> planEnds = new TreeMap<>();

    DeviceSimulator(
            long seed,
            List<CityEntity> entities,
            TrafficSource traffic,
            DeviceFaultInjector faults,
            Instant createdAt) {
        this.traffic = traffic;
        this.faults = faults;
        entities.stream().filter(CityGenerator::isDevice).forEach(it -> devices.put(it.id(), it));
        air = new AirQualityModel(seed, createdAt, entities);
        power = new ElectricityModel(seed, entities, lamp -> faults.isActive(new FaultInjection.LampFailed(lamp)));
    }

    /** Restores settings and meter totals, since real devices would keep them across a failover. */
    void resume(InitialState initial) {
        for (CityEntity device : devices.values()) {
            for (SensorReading last : initial.reported.apply(device.id()).values()) {
                if (last.value() instanceof String setting) {
                    set(device, last.attribute(), setting);
                } else if (last.attribute().equals(CityVocabulary.ENERGY)) {
                    last.number().ifPresent(kwh -> power.resume(device.id(), last.at(), kwh));
                }
            }
        }
    }

    List<Report> step(ZonedDateTime now) {
        endExpiredPlans(now.toInstant());
        traffic.step();
        air.step(now);
        List<Report> reports = new ArrayList<>();
        for (CityEntity device : devices.values()) {
            Long period = Math.floorDiv(now.toEpochSecond() + phase(device), (long) CityGenerator.period(device));
            if (!period.equals(lastReportedPeriod.put(device.id(), period))) {
                faults.apply(new Report(device.id(), now.toInstant(), measure(device, now)))
                        .filter(report -> !report.values().isEmpty())
                        .ifPresent(reports::add);
            }
        }
        return reports;
    }

    private void endExpiredPlans(Instant now) {
        for (String id : List.copyOf(planEnds.keySet())) {
            if (!planEnds.get(id).isAfter(now)) {
                TrafficControl control = TrafficControl.of(devices.get(id)).orElseThrow();
                set(devices.get(id), control.attribute(), control.normalValue());
                lastReportedPeriod.remove(id);
            }
        }
    }

    /**
     * Returns the reporting offset. Neighbours report together so they can corroborate each other; the rest are spread
     * evenly.
     */
    private static int phase(CityEntity device) {
        return device.links(CityVocabulary.NEIGHBOURS).isEmpty() ? device.id().hashCode() : 0;
    }

    private Map<String, Object> measure(CityEntity device, ZonedDateTime now) {
        return switch (device.type()) {
            case CityVocabulary.AIR_STATION -> air.readStation(device, now, faults.smog());
            case CityVocabulary.POST -> air.readPost(device.id());
            case CityVocabulary.LAMP -> power.readLamp(device.id(), now);
            case CityVocabulary.METER -> power.readMeter(device, now);
            default -> traffic.reading(device.id());
        };
    }

    /** Applies a command. Whatever the result, the device reports its state in the next step. */
    Optional<String> applyCommand(String id, String attribute, String value) {
        CityEntity device = devices.get(id);
        if (device == null) {
            return Optional.of("unsupported");
        }
        lastReportedPeriod.remove(id);
        return faults.isActive(new FaultInjection.Rejecting(id))
                ? Optional.of("refused")
                : set(device, attribute, value);
    }

    private Optional<String> set(CityEntity device, String attribute, String value) {
        String id = device.id();
        if (TrafficControl.of(device)
                .filter(control -> control.attribute().equals(attribute))
                .isPresent()) {
            Optional<String> refusal = traffic.set(id, value);
            if (refusal.isEmpty()) {
                planEnds.compute(
                        id,
                        (_, _) ->
                                PlanCommand.parse(value).map(PlanCommand::until).orElse(null));
            }
            return refusal;
        }
        if (device.type().equals(CityVocabulary.POST)
                && attribute.equals(CityVocabulary.REGIME)
                && AirQualityModel.REGIMES.contains(value)) {
            air.setRegime(id, value);
            return Optional.empty();
        }
        if (device.type().equals(CityVocabulary.LAMP)
                && attribute.equals(CityVocabulary.SWITCH)
                && ElectricityModel.SWITCHES.contains(value)) {
            power.setSwitch(id, value);
            return Optional.empty();
        }
        return Optional.of("unsupported");
    }
}
