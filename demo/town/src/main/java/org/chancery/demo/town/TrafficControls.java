package org.chancery.demo.town;

import static org.chancery.demo.town.SumoNetwork.xml;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.demo.town.TraciClient.Command;
import org.chancery.demo.town.TraciClient.Domain;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.TrafficControl;
import org.chancery.features.city.twin.TrafficForecastService.Plan;

/** The controllable traffic devices, with the commands that set and read their state in SUMO. Immutable. */
final class TrafficControls {

    private static final String PEAK_PROGRAMME = "chancery-peak";

    /** @param key the SUMO id of a signal, or of the point of interest that holds another device's state */
    private record Device(CityEntity entity, TrafficControl control, String key) {

        boolean isSignal() {
            return control.equals(TrafficControl.SIGNAL);
        }
    }

    private final TrafficLayout layout;
    private final Map<String, Device> all = new LinkedHashMap<>();

    TrafficControls(TrafficLayout layout) {
        this.layout = layout;
        layout.network
                .programmes()
                .keySet()
                .forEach(key -> layout.signal(key)
                        .ifPresent(signal -> all.put(signal.id(), new Device(signal, TrafficControl.SIGNAL, key))));
        for (TrafficControl control : List.of(TrafficControl.SIGN, TrafficControl.BUS_LINE)) {
            layout.ofType(control.type())
                    .forEach(device -> all.put(device.id(), new Device(device, control, "chancery-" + all.size())));
        }
    }

    /** Returns the elements for an additional file. SUMO starts with the programmes loaded last, so apply the defaults. */
    Stream<String> definitions() {
        return all.values().stream()
                .map(device ->
                        device.isSignal() ? peakProgramme(device.key) : xml("<poi id='%s' x='0' y='0'/>", device.key));
    }

    private String peakProgramme(String signal) {
        return xml(
                "<tlLogic id='%s' type='static' programID='%s' offset='%.2f'>%s</tlLogic>",
                signal,
                PEAK_PROGRAMME,
                layout.network.programmes().get(signal).offset(),
                layout.peakPhases(signal).stream()
                        .map(phase -> xml("<phase duration='%.2f' state='%s'/>", phase.seconds(), phase.state()))
                        .collect(Collectors.joining()));
    }

    List<String> devices() {
        return List.copyOf(all.keySet());
    }

    Optional<TrafficControl> find(String device) {
        return Optional.ofNullable(all.get(device)).map(Device::control);
    }

    /** Returns the normal setting of every device. */
    Map<String, String> defaults() {
        return settings(device -> true, Plan.NONE);
    }

    /** Returns the settings of a corridor's devices under a plan, by device. */
    Map<String, String> settingsFor(String corridor, Plan plan) {
        return settings(
                device -> device.entity.links(CityVocabulary.ON_CORRIDOR).contains(corridor), plan);
    }

    private Map<String, String> settings(Predicate<Device> filter, Plan plan) {
        Map<String, String> settings = new LinkedHashMap<>();
        all.values().stream()
                .filter(filter)
                .forEach(device -> settings.put(device.entity.id(), device.control.valueFor(plan)));
        return settings;
    }

    /** Returns the diversion that a device shows with this setting; empty if there is none. */
    List<String> diversion(String device, String value) {
        return value.equals(TrafficControl.SIGN.activeValue()) ? layout.diversion(all.get(device).entity) : List.of();
    }

    /** Returns the commands for a setting. Without priority, a bus line's priority lanes are emergency lanes. */
    List<Command> toCommands(String id, String value) {
        Device device = all.get(id);
        boolean active = value.equals(device.control.activeValue());
        if (device.isSignal()) {
            return List.of(Domain.SIGNAL.set(
                    TraciClient.SWITCH_PROGRAMME,
                    device.key,
                    active
                            ? PEAK_PROGRAMME
                            : layout.network.programmes().get(device.key).name()));
        }
        List<Command> commands = new ArrayList<>(List.of(Domain.POINT.set(TraciClient.TYPE, device.key, value)));
        if (device.entity.value(CityVocabulary.PRIORITY_LANES).orElse("") instanceof List<?> lanes) {
            String[] allowed = {active ? "bus" : "emergency"};
            lanes.forEach(lane -> commands.add(Domain.LANE.set(TraciClient.ALLOWED, String.valueOf(lane), allowed)));
        }
        return commands;
    }

    /** Reads the actual settings from SUMO, by device. */
    Map<String, String> read(SumoLauncher.Session sumo, List<String> devices) {
        TraciClient.Values results = sumo.send(devices.stream()
                .map(all::get)
                .map(device -> device.isSignal()
                        ? Domain.SIGNAL.get(TraciClient.PROGRAMME, device.key)
                        : Domain.POINT.get(TraciClient.TYPE, device.key))
                .toList());
        Map<String, String> actual = new LinkedHashMap<>();
        for (String device : devices) {
            TrafficControl control = all.get(device).control;
            boolean active = List.of(PEAK_PROGRAMME, control.activeValue()).contains(results.nextString());
            actual.put(device, active ? control.activeValue() : control.defaultValue());
        }
        return actual;
    }
}
