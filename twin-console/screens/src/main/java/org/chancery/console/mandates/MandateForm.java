package org.chancery.console.mandates;

import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.HtmlCheckboxGroup;
import org.chancery.console.shell.HtmlSelect;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.SimpleForm;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.MandateService;
import org.chancery.engine.api.model.ModelService;
import org.chancery.engine.api.node.Engine;

/** Gives a mandate for one principal. */
class MandateForm extends SimpleForm {

    private static final int DEFAULT_MONTHS = 3;

    private final String principal;

    MandateForm(Engine engine, String principal, LocalDate today, ErrorMessages errors, Runnable onGranted) {
        super(errors);
        this.principal = principal;
        MandateService mandates = engine.service(MandateService.class);
        Set<String> delegable = mandates.listDelegableServices(principal);
        Map<String, String> titles = HtmlSelect.sortByLabel(
                engine.models().services().stream()
                        .filter(service -> delegable.contains(service.key()))
                        .collect(Collectors.toMap(
                                ModelService.Service::key,
                                service -> ModelTextCache.localize(service.titles(), getLocale()))),
                getLocale());
        LabelledField name = addInput("name");
        LabelledField identifier = addInput("identifier");
        HtmlCheckboxGroup services = new HtmlCheckboxGroup(
                        getTranslation("mandates.services"), List.copyOf(titles.keySet()), titles::get)
                .withHint(getTranslation("mandates.services.hint"));
        add(services);
        LabelledField from = addDate("from", today, today);
        LabelledField until = addDate("until", today, today.plusMonths(DEFAULT_MONTHS));
        add(Widgets.hint(getTranslation("mandates.give.text")));
        onSubmit(getTranslation("mandates.give.submit"), () -> {
            MandateService.Terms terms = new MandateService.Terms(
                    principal, Set.copyOf(services.selectedValues()), parse("from", from), parse("until", until));
            mandates.grant(CurrentUser.actor(), name.value(), identifier.value(), terms);
            onGranted.run();
        });
    }

    private LabelledField addInput(String name) {
        String key = "mandates." + name;
        return addField(
                name,
                LabelledField.textInput(name + "-" + principal, getTranslation(key), getTranslation(key + ".hint")));
    }

    private LabelledField addDate(String name, LocalDate earliest, LocalDate initial) {
        LabelledField field = addInput(name).with("type", "date").with("min", earliest.toString());
        field.setValue(initial.toString());
        return field;
    }

    private static LocalDate parse(String name, LabelledField field) {
        try {
            return LocalDate.parse(field.value());
        } catch (DateTimeParseException e) {
            throw new EngineException.InvalidInput(name, "field.date", Map.of());
        }
    }
}
