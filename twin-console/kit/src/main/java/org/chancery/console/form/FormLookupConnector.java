package org.chancery.console.form;

import com.vaadin.flow.dom.Element;
import com.vaadin.flow.server.VaadinServlet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.chancery.console.account.CurrentUser;
import org.chancery.engine.api.EngineException;
import org.springframework.web.context.support.WebApplicationContextUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Answers the requests of {@code lookup.js}, which offers choices while the user types into a form. */
final class FormLookupConnector {

    private static final String SOURCE = "event.detail.source";
    private static final String TEXT = "event.detail.text";
    private static final int MAX_LENGTH = 200;
    private static final int PAUSE_MILLIS = 250;

    private FormLookupConnector() {}

    static void connect(CaseForm form) {
        form.addAttachListener(attached -> attached.getUI().getPage().addJavaScript("context://console/lookup.js"));
        form.getElement()
                .addEventListener("form-lookup", event -> answer(form.getElement(), event.getEventData()))
                .addEventData(SOURCE)
                .addEventData(TEXT)
                .debounce(PAUSE_MILLIS);
    }

    private static void answer(Element form, JsonNode request) {
        String source = request.path(SOURCE).asString("");
        String text = request.path(TEXT).asString("");
        List<SuggestionProvider.Suggestion> choices = suggest(source, text);
        form.executeJs(
                "window.chanceryLookup(this, $0)",
                JsonMapper.shared().writeValueAsString(Map.of("source", source, "text", text, "choices", choices)));
    }

    /** Returns the beans of a type. Forms are created in too many places to have them injected. */
    static <T> Stream<T> beans(Class<T> type) {
        return WebApplicationContextUtils.getRequiredWebApplicationContext(
                VaadinServlet.getCurrent().getServletContext())
                .getBeanProvider(type)
                .stream();
    }

    static List<SuggestionProvider.Suggestion> suggest(String source, String text) {
        if (source.length() + text.length() > MAX_LENGTH) {
            return List.of();
        }
        try {
            return beans(SuggestionProvider.class)
                    .flatMap(provider -> provider.suggest(CurrentUser.actor(), source, text).stream())
                    .toList();
        } catch (EngineException unavailable) {
            return List.of(); // the user can still type the key, and submitting reports the outage
        }
    }
}
