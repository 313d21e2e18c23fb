package org.chancery.features.city.console.devices;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import java.util.List;
import org.chancery.console.shell.ConsoleNavigator;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.Widgets;
import org.chancery.features.city.api.DeviceService.Device;

/** A searchable, paged list of enrolled and revoked devices. */
class DeviceList extends Section {

    private static final int PAGE_SIZE = 20;

    private final transient DeviceViewContext context;
    private final LabelledField searchField;
    private final Div results = new Div();
    private final Span count = Widgets.styled(new Span(), "muted");
    private transient DevicesViewLocation location = DevicesViewLocation.ALL;

    DeviceList(DeviceViewContext context) {
        this.context = context;
        setId("register");
        searchField = LabelledField.textInput("device-search", context.t("devices.search.label"), "");
        searchField.inputElement().setAttribute("type", "search").setAttribute("maxlength", "200");
        Runnable search = () -> ConsoleNavigator.navigate(new DevicesViewLocation(searchField.value(), 0, "").href());
        searchField
                .inputElement()
                .addEventListener("keydown", key -> search.run())
                .setFilter("event.key === 'Enter'");
        NativeButton button = context.button("devices.search", "plain", search);
        count.getElement().setAttribute("role", "status");
        add(new H2(context.t("devices.register")), Widgets.box("search-bar", searchField, button, count), results);
    }

    void show(DevicesViewLocation requested) {
        location = requested;
        searchField.setValue(requested.search());
        refresh();
    }

    void refresh() {
        long total = context.devices().count(context.actor(), location.search());
        int page = (int) Math.min(location.page(), Math.max(0, total - 1) / PAGE_SIZE);
        count.setText(context.t("devices.count", total));
        results.removeAll();
        if (total == 0) {
            results.add(context.emptyState(location.search().isEmpty() ? "devices.none" : "devices.none-found"));
            return;
        }
        results.add(table(context.devices().search(context.actor(), location.search(), page * PAGE_SIZE, PAGE_SIZE)));
        Div pager = Widgets.box("pager");
        if (page > 0) {
            pager.add(new Anchor(location.withPage(page - 1).href(), context.t("devices.previous")));
        }
        if ((page + 1L) * PAGE_SIZE < total) {
            pager.add(new Anchor(location.withPage(page + 1).href(), context.t("devices.next")));
        }
        results.add(pager);
    }

    private DataTable table(List<Device> devices) {
        DataTable rows = DataTable.translated(
                "devices.register",
                "devices.device",
                "devices.name",
                "devices.state",
                "devices.gateway",
                "devices.changed");
        for (Device device : devices) {
            rows.addRow(
                    context.link(location.withDevice(device.id())),
                    new Span(context.entity(device.id())
                            .map(entity -> entity.name(context.t("devices.language")))
                            .orElse("–")),
                    context.statusTag(device),
                    new Span(device.gateway().isEmpty() ? "–" : device.gateway()),
                    new Span(context.formatLastChange(device)));
        }
        return rows;
    }
}
