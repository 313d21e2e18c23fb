package org.chancery.twin.simulation;

import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.chancery.twin.Entity;
import org.chancery.twin.Mischief;
import org.chancery.twin.Reading;
import org.chancery.twin.Terms;
import org.chancery.twin.Uplink.Report;

/** Simulates the city's devices: their reporting schedule, measurements and response to commands. Not thread-safe. */
final class Life {

    /**
     * The state from which a simulation resumes.
     *
     * @param founded the start time of the weather model
     * @param reported the latest readings, by device
     */
    record Past(Instant founded, Function<String, Map<String, Reading>> reported) {}

    final Traffic traffic;

    private final Air air;
    private final Mains mains;
    private final Tampering tampering;
    private final Map<String, Entity> devices = new LinkedHashMap<>();

    /** The index of the last period in which each device reported. */
    private final Map<String, Long> told = new HashMap<>();

    Life(long seed, List<Entity> town, Traffic traffic, Tampering tampering, Instant founded) {
        this.traffic = traffic;
        this.tampering = tampering;
        town.stream().filter(Town::isDevice).forEach(it -> devices.put(it.id(), it));
        air = new Air(seed, founded, town);
        mains = new Mains(seed, town, lamp -> tampering.has(new Mischief.LampFailed(lamp)));
    }

    /** Restores settings and meter totals, since real devices would keep them across a failover. */
    void resume(Past past) {
        for (Entity device : devices.values()) {
            for (Reading last : past.reported.apply(device.id()).values()) {
                if (last.value() instanceof String setting) {
                    set(device, last.attribute(), setting);
                } else if (last.attribute().equals(Terms.ENERGY)) {
                    last.number().ifPresent(kwh -> mains.resume(device.id(), last.at(), kwh));
                }
            }
        }
    }

    List<Report> step(ZonedDateTime now) {
        traffic.step();
        air.step(now);
        List<Report> reports = new ArrayList<>();
        for (Entity device : devices.values()) {
            Long period = Math.floorDiv(now.toEpochSecond() + phase(device), (long) Town.period(device));
            if (!period.equals(told.put(device.id(), period))) {
                tampering
                        .bend(new Report(device.id(), now.toInstant(), measure(device, now)))
                        .ifPresent(reports::add);
            }
        }
        return reports;
    }

    /**
     * Returns the reporting offset. Neighbours report together so they can corroborate each other; the rest are spread
     * evenly.
     */
    private static int phase(Entity device) {
        return device.links(Terms.NEIGHBOURS).isEmpty() ? device.id().hashCode() : 0;
    }

    private Map<String, Object> measure(Entity device, ZonedDateTime now) {
        return switch (device.type()) {
            case Terms.AIR_STATION -> air.station(device, now, tampering.smog());
            case Terms.POST -> air.post(device.id());
            case Terms.LAMP -> mains.lamp(device.id(), now);
            case Terms.METER -> mains.meter(device, now);
            default -> traffic.reading(device.id());
        };
    }

    /** Applies a command. Whatever the result, the device reports its state in the next step. */
    Optional<String> order(String id, String attribute, String value) {
        Entity device = devices.get(id);
        if (device == null) {
            return Optional.of("unsupported");
        }
        told.remove(id);
        return tampering.has(new Mischief.Refusing(id)) ? Optional.of("refused") : set(device, attribute, value);
    }

    private Optional<String> set(Entity device, String attribute, String value) {
        String id = device.id();
        if (Controls.has(id) && Controls.takes(id, attribute, value)) {
            return traffic.set(id, value);
        }
        if (device.type().equals(Terms.POST) && attribute.equals(Terms.REGIME) && Air.REGIMES.contains(value)) {
            air.set(id, value);
            return Optional.empty();
        }
        if (device.type().equals(Terms.LAMP) && attribute.equals(Terms.SWITCH) && Mains.SWITCHES.contains(value)) {
            mains.set(id, value);
            return Optional.empty();
        }
        return Optional.of("unsupported");
    }
}
