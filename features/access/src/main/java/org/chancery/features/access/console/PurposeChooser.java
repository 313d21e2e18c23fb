package org.chancery.features.access.console;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Div;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.chancery.console.shell.HtmlCheckboxGroup;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.SimpleForm;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.EngineException;
import org.chancery.features.access.ConsentService.Purpose;

/** Adds the choice of a purpose, and then of its fields, to a form. */
final class PurposeChooser {

    private final AccessScreenContext context;
    private final List<Purpose> purposes;
    private final SimpleForm form;
    private final LabelledField choice;
    private final Div details = new Div();
    private Optional<HtmlCheckboxGroup> fields = Optional.empty();

    /** @param prefix the start of the form's message keys */
    PurposeChooser(AccessScreenContext context, List<Purpose> purposes, SimpleForm form, String prefix) {
        this.context = context;
        this.purposes = purposes;
        this.form = form;
        List<String> positions =
                IntStream.range(0, purposes.size()).mapToObj(String::valueOf).toList();
        choice = form.addField(
                "purpose",
                LabelledField.select(
                        "purpose",
                        form.getTranslation(prefix + ".purpose"),
                        form.getTranslation("consents.choose"),
                        positions,
                        position -> {
                            Purpose purpose = purposes.get(Integer.parseInt(position));
                            AccessFormatter formatter = formatter(purpose);
                            return form.getTranslation(
                                    prefix + ".option",
                                    formatter.department(purpose.department()),
                                    formatter.purpose(purpose.name()),
                                    formatter.register(purpose.register()));
                        }));
        choice.onChange(() -> showFields(prefix));
        form.add(details);
        if (purposes.size() == 1) {
            choice.setValue("0");
            showFields(prefix);
        }
    }

    AccessFormatter formatter(Purpose purpose) {
        return context.formatter(
                List.of(purpose.definitionId()), UI.getCurrent().getLocale());
    }

    private void showFields(String prefix) {
        details.removeAll();
        fields = findPurpose().map(purpose -> {
            AccessFormatter formatter = formatter(purpose);
            HtmlCheckboxGroup group = new HtmlCheckboxGroup(
                    form.getTranslation(prefix + ".fields"),
                    purpose.fields(),
                    field -> purpose.sensitive().contains(field)
                            ? form.getTranslation(prefix + ".sensitive", formatter.field(field))
                            : formatter.field(field));
            details.add(Widgets.hint(form.getTranslation("consents.law", formatter.law(purpose.legalBasis()))), group);
            return group;
        });
    }

    private Optional<Purpose> findPurpose() {
        return IntStream.range(0, purposes.size())
                .filter(position -> String.valueOf(position).equals(choice.value()))
                .mapToObj(purposes::get)
                .findFirst();
    }

    /** @throws EngineException.InvalidInput if none is chosen */
    Purpose purpose() {
        return findPurpose()
                .orElseThrow(() -> new EngineException.InvalidInput("purpose", "access.consent-purpose", Map.of()));
    }

    Set<String> fields() {
        return Set.copyOf(fields.map(HtmlCheckboxGroup::selectedValues).orElse(List.of()));
    }
}
