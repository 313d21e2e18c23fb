package org.chancery.demo.town;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.chancery.demo.town.TraciClient.Domain;
import org.chancery.features.city.importer.RoadNetwork;
import org.chancery.features.city.planning.Diversion;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.PlanCommand;
import org.chancery.features.city.twin.TrafficControl;

/** The signal controllers and signs of one SUMO process. Not thread-safe. */
final class TrafficControls {

    private static final int STATIC = 0;
    private static final int ACTUATED = 3;

    private final TrafficLayout layout;
    private final SumoLauncher.Session sumo;
    private final Map<String, CityEntity> devices = new HashMap<>();

    /** SUMO's id of each signal. */
    private final Map<String, String> signalKeys = new HashMap<>();

    private final Map<String, String> settings = new HashMap<>();
    private final SortedMap<String, Diversion> diversions = new TreeMap<>();
    private int loadedProgrammes;

    TrafficControls(TrafficLayout layout, SumoLauncher.Session sumo) {
        this.layout = layout;
        this.sumo = sumo;
        layout.network
                .programmes()
                .keySet()
                .forEach(key -> layout.signal(key).ifPresent(signal -> {
                    devices.put(signal.id(), signal);
                    signalKeys.put(signal.id(), key);
                }));
        List.of(CityVocabulary.SIGN, CityVocabulary.BUS_LINE)
                .forEach(type -> layout.ofType(type).forEach(device -> devices.put(device.id(), device)));
    }

    /** Returns a device's setting by its attribute; empty if the device is unknown. */
    Map<String, Object> read(String device) {
        return Optional.ofNullable(devices.get(device))
                .flatMap(TrafficControl::of)
                .map(control -> Map.<String, Object>of(
                        control.attribute(), settings.getOrDefault(device, control.normalValue())))
                .orElse(Map.of());
    }

    /** Returns the diversions that are shown. */
    List<Diversion> diversions() {
        return List.copyOf(diversions.values());
    }

    /** @return whether the device supports the value */
    boolean set(String id, String value) {
        CityEntity device = devices.get(id);
        if (device == null) {
            return false;
        }
        if (value.equals(TrafficControl.of(device).orElseThrow().normalValue())) {
            diversions.remove(id);
            if (settings.remove(id) != null && signalKeys.containsKey(id)) {
                String key = signalKeys.get(id);
                String normal = layout.network.programmes().get(key).name();
                sumo.send(List.of(Domain.SIGNAL.set(TraciClient.SWITCH_PROGRAMME, key, normal)));
            }
            return true;
        }
        String setting = PlanCommand.parse(value).map(PlanCommand::setting).orElse("");
        boolean applied =
                signalKeys.containsKey(id) ? loadTimings(signalKeys.get(id), setting) : divert(device, setting);
        if (applied) {
            settings.put(id, value);
        }
        return applied;
    }

    private boolean divert(CityEntity sign, String setting) {
        List<String> edges = layout.network.findCarRoute(sign.links(CityVocabulary.DIVERSION));
        boolean possible = setting.equals(PlanCommand.DIVERT) && !edges.isEmpty();
        if (possible) {
            diversions.put(sign.id(), new Diversion(sign.id(), edges));
        }
        return possible;
    }

    /** Gives the signal's own phases new durations, and continues with the phase that it is showing. */
    private boolean loadTimings(String signal, String timings) {
        List<RoadNetwork.Phase> own = layout.network.programmes().get(signal).phases();
        String[] durations = timings.split(" ");
        if (durations.length != own.size() || !timings.matches("[1-9]\\d{0,2}([ -][1-9]\\d{0,2})*")) {
            return false;
        }
        List<Object> phases = new ArrayList<>();
        for (int i = 0; i < durations.length; i++) {
            String[] bounds = durations[i].split("-");
            double min = Double.parseDouble(bounds[0]);
            double max = Math.max(min, Double.parseDouble(bounds[bounds.length - 1]));
            phases.add(List.of(
                    Math.clamp(own.get(i).seconds(), min, max), own.get(i).state(), min, max, List.of(), ""));
        }
        int current = (int) sumo.send(List.of(Domain.SIGNAL.get(TraciClient.CURRENT_PHASE, signal)))
                .nextNumber();
        List<Object> logic = List.of(
                "plan-" + ++loadedProgrammes, timings.contains("-") ? ACTUATED : STATIC, current, phases, List.of());
        sumo.send(List.of(
                Domain.SIGNAL.set(TraciClient.LOAD_PROGRAMME, signal, logic),
                Domain.SIGNAL.set(TraciClient.SET_PHASE, signal, current)));
        return true;
    }
}
