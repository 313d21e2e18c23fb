package org.chancery.features.city.console.devices;

import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.chancery.console.shell.ConfirmationBanner;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor.Role;
import org.chancery.features.city.api.DeviceService.Device;
import org.chancery.features.city.console.households.TenancyList;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.SensorReading;

/** Shows one device: its status, key actions, households and faults. */
class DeviceDetailPanel extends Div {

    private final transient DeviceViewContext context;
    private final Div details = new Div();
    private final Span lastSeen = new Span();
    private final Div feedback = new Div();
    private final Div actions = Widgets.box("links");
    private final DeviceFaultList faults;
    private final transient Optional<TenancyList> tenancies;
    private transient Device device;

    DeviceDetailPanel(DeviceViewContext context, Device device) {
        this.context = context;
        this.device = device;
        this.faults = new DeviceFaultList(context, device.id());
        this.tenancies = context.twin().readModel(context.actor()).isPersonal(device.id())
                ? Optional.of(new TenancyList(
                        context.services().households(),
                        context.actor(),
                        device.id(),
                        context.time(),
                        context.errors(),
                        Optional.empty()))
                : Optional.empty();
        setId("device");
        add(details, feedback, actions);
        tenancies.ifPresent(list -> add(
                new Section(new H2(context.t("households.title")), new Paragraph(context.t("households.lead")), list)));
        add(faults);
        show();
        refresh();
    }

    final void refresh() {
        Device now = context.devices().find(context.actor(), device.id()).orElse(device);
        if (!now.equals(device)) {
            device = now;
            show();
        }
        lastSeen.setText(lastSeenText());
        tenancies.ifPresent(TenancyList::refresh);
        faults.refresh();
    }

    private String lastSeenText() {
        if (context.entity(device.id()).isEmpty()) {
            return context.t("devices.heard.undescribed");
        }
        if (context.entity(device.id()).filter(CityEntity::isPersonal).isPresent()) {
            return context.t("devices.heard.personal");
        }
        return context.twin().readModel(context.actor()).now().reported(device.id()).values().stream()
                .map(SensorReading::at)
                .max(Comparator.naturalOrder())
                .map(context::formatTime)
                .orElseGet(() -> context.t("devices.heard.never"));
    }

    private void show() {
        details.removeAll();
        details.add(new KeyValueList()
                .addItem(context.t("devices.device"), new Code(device.id()))
                .addItem(context.t("devices.state"), context.statusTag(device))
                .addItem(
                        context.t("devices.gateway"),
                        device.gateway().isEmpty()
                                ? new Span(context.t("devices.gateway.none"))
                                : context.link(DevicesViewLocation.ALL.withDevice(device.gateway())))
                .addItem(context.t("devices.key-count"), context.t("devices.number", device.keys()))
                .addItem(context.t("devices.changed"), context.formatLastChange(device))
                .addItem(context.t("devices.heard"), lastSeen));
        actions.removeAll();
        boolean administrator = context.actor().hasRole(Role.ADMINISTRATOR);
        if (administrator) {
            addAction(device.revoked() ? "devices.readmit" : "devices.rekey", this::rekey);
        }
        if (!device.revoked() && (administrator || context.actor().hasRole(Role.CITY_OPERATOR))) {
            addAction("devices.revoke", this::revoke);
        }
    }

    private void addAction(String key, Runnable action) {
        NativeButton button = context.button(key, "plain", () -> {});
        button.addClickListener(click -> {
            NativeButton back = context.button("devices.back", "plain", () -> {
                feedback.removeAll();
                actions.setVisible(true);
                button.focus();
            });
            NativeButton yes = context.button(key + ".yes", "primary", action);
            feedback.removeAll();
            feedback.add(new ConfirmationBanner(context.t(key + ".sure"), context.t(key + ".text"), yes, back));
            actions.setVisible(false);
        });
        actions.add(button);
    }

    private void rekey() {
        Device target = device;
        actions.setVisible(true);
        context.executeAsync(
                actions,
                feedback,
                () -> context.devices().issueKeys(context.actor(), List.of(target.id()), target.gateway()),
                keys -> {
                    DeviceViewContext.showAndFocus(feedback, new IssuedKeysPanel(context, keys));
                    refresh();
                });
    }

    private void revoke() {
        List<String> target = List.of(device.id());
        actions.setVisible(true);
        context.executeAsync(
                actions,
                feedback,
                () -> {
                    context.devices().revoke(context.actor(), target);
                    return target;
                },
                revoked -> {
                    DeviceViewContext.showAndFocus(feedback, MessageBanner.done(context.t("devices.revoke.done"), ""));
                    refresh();
                });
    }
}
