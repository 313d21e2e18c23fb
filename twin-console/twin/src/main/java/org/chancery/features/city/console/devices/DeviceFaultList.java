package org.chancery.features.city.console.devices;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.Widgets;
import org.chancery.features.city.twin.IngestFault;

/** Lists and explains the message faults of one device or of all devices, newest first. */
class DeviceFaultList extends Section {

    private static final int DEVICE_LIMIT = 50;
    private static final int OVERVIEW_LIMIT = 10;
    private static final Instant MAX_TIME = Instant.parse("9999-01-01T00:00:00Z");

    private final transient DeviceViewContext context;
    private final String device;
    private final Div list = new Div();
    private transient Optional<List<IngestFault>> shown = Optional.empty();

    /** @param device empty for all devices */
    DeviceFaultList(DeviceViewContext context, String device) {
        this.context = context;
        this.device = device;
        setId("faults");
        add(new H2(context.t("devices.faults")), list);
        refresh();
    }

    final void refresh() {
        List<IngestFault> faults = context.twin()
                .readModel(context.actor())
                .faults(device, Instant.EPOCH, MAX_TIME, device.isEmpty() ? OVERVIEW_LIMIT : DEVICE_LIMIT);
        if (!shown.equals(Optional.of(faults))) {
            shown = Optional.of(faults);
            list.removeAll();
            list.add(faults.isEmpty() ? context.emptyState("devices.faults.none") : table(faults));
        }
    }

    private DataTable table(List<IngestFault> faults) {
        List<String> headers = new ArrayList<>(List.of(
                context.t("devices.faults.when"), context.t("devices.faults.what"), context.t("devices.faults.count")));
        if (device.isEmpty()) {
            headers.add(1, context.t("devices.device"));
        }
        DataTable rows = new DataTable(context.t("devices.faults"), headers);
        for (IngestFault fault : faults) {
            Span kind = Widgets.span("fault-kind", context.t("devices.fault." + fault.kind()));
            List<Component> cells = new ArrayList<>(List.of(
                    new Span(context.formatTime(fault.at())),
                    new Div(kind, new Span(explain(fault))),
                    new Span(context.t("devices.number", fault.count()))));
            if (device.isEmpty()) {
                cells.add(
                        1,
                        fault.device().isEmpty()
                                ? new Span("–")
                                : context.link(DevicesViewLocation.ALL.withDevice(fault.device())));
            }
            rows.addRow(cells.toArray(Component[]::new));
        }
        return rows;
    }

    private String explain(IngestFault fault) {
        if (fault.details().containsKey("why")) {
            return context.t("devices.why." + detail(fault, "why"), detail(fault, "sender"), detail(fault, "id"));
        }
        String seconds = detail(fault, "seconds");
        return switch (fault.kind()) {
            case GAP -> context.t("devices.why.gap", detail(fault, "from"), detail(fault, "to"));
            case REPLAY -> context.t("devices.why.replay", detail(fault, "number"), detail(fault, "last"));
            case REPEATED -> context.t("devices.why.repeated", detail(fault, "number"));
            case CLOCK_SHIFT ->
                context.t(
                        seconds.startsWith("-") ? "devices.why.behind" : "devices.why.ahead", seconds.replace("-", ""));
            case LATE -> context.t("devices.why.late", seconds.replace("-", ""));
            case FORGED, MALFORMED, UNKNOWN_DEVICE, OVERLOAD -> "";
        };
    }

    private static String detail(IngestFault fault, String name) {
        String value = fault.details().getOrDefault(name, "");
        return value.isEmpty() ? "?" : value;
    }
}
