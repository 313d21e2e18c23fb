package org.chancery.features.city.console.devices;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Section;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.chancery.console.shell.LabelledField;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.features.city.api.DeviceService;

/** Enrols as many devices as fit in one record. It never replaces an active device's key; the device page does that. */
class DeviceEnrolmentForm extends Section {

    private static final Pattern SEPARATOR = Pattern.compile("(?U)[\\s,;，；、]+");

    private final transient DeviceViewContext context;
    private final transient Runnable onEnrolled;
    private final LabelledField ids;
    private final LabelledField gateway;
    private final Div fields;
    private final Div feedback = new Div();

    /** Stays visible if the next attempt fails, so that the issued keys are not lost. */
    private final Div issued = new Div();

    DeviceEnrolmentForm(DeviceViewContext context, Runnable onEnrolled) {
        this.context = context;
        this.onEnrolled = onEnrolled;
        setId("enrol");
        ids = LabelledField.textArea(
                "device-ids", context.t("devices.ids"), context.t("devices.ids.hint", DeviceService.MAX_BATCH_SIZE));
        gateway = LabelledField.textInput(
                "device-gateway", context.t("devices.gateway"), context.t("devices.gateway.hint"));
        fields = new Div(ids, gateway, context.button("devices.enrol.do", "primary", this::submit));
        add(new H2(context.t("devices.enrol")), issued, feedback, fields);
    }

    private void submit() {
        List<String> deviceIds = SEPARATOR
                .splitAsStream(ids.value())
                .filter(id -> !id.isEmpty())
                .distinct()
                .toList();
        String gatewayId = gateway.value();
        context.executeAsync(fields, feedback, () -> enrol(deviceIds, gatewayId), keys -> {
            feedback.removeAll();
            DeviceViewContext.showAndFocus(issued, new IssuedKeysPanel(context, keys));
            ids.clear();
            onEnrolled.run();
        });
    }

    private Map<String, String> enrol(List<String> deviceIds, String gatewayId) {
        if (deviceIds.isEmpty() || deviceIds.size() > DeviceService.MAX_BATCH_SIZE) {
            throw new NotPermitted("devices.invalid-count", Map.of("most", DeviceService.MAX_BATCH_SIZE));
        }
        for (String id : deviceIds) {
            if (context.devices()
                    .find(context.actor(), id)
                    .filter(known -> !known.revoked())
                    .isPresent()) {
                throw new NotPermitted("devices.enrolled-already", Map.of("id", id));
            }
        }
        return context.devices().issueKeys(context.actor(), deviceIds, gatewayId);
    }
}
