package org.chancery.console.batches;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.router.QueryParameters;
import java.util.Locale;
import java.util.Map;
import org.chancery.console.account.DisplayNameResolver;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.admin.ProcessAdminService;
import org.chancery.engine.api.node.Engine;

/** Services and name lookups shared by the process administration views. */
public record ProcessAdminContext(
        Engine engine, ModelTextCache texts, ErrorMessages errors, DisplayNameResolver people, DateTimeFormats time) {

    public ProcessAdminService adminService() {
        return engine.processAdmin();
    }

    /** Returns the service's title, or its key if it has none. */
    public String serviceTitle(String key, Locale locale) {
        return engine.models().services().stream()
                .filter(service -> service.key().equals(key))
                .map(service -> ModelTextCache.localize(service.titles(), locale))
                .findFirst()
                .or(() -> engine.models().versions().stream()
                        .filter(version -> version.key().equals(key))
                        .findFirst()
                        .map(newest -> texts.get(newest.definitionId(), locale).get("title")))
                .orElse(key);
    }

    /** Returns the element's name, or its id if it has none. */
    public String elementName(String definitionId, String element, Locale locale) {
        return texts.findElementName(definitionId, element, locale)
                .filter(name -> !name.isBlank())
                .orElse(element);
    }

    /** Formats an error message that may name an element of this definition. */
    public String errorMessage(String code, String definitionId, String element, Locale locale) {
        return errors.text(code, Map.of("element", elementName(definitionId, element, locale)), Map.of(), locale);
    }

    public String personName(String personId, Component component) {
        Locale locale = component.getUI().orElseGet(UI::getCurrent).getLocale();
        return people.name(personId, locale).orElseGet(() -> component.getTranslation(people.placeholderKey(personId)));
    }

    /** Returns a link to the case's intervention view, or a dash for a process without a case. */
    public static Component caseLink(String caseNumber) {
        if (caseNumber.isEmpty()) {
            return new Span("–");
        }
        return Widgets.styled(new Anchor(url("intervene", "case", caseNumber), caseNumber), "case-number");
    }

    public static String url(String path, String parameter, String value) {
        return path + "?" + QueryParameters.of(parameter, value).getQueryString();
    }
}
