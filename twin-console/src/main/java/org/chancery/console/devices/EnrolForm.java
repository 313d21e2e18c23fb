package org.chancery.console.devices;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Section;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.chancery.console.shell.Field;
import org.chancery.engine.Devices;
import org.chancery.engine.EngineException.NotPermitted;

/** Enrols as many devices as fit in one record. It never replaces an active device's key; the device page does that. */
class EnrolForm extends Section {

    private static final long serialVersionUID = 1;
    private static final Pattern BETWEEN = Pattern.compile("(?U)[\\s,;，；、]+");

    private final transient Depot depot;
    private final transient Runnable enrolled;
    private final Field ids;
    private final Field gateway;
    private final Div fields;
    private final Div answer = new Div();

    /** Stays visible if the next attempt fails, so that the issued keys are not lost. */
    private final Div issued = new Div();

    EnrolForm(Depot depot, Runnable enrolled) {
        this.depot = depot;
        this.enrolled = enrolled;
        setId("enrol");
        ids = Field.text("device-ids", depot.t("devices.ids"), depot.t("devices.ids.hint", Devices.MOST_AT_ONCE));
        gateway = Field.line("device-gateway", depot.t("devices.gateway"), depot.t("devices.gateway.hint"));
        fields = new Div(ids, gateway, depot.button("devices.enrol.do", "primary", this::send));
        add(new H2(depot.t("devices.enrol")), issued, answer, fields);
    }

    private void send() {
        List<String> named = BETWEEN.splitAsStream(ids.value())
                .filter(id -> !id.isEmpty())
                .distinct()
                .toList();
        String behind = gateway.value();
        depot.change(fields, answer, () -> enrol(named, behind), keys -> {
            answer.removeAll();
            Depot.show(issued, new IssuedKeys(depot, keys));
            ids.clear();
            enrolled.run();
        });
    }

    private Map<String, String> enrol(List<String> named, String behind) {
        if (named.isEmpty() || named.size() > Devices.MOST_AT_ONCE) {
            throw new NotPermitted("devices.how-many", Map.of("most", Devices.MOST_AT_ONCE));
        }
        for (String id : named) {
            if (depot.devices()
                    .find(depot.actor(), id)
                    .filter(known -> !known.revoked())
                    .isPresent()) {
                throw new NotPermitted("devices.enrolled-already", Map.of("id", id));
            }
        }
        return depot.devices().issue(depot.actor(), named, behind);
    }
}
