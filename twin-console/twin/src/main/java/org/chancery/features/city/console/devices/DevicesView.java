package org.chancery.features.city.console.devices;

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
import org.chancery.console.account.CurrentUser;
import org.chancery.console.account.DisplayNameResolver;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.UiChangeBroadcaster;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.city.api.CityServices;
import org.chancery.features.city.api.DeviceService.Device;
import org.chancery.features.city.twin.DigitalTwin;
import org.springframework.beans.factory.ObjectProvider;

/** Shows the ingest status and all devices, or one device. The device, search text and page are in the URL. */
@Route("devices")
@RolesAllowed({"ADMINISTRATOR", "CITY_OPERATOR", "AUDITOR"})
public class DevicesView extends AbstractConsoleView implements BeforeEnterObserver {

    /** The queue length changes without a commit, so it is polled. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    private final transient Optional<DeviceViewContext> context;
    private final Div errorArea = new Div();
    private transient DevicesViewLocation location = DevicesViewLocation.ALL;

    /** Reused while only the search or page changes, which preserves any newly issued keys on screen. */
    private transient Optional<DeviceList> list = Optional.empty();

    /** Empty until a page has been rendered successfully. */
    private transient Optional<Runnable> refresh = Optional.empty();

    public DevicesView(
            Engine engine,
            ObjectProvider<DigitalTwin> twins,
            DisplayNameResolver people,
            DateTimeFormats time,
            ErrorMessages errors,
            UiChangeBroadcaster live) {
        super("devices.title");
        this.context = Optional.ofNullable(twins.getIfAvailable())
                .map(twin -> new DeviceViewContext(
                        CurrentUser.actor(), CityServices.of(engine), twin, people, time, errors, getLocale()));
        addClassNames("wide", "devices");
        if (context.isPresent()) {
            live.poll(POLL_INTERVAL, this, () -> context.ifPresent(this::update));
        } else {
            add(new H1(t("devices.title")), MessageBanner.note(t("devices.no-city"), t("devices.no-city.text")));
        }
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        location = DevicesViewLocation.of(event.getLocation().getQueryParameters());
        refresh = Optional.empty();
        context.ifPresent(this::update);
    }

    private void update(DeviceViewContext viewContext) {
        try {
            if (refresh.isPresent()) {
                refresh.get().run();
            } else {
                refresh = Optional.of(location.device().isEmpty() ? showList(viewContext) : showDevice(viewContext));
            }
            errorArea.removeAll();
        } catch (EngineException error) {
            if (errorArea.getComponentCount() == 0) {
                errorArea.add(viewContext.errorBanner(error));
            }
        }
    }

    private Runnable showList(DeviceViewContext viewContext) {
        if (list.isEmpty()) {
            reset(t("devices.title"));
            Paragraph lead = Widgets.lead(t("devices.lead"));
            DeviceList devices = new DeviceList(viewContext);
            add(lead, new IngestStatusPanel(viewContext), devices, new DeviceFaultList(viewContext, ""));
            if (viewContext.actor().hasRole(Actor.Role.ADMINISTRATOR)) {
                add(new DeviceEnrolmentForm(viewContext, devices::refresh));
            }
            list = Optional.of(devices);
        }
        list.get().show(location);
        return () -> getChildren().forEach(part -> {
            if (part instanceof IngestStatusPanel ingest) {
                ingest.refresh();
            } else if (part instanceof DeviceFaultList faults) {
                faults.refresh();
            }
        });
    }

    private Runnable showDevice(DeviceViewContext viewContext) {
        list = Optional.empty();
        H1 heading = reset(t("devices.title"));
        addComponentAsFirst(Widgets.styled(new Anchor(location.withDevice("").href(), t("devices.all")), "back"));
        Optional<Device> device = viewContext.devices().find(viewContext.actor(), location.device());
        if (device.isEmpty()) {
            add(viewContext.emptyState("devices.unknown"));
            return () -> {};
        }
        heading.setText(viewContext
                .entity(location.device())
                .map(entity -> entity.name(t("devices.language")))
                .orElse(location.device()));
        setPageTitle(heading.getText());
        DeviceDetailPanel page = new DeviceDetailPanel(viewContext, device.get());
        add(page);
        return page::refresh;
    }

    private H1 reset(String title) {
        removeAll();
        setPageTitle(title);
        H1 heading = new H1(title);
        add(heading, errorArea);
        return heading;
    }
}
