package org.chancery.twin.simulation;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.chancery.twin.Forecasts.Plan;
import org.chancery.twin.Terms;
import org.chancery.twin.simulation.Traci.Command;
import org.chancery.twin.simulation.Traci.Domain;

/** The controllable traffic devices, with the commands that set and read their state in SUMO. */
final class Controls {

    /** @param from the first plan that activates the control; null if none does */
    private record Control(String attribute, String name, String resting, String acting, Plan from) {}

    private static final List<String> KERB_LANES = Road.ALL.stream()
            .filter(Road::isOnCorridor)
            .map(road -> road.name() + "_0")
            .toList();

    private static final Map<String, Control> ALL = all();

    private Controls() {}

    private static Map<String, Control> all() {
        Map<String, Control> all = new LinkedHashMap<>();
        for (Road road : Road.ALL) {
            Junction end = road.to();
            if (end.hasSignal()) {
                Plan from = end.isOnCorridor() ? Plan.A : null;
                all.put(end.signal(), new Control(Terms.PROGRAMME, end.name(), "normal", "peak", from));
            }
            if (road.isEntry()) {
                all.put(Streets.sign(road), new Control(Terms.MESSAGE, road.name(), "blank", "divert", Plan.C));
            }
        }
        all.put(Streets.BUS_LINE, new Control(Terms.SERVICE, KERB_LANES.getFirst(), "normal", "priority", Plan.B));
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

    static boolean takes(String device, String attribute, String value) {
        Control control = ALL.get(device);
        return control.attribute.equals(attribute) && (value.equals(control.resting) || value.equals(control.acting));
    }

    /** Returns the settings of the corridor's devices under a plan, by device. */
    static Map<String, String> of(Plan plan) {
        Map<String, String> settings = new LinkedHashMap<>();
        ALL.forEach((device, control) -> {
            if (control.from != null) {
                settings.put(device, plan.compareTo(control.from) >= 0 ? control.acting : control.resting);
            }
        });
        return settings;
    }

    /**
     * Returns the commands for a setting. Priority opens the corridor's kerb lanes to buses; otherwise they are
     * emergency lanes.
     */
    static List<Command> set(String device, String value) {
        Control control = ALL.get(device);
        return switch (control.attribute) {
            case Terms.PROGRAMME -> List.of(Domain.SIGNAL.set(Traci.SWITCH_PROGRAMME, control.name, value));
            case Terms.MESSAGE -> List.of(Domain.POINT.set(Traci.TYPE, control.name, value));
            default -> {
                String[] allowed = {value.equals(control.acting) ? "bus" : "emergency"};
                yield KERB_LANES.stream()
                        .map(lane -> Domain.LANE.set(Traci.ALLOWED, lane, allowed))
                        .toList();
            }
        };
    }

    /** Reads the actual settings from SUMO, by device. */
    static Map<String, String> read(Sumo.Session sumo, List<String> devices) {
        List<Command> questions = new ArrayList<>();
        for (String device : devices) {
            Control control = ALL.get(device);
            questions.add(
                    switch (control.attribute) {
                        case Terms.PROGRAMME -> Domain.SIGNAL.get(Traci.PROGRAMME, control.name);
                        case Terms.MESSAGE -> Domain.POINT.get(Traci.TYPE, control.name);
                        default -> Domain.LANE.get(Traci.ALLOWED, control.name);
                    });
        }
        Traci.Values answers = sumo.send(questions);
        Map<String, String> actual = new LinkedHashMap<>();
        for (String device : devices) {
            Control control = ALL.get(device);
            actual.put(
                    device,
                    control.attribute.equals(Terms.SERVICE)
                            ? answers.texts().contains("bus") ? control.acting : control.resting
                            : answers.text());
        }
        return actual;
    }
}
