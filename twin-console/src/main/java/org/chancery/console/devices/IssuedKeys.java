package org.chancery.console.devices;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.stream.Collectors;
import org.chancery.console.shell.Field;
import org.chancery.console.shell.Notice;

/** Shows newly issued keys once. The download is embedded in the page, so no server URL exposes it. */
class IssuedKeys extends Div {

    private static final long serialVersionUID = 1;
    private static final int MOST_LINES = 8;

    IssuedKeys(Depot depot, Map<String, String> keys) {
        String lines = keys.entrySet().stream()
                .map(each -> each.getKey() + "," + each.getValue())
                .collect(Collectors.joining("\n"));
        Field text = Field.text("issued-keys", depot.t("devices.keys.label"), "");
        text.control().setAttribute("readonly", true).setAttribute("rows", "" + Math.min(MOST_LINES, keys.size() + 1));
        text.set(lines);
        Anchor file = new Anchor();
        file.setText(depot.t("devices.keys.save"));
        file.addClassNames("action", "primary");
        byte[] csv = ("id,key\n" + lines + "\n").getBytes(StandardCharsets.UTF_8);
        file.getElement()
                .setAttribute(
                        "href", "data:text/csv;base64," + Base64.getEncoder().encodeToString(csv))
                .setAttribute("download", "device-keys.csv")
                .setAttribute("router-ignore", true);
        add(new Notice(
                Notice.Kind.DONE, depot.t("devices.keys", keys.size()), depot.t("devices.keys.text"), text, file));
    }
}
