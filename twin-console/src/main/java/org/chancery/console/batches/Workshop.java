package org.chancery.console.batches;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.router.QueryParameters;
import java.util.Locale;
import java.util.Map;
import org.chancery.console.access.People;
import org.chancery.console.shell.ModelTexts;
import org.chancery.console.shell.OfficeTime;
import org.chancery.console.shell.Refusals;
import org.chancery.engine.Engine;
import org.chancery.engine.Operations;

/** Services and name lookups shared by the process administration views. */
public record Workshop(Engine engine, ModelTexts texts, Refusals refusals, People people, OfficeTime time) {

    public Operations operations() {
        return engine.workplace().operations();
    }

    /** Returns the service's title, or its key if it has none. */
    public String service(String key, Locale locale) {
        return engine.models().services().stream()
                .filter(service -> service.key().equals(key))
                .map(service -> ModelTexts.choose(service.titles(), locale))
                .findFirst()
                .or(() -> engine.models().versions().stream()
                        .filter(version -> version.key().equals(key))
                        .findFirst()
                        .map(newest -> texts.of(newest.definitionId(), locale).get("title")))
                .orElse(key);
    }

    /** Returns the element's name, or its id if it has none. */
    public String element(String definitionId, String element, Locale locale) {
        return texts.named(definitionId, element, locale)
                .filter(name -> !name.isBlank())
                .orElse(element);
    }

    /** Formats an error message that may name an element of this definition. */
    public String refusal(String code, String definitionId, String element, Locale locale) {
        return refusals.text(code, Map.of("element", element(definitionId, element, locale)), Map.of(), locale);
    }

    public String person(String personId, Component on) {
        Locale locale = on.getUI().orElseGet(UI::getCurrent).getLocale();
        return people.name(personId, locale).orElseGet(() -> on.getTranslation(people.unnamed(personId)));
    }

    /** Returns a link to the case's intervention view, or a dash for a process without a case. */
    public static Component link(String caseNumber) {
        if (caseNumber.isEmpty()) {
            return new Span("–");
        }
        Anchor link = new Anchor(address("intervene", "case", caseNumber), caseNumber);
        link.addClassName("case-number");
        return link;
    }

    public static String address(String path, String parameter, String value) {
        return path + "?" + QueryParameters.of(parameter, value).getQueryString();
    }

    public static NativeButton action(String text, Runnable act) {
        NativeButton button = new NativeButton(text, click -> act.run());
        button.addClassName("action");
        return button;
    }

    public static <T extends Component> T styled(T component, String... names) {
        component.addClassNames(names);
        return component;
    }
}
