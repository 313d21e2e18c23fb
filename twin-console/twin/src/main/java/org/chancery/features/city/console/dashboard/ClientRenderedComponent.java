package org.chancery.features.city.console.dashboard;

import com.vaadin.flow.component.HtmlComponent;
import java.util.HashMap;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/** An element rendered by a JavaScript module in {@code console/city}. Only changed state is sent to it. */
abstract class ClientRenderedComponent extends HtmlComponent {

    private static final JsonMapper JSON = JsonMapper.shared();

    private final String module;
    private final transient Map<String, Object> sent = new HashMap<>();

    /** @param name gives the element name {@code city-NAME} and the module name {@code NAME.js} */
    ClientRenderedComponent(String name) {
        super("city-" + name);
        module = "console/city/" + name + ".js";
        addDetachListener(detached -> sent.clear());
    }

    /** @param state the full state; its values must implement {@code equals} */
    final void sendState(Map<String, Object> state) {
        Map<String, Object> changes = new HashMap<>(state);
        changes.entrySet().removeAll(sent.entrySet());
        sent.putAll(changes);
        getElement()
                .executeJs(
                        "(this.script ??= import(new URL($0, document.baseURI))).then(() => this.tell(JSON.parse($1)))",
                        module,
                        JSON.writeValueAsString(changes));
    }
}
