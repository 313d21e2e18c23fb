package org.chancery.console.devices;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.chancery.console.shell.Rows;
import org.chancery.twin.Fault;

/** Lists and explains the message faults of one device or of all devices, newest first. */
class FaultList extends Section {

    private static final long serialVersionUID = 1;
    private static final int OF_ONE = 50;
    private static final int OF_ALL = 10;
    private static final Instant NEVER = Instant.parse("9999-01-01T00:00:00Z");

    private final transient Depot depot;
    private final String device;
    private final Div list = new Div();
    private transient Optional<List<Fault>> shown = Optional.empty();

    /** @param device empty for all devices */
    FaultList(Depot depot, String device) {
        this.depot = depot;
        this.device = device;
        setId("faults");
        add(new H2(depot.t("devices.faults")), list);
        refresh();
    }

    final void refresh() {
        List<Fault> faults = depot.twin()
                .mirror(depot.actor())
                .faults(device, Instant.EPOCH, NEVER, device.isEmpty() ? OF_ALL : OF_ONE);
        if (!shown.equals(Optional.of(faults))) {
            shown = Optional.of(faults);
            list.removeAll();
            list.add(faults.isEmpty() ? depot.empty("devices.faults.none") : rows(faults));
        }
    }

    private Rows rows(List<Fault> faults) {
        List<String> heads = new ArrayList<>(List.of(
                depot.t("devices.faults.when"), depot.t("devices.faults.what"), depot.t("devices.faults.count")));
        if (device.isEmpty()) {
            heads.add(1, depot.t("devices.device"));
        }
        Rows rows = new Rows(depot.t("devices.faults"), heads);
        for (Fault fault : faults) {
            Span kind = new Span(depot.t("devices.fault." + fault.kind()));
            kind.addClassName("fault-kind");
            List<Component> cells = new ArrayList<>(List.of(
                    new Span(depot.second(fault.at())),
                    new Div(kind, new Span(explained(fault))),
                    new Span(depot.t("devices.number", fault.count()))));
            if (device.isEmpty()) {
                cells.add(
                        1,
                        fault.device().isEmpty() ? new Span("–") : depot.link(DevicesAddress.ALL.at(fault.device())));
            }
            rows.row(cells.toArray(Component[]::new));
        }
        return rows;
    }

    private String explained(Fault fault) {
        if (fault.facts().containsKey("why")) {
            return depot.t("devices.why." + fact(fault, "why"), fact(fault, "sender"), fact(fault, "id"));
        }
        String seconds = fact(fault, "seconds");
        return switch (fault.kind()) {
            case GAP -> depot.t("devices.why.gap", fact(fault, "from"), fact(fault, "to"));
            case REPLAY -> depot.t("devices.why.replay", fact(fault, "number"), fact(fault, "last"));
            case REPEATED -> depot.t("devices.why.repeated", fact(fault, "number"));
            case CLOCK_SHIFT ->
                depot.t(seconds.startsWith("-") ? "devices.why.behind" : "devices.why.ahead", seconds.replace("-", ""));
            case LATE -> depot.t("devices.why.late", seconds.replace("-", ""));
            case FORGED, MALFORMED, UNKNOWN_DEVICE, OVERLOAD -> "";
        };
    }

    private static String fact(Fault fault, String name) {
        String fact = fault.facts().getOrDefault(name, "");
        return fact.isEmpty() ? "?" : fact;
    }
}
