package org.chancery.console.devices;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import java.util.List;
import org.chancery.console.shell.Addresses;
import org.chancery.console.shell.Field;
import org.chancery.console.shell.Rows;
import org.chancery.engine.Devices.Device;

/** A searchable, paged list of enrolled and revoked devices. */
class DeviceList extends Section {

    private static final long serialVersionUID = 1;
    private static final int PAGE = 20;

    private final transient Depot depot;
    private final Field sought;
    private final Div found = new Div();
    private final Span count = new Span();
    private transient DevicesAddress address = DevicesAddress.ALL;

    DeviceList(Depot depot) {
        this.depot = depot;
        setId("register");
        sought = Field.line("device-search", depot.t("devices.search.label"), "");
        sought.control().setAttribute("type", "search").setAttribute("maxlength", "200");
        Runnable search = () -> Addresses.go(new DevicesAddress(sought.value(), 0, "").href());
        sought.control().addEventListener("keydown", key -> search.run()).setFilter("event.key === 'Enter'");
        NativeButton button = depot.button("devices.search", "plain", search);
        count.addClassName("muted");
        count.getElement().setAttribute("role", "status");
        Div bar = new Div(sought, button, count);
        bar.addClassName("search-bar");
        add(new H2(depot.t("devices.register")), bar, found);
    }

    void show(DevicesAddress asked) {
        address = asked;
        sought.set(asked.sought());
        refresh();
    }

    void refresh() {
        long all = depot.devices().count(depot.actor(), address.sought());
        int page = (int) Math.min(address.page(), Math.max(0, all - 1) / PAGE);
        count.setText(depot.t("devices.count", all));
        found.removeAll();
        if (all == 0) {
            found.add(depot.empty(address.sought().isEmpty() ? "devices.none" : "devices.none-found"));
            return;
        }
        found.add(rows(depot.devices().search(depot.actor(), address.sought(), page * PAGE, PAGE)));
        Div pager = new Div();
        pager.addClassName("pager");
        if (page > 0) {
            pager.add(new Anchor(address.on(page - 1).href(), depot.t("devices.previous")));
        }
        if ((page + 1L) * PAGE < all) {
            pager.add(new Anchor(address.on(page + 1).href(), depot.t("devices.next")));
        }
        found.add(pager);
    }

    private Rows rows(List<Device> devices) {
        Rows rows = new Rows(
                depot.t("devices.register"),
                List.of(
                        depot.t("devices.device"),
                        depot.t("devices.name"),
                        depot.t("devices.state"),
                        depot.t("devices.gateway"),
                        depot.t("devices.changed")));
        for (Device device : devices) {
            rows.row(
                    depot.link(address.at(device.id())),
                    new Span(depot.entity(device.id())
                            .map(entity -> entity.name(depot.t("devices.language")))
                            .orElse("–")),
                    depot.standing(device),
                    new Span(device.gateway().isEmpty() ? "–" : device.gateway()),
                    new Span(depot.changed(device)));
        }
        return rows;
    }
}
