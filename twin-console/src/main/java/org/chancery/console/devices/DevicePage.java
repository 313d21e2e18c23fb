package org.chancery.console.devices;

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
import org.chancery.console.erasures.TenancyList;
import org.chancery.console.shell.Facts;
import org.chancery.console.shell.Notice;
import org.chancery.console.shell.Question;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.Devices.Device;
import org.chancery.twin.Entity;
import org.chancery.twin.Reading;

/** Shows one device: its status, key actions, households and faults. */
class DevicePage extends Div {

    private static final long serialVersionUID = 1;

    private final transient Depot depot;
    private final Div facts = new Div();
    private final Span heard = new Span();
    private final Div answer = new Div();
    private final Div actions = new Div();
    private final FaultList faults;
    private final transient Optional<TenancyList> tenancies;
    private transient Device device;

    DevicePage(Depot depot, Device device) {
        this.depot = depot;
        this.device = device;
        this.faults = new FaultList(depot, device.id());
        this.tenancies = depot.twin().mirror(depot.actor()).isPersonal(device.id())
                ? Optional.of(new TenancyList(
                        depot.room().households(),
                        depot.actor(),
                        device.id(),
                        depot.time(),
                        depot.refusals(),
                        Optional.empty()))
                : Optional.empty();
        setId("device");
        actions.addClassName("links");
        add(facts, answer, actions);
        tenancies.ifPresent(list ->
                add(new Section(new H2(depot.t("households.title")), new Paragraph(depot.t("households.lead")), list)));
        add(faults);
        show();
        refresh();
    }

    final void refresh() {
        Device now = depot.devices().find(depot.actor(), device.id()).orElse(device);
        if (!now.equals(device)) {
            device = now;
            show();
        }
        heard.setText(heard());
        tenancies.ifPresent(TenancyList::refresh);
        faults.refresh();
    }

    private String heard() {
        if (depot.entity(device.id()).isEmpty()) {
            return depot.t("devices.heard.undescribed");
        }
        if (depot.entity(device.id()).filter(Entity::isPersonal).isPresent()) {
            return depot.t("devices.heard.personal");
        }
        return depot.twin().mirror(depot.actor()).now().reported(device.id()).values().stream()
                .map(Reading::at)
                .max(Comparator.naturalOrder())
                .map(depot::second)
                .orElseGet(() -> depot.t("devices.heard.never"));
    }

    private void show() {
        facts.removeAll();
        facts.add(new Facts()
                .fact(depot.t("devices.device"), new Code(device.id()))
                .fact(depot.t("devices.state"), depot.standing(device))
                .fact(
                        depot.t("devices.gateway"),
                        device.gateway().isEmpty()
                                ? new Span(depot.t("devices.gateway.none"))
                                : depot.link(DevicesAddress.ALL.at(device.gateway())))
                .fact(depot.t("devices.key-count"), depot.t("devices.number", device.keys()))
                .fact(depot.t("devices.changed"), depot.changed(device))
                .fact(depot.t("devices.heard"), heard));
        actions.removeAll();
        boolean administrator = depot.actor().is(Role.ADMINISTRATOR);
        if (administrator) {
            offer(device.revoked() ? "devices.readmit" : "devices.rekey", this::rekey);
        }
        if (!device.revoked() && (administrator || depot.actor().is(Role.CITY_OPERATOR))) {
            offer("devices.revoke", this::revoke);
        }
    }

    private void offer(String key, Runnable act) {
        NativeButton asking = depot.button(key, "plain", () -> {});
        asking.addClickListener(click -> {
            NativeButton back = depot.button("devices.back", "plain", () -> {
                answer.removeAll();
                actions.setVisible(true);
                asking.focus();
            });
            NativeButton yes = depot.button(key + ".yes", "primary", act);
            answer.removeAll();
            answer.add(new Question(depot.t(key + ".sure"), depot.t(key + ".text"), yes, back));
            actions.setVisible(false);
        });
        actions.add(asking);
    }

    private void rekey() {
        Device meant = device;
        actions.setVisible(true);
        depot.change(
                actions,
                answer,
                () -> depot.devices().issue(depot.actor(), List.of(meant.id()), meant.gateway()),
                keys -> {
                    Depot.show(answer, new IssuedKeys(depot, keys));
                    refresh();
                });
    }

    private void revoke() {
        List<String> meant = List.of(device.id());
        actions.setVisible(true);
        depot.change(
                actions,
                answer,
                () -> {
                    depot.devices().revoke(depot.actor(), meant);
                    return meant;
                },
                revoked -> {
                    Depot.show(answer, new Notice(Notice.Kind.DONE, depot.t("devices.revoke.done"), ""));
                    refresh();
                });
    }
}
