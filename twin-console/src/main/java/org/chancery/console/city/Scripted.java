package org.chancery.console.city;

import com.vaadin.flow.component.HtmlComponent;
import java.util.HashMap;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/** An element rendered by a JavaScript module in {@code console/city}. Only changed state is sent to it. */
abstract class Scripted extends HtmlComponent {

    private static final long serialVersionUID = 1;
    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final String module;
    private final transient Map<String, Object> told = new HashMap<>();

    /** @param name gives the element name {@code city-NAME} and the module name {@code NAME.js} */
    Scripted(String name) {
        super("city-" + name);
        module = "console/city/" + name + ".js";
        addDetachListener(left -> told.clear());
    }

    /** @param all the full state; its values must implement {@code equals} */
    final void tell(Map<String, Object> all) {
        Map<String, Object> news = new HashMap<>(all);
        news.entrySet().removeAll(told.entrySet());
        told.putAll(news);
        getElement()
                .executeJs(
                        "(this.script ??= import(new URL($0, document.baseURI))).then(() => this.tell(JSON.parse($1)))",
                        module,
                        JSON.writeValueAsString(news));
    }
}
