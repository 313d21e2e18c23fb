package org.chancery.features.city.console.devices;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.stream.Collectors;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.MessageBanner;

/** Shows newly issued keys once. The download is embedded in the page, so no server URL exposes it. */
class IssuedKeysPanel extends Div {

    private static final int MAX_LINES = 8;

    IssuedKeysPanel(DeviceViewContext context, Map<String, String> keys) {
        String lines = keys.entrySet().stream()
                .map(each -> each.getKey() + "," + each.getValue())
                .collect(Collectors.joining("\n"));
        LabelledField text = LabelledField.textArea("issued-keys", context.t("devices.keys.label"), "");
        text.inputElement()
                .setAttribute("readonly", true)
                .setAttribute("rows", "" + Math.min(MAX_LINES, keys.size() + 1));
        text.setValue(lines);
        Anchor file = new Anchor();
        file.setText(context.t("devices.keys.save"));
        file.addClassNames("action", "primary");
        byte[] csv = ("id,key\n" + lines + "\n").getBytes(StandardCharsets.UTF_8);
        file.getElement()
                .setAttribute(
                        "href", "data:text/csv;base64," + Base64.getEncoder().encodeToString(csv))
                .setAttribute("download", "device-keys.csv")
                .setAttribute("router-ignore", true);
        add(MessageBanner.done(context.t("devices.keys", keys.size()), context.t("devices.keys.text"), text, file));
    }
}
