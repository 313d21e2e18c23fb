package org.chancery.console.devices;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.time.Duration;
import java.util.Optional;
import org.chancery.console.access.People;
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.LiveChanges;
import org.chancery.console.shell.Notice;
import org.chancery.console.shell.OfficeTime;
import org.chancery.console.shell.Refusals;
import org.chancery.console.shell.Screen;
import org.chancery.engine.Actor;
import org.chancery.engine.Devices.Device;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineException;
import org.chancery.twin.Twin;
import org.springframework.beans.factory.ObjectProvider;

/** Shows the ingest status and all devices, or one device. The device, search text and page are in the URL. */
@Route("devices")
@RolesAllowed({"ADMINISTRATOR", "CITY_OPERATOR", "AUDITOR"})
public class DevicesView extends Screen implements BeforeEnterObserver {

    private static final long serialVersionUID = 1;

    /** The queue length changes without a commit, so it is polled. */
    private static final Duration LOOK_AGAIN = Duration.ofSeconds(2);

    private final transient Optional<Depot> depot;
    private final Div trouble = new Div();
    private transient DevicesAddress address = DevicesAddress.ALL;

    /** Reused while only the search or page changes, which preserves any newly issued keys on screen. */
    private transient Optional<DeviceList> list = Optional.empty();

    /** Empty until a page has been rendered successfully. */
    private transient Optional<Runnable> refresh = Optional.empty();

    public DevicesView(
            Engine engine,
            ObjectProvider<Twin> twins,
            People people,
            OfficeTime time,
            Refusals refusals,
            LiveChanges live) {
        super("devices.title");
        this.depot = Optional.ofNullable(twins.getIfAvailable())
                .map(twin ->
                        new Depot(SignedIn.actor(), engine.controlRoom(), twin, people, time, refusals, getLocale()));
        addClassNames("wide", "devices");
        if (depot.isPresent()) {
            live.every(LOOK_AGAIN, this, () -> depot.ifPresent(this::look));
        } else {
            add(
                    new H1(t("devices.title")),
                    new Notice(Notice.Kind.NOTE, t("devices.no-city"), t("devices.no-city.text")));
        }
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        address = DevicesAddress.of(event.getLocation().getQueryParameters());
        refresh = Optional.empty();
        depot.ifPresent(this::look);
    }

    private void look(Depot parts) {
        try {
            if (refresh.isPresent()) {
                refresh.get().run();
            } else {
                refresh = Optional.of(address.device().isEmpty() ? all(parts) : one(parts));
            }
            trouble.removeAll();
        } catch (EngineException refusal) {
            if (trouble.getComponentCount() == 0) {
                trouble.add(parts.notice(refusal));
            }
        }
    }

    private Runnable all(Depot parts) {
        if (list.isEmpty()) {
            begin(t("devices.title"));
            Paragraph lead = new Paragraph(t("devices.lead"));
            lead.addClassName("lead");
            DeviceList devices = new DeviceList(parts);
            add(lead, new IntakePanel(parts), devices, new FaultList(parts, ""));
            if (parts.actor().is(Actor.Role.ADMINISTRATOR)) {
                add(new EnrolForm(parts, devices::refresh));
            }
            list = Optional.of(devices);
        }
        list.get().show(address);
        return () -> getChildren().forEach(part -> {
            if (part instanceof IntakePanel intake) {
                intake.refresh();
            } else if (part instanceof FaultList faults) {
                faults.refresh();
            }
        });
    }

    private Runnable one(Depot parts) {
        list = Optional.empty();
        H1 heading = begin(t("devices.title"));
        Anchor back = new Anchor(address.at("").href(), t("devices.all"));
        back.addClassName("back");
        addComponentAsFirst(back);
        Optional<Device> device = parts.devices().find(parts.actor(), address.device());
        if (device.isEmpty()) {
            add(parts.empty("devices.unknown"));
            return () -> {};
        }
        heading.setText(parts.entity(address.device())
                .map(entity -> entity.name(t("devices.language")))
                .orElse(address.device()));
        retitle(heading.getText());
        DevicePage page = new DevicePage(parts, device.get());
        add(page);
        return page::refresh;
    }

    private H1 begin(String title) {
        removeAll();
        retitle(title);
        H1 heading = new H1(title);
        add(heading, trouble);
        return heading;
    }
}
