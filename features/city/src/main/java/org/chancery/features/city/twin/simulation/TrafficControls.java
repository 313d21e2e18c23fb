package org.chancery.features.city.twin.simulation;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.TrafficForecastService.Plan;
import org.chancery.features.city.twin.simulation.TraciClient.Command;
import org.chancery.features.city.twin.simulation.TraciClient.Domain;

/** The controllable traffic devices, with the commands that set and read their state in SUMO. */
final class TrafficControls {

    /** @param firstPlan the first plan that activates the control; null if none does */
    private record Control(String attribute, String name, String defaultValue, String activeValue, Plan firstPlan) {}

    private static final List<String> KERB_LANES = RoadSegment.ALL.stream()
            .filter(RoadSegment::isOnCorridor)
            .map(road -> road.name() + "_0")
            .toList();

    private static final Map<String, Control> ALL = createAll();

    private TrafficControls() {}

    private static Map<String, Control> createAll() {
        Map<String, Control> all = new LinkedHashMap<>();
        for (RoadSegment road : RoadSegment.ALL) {
            RoadJunction end = road.to();
            if (end.hasSignal()) {
                Plan firstPlan = end.isOnCorridor() ? Plan.A : null;
                all.put(end.signalId(), new Control(CityVocabulary.PROGRAMME, end.name(), "normal", "peak", firstPlan));
            }
            if (road.isEntry()) {
                all.put(
                        StreetGenerator.signId(road),
                        new Control(CityVocabulary.MESSAGE, road.name(), "blank", "divert", Plan.C));
            }
        }
        all.put(
                StreetGenerator.BUS_LINE,
                new Control(CityVocabulary.SERVICE, KERB_LANES.getFirst(), "normal", "priority", Plan.B));
        return all;
    }

    static List<String> devices() {
        return List.copyOf(ALL.keySet());
    }

    static boolean has(String device) {
        return ALL.containsKey(device);
    }

    static String attribute(String device) {
        return ALL.get(device).attribute;
    }

    static boolean accepts(String device, String attribute, String value) {
        Control control = ALL.get(device);
        return control.attribute.equals(attribute)
                && (value.equals(control.defaultValue) || value.equals(control.activeValue));
    }

    /** Returns the settings of the corridor's devices under a plan, by device. */
    static Map<String, String> settingsFor(Plan plan) {
        Map<String, String> settings = new LinkedHashMap<>();
        ALL.forEach((device, control) -> {
            if (control.firstPlan != null) {
                settings.put(
                        device, plan.compareTo(control.firstPlan) >= 0 ? control.activeValue : control.defaultValue);
            }
        });
        return settings;
    }

    /**
     * Returns the commands for a setting. Priority opens the corridor's kerb lanes to buses; otherwise they are
     * emergency lanes.
     */
    static List<Command> toCommands(String device, String value) {
        Control control = ALL.get(device);
        return switch (control.attribute) {
            case CityVocabulary.PROGRAMME ->
                List.of(Domain.SIGNAL.set(TraciClient.SWITCH_PROGRAMME, control.name, value));
            case CityVocabulary.MESSAGE -> List.of(Domain.POINT.set(TraciClient.TYPE, control.name, value));
            default -> {
                String[] allowed = {value.equals(control.activeValue) ? "bus" : "emergency"};
                yield KERB_LANES.stream()
                        .map(lane -> Domain.LANE.set(TraciClient.ALLOWED, lane, allowed))
                        .toList();
            }
        };
    }

    /** Reads the actual settings from SUMO, by device. */
    static Map<String, String> read(SumoLauncher.Session sumo, List<String> devices) {
        List<Command> queries = new ArrayList<>();
        for (String device : devices) {
            Control control = ALL.get(device);
            queries.add(
                    switch (control.attribute) {
                        case CityVocabulary.PROGRAMME -> Domain.SIGNAL.get(TraciClient.PROGRAMME, control.name);
                        case CityVocabulary.MESSAGE -> Domain.POINT.get(TraciClient.TYPE, control.name);
                        default -> Domain.LANE.get(TraciClient.ALLOWED, control.name);
                    });
        }
        TraciClient.Values results = sumo.send(queries);
        Map<String, String> actual = new LinkedHashMap<>();
        for (String device : devices) {
            Control control = ALL.get(device);
            actual.put(
                    device,
                    control.attribute.equals(CityVocabulary.SERVICE)
                            ? results.nextStrings().contains("bus") ? control.activeValue : control.defaultValue
                            : results.nextString());
        }
        return actual;
    }
}
