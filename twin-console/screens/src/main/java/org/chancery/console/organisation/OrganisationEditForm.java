package org.chancery.console.organisation;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.HtmlContainer;
import com.vaadin.flow.component.Tag;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.UnorderedList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.InvalidInput;

/** A small form with one action. Validation errors are listed above the fields, and the input is preserved. */
@Tag("form")
class OrganisationEditForm extends HtmlContainer {

    private static final Pattern SEPARATOR = Pattern.compile("(?U)[\\s,;，；、]+");

    private final transient ErrorMessages errors;
    private final String id;
    private final Div feedback = new Div();
    private final Div buttons = Widgets.box("entry-buttons");
    private final HashMap<String, LabelledField> fields = new HashMap<>();

    /** @param id the prefix of the field ids */
    OrganisationEditForm(ErrorMessages errors, String id) {
        this.errors = errors;
        this.id = id;
        addClassName("entry-form");
        add(feedback);
    }

    /** @param name the field's name in the engine's validation errors */
    LabelledField addTextField(String name, String hint, String value) {
        return addField(name, LabelledField.textInput(id + "-" + name, label(name), hint), value);
    }

    LabelledField addSelect(
            String name, String placeholder, List<String> values, UnaryOperator<String> labels, String value) {
        LabelledField field = LabelledField.select(id + "-" + name, label(name), placeholder, values, labels);
        field.inputElement()
                .getChildren()
                .forEach(option -> option.setAttribute("selected", value.equals(option.getAttribute("value"))));
        return addField(name, field, value);
    }

    private LabelledField addField(String name, LabelledField field, String value) {
        field.inputElement().setProperty("value", value);
        fields.put(name, field);
        add(field);
        return field;
    }

    private String label(String name) {
        return getTranslation("duties.field." + name);
    }

    /** Splits a field's value into codes at any common separator. */
    static Set<String> parseCodes(LabelledField field) {
        return SEPARATOR
                .splitAsStream(field.value())
                .filter(code -> !code.isEmpty())
                .collect(Collectors.toSet());
    }

    /** Completes the form with its submit button, which Enter also triggers. */
    void addSubmitButton(String label, Runnable action) {
        NativeButton submit = Widgets.styled(new NativeButton(label), "action", "primary");
        submit.getElement().setAttribute("type", "submit");
        getElement().addEventListener("submit", event -> execute(action)).preventDefault();
        buttons.add(submit);
        add(buttons);
    }

    /** Adds a secondary button. */
    void addButton(String label, Runnable action) {
        NativeButton button = new ActionButton(label, () -> execute(action)).plain();
        button.getElement().setAttribute("type", "button");
        buttons.add(button);
    }

    private void execute(Runnable action) {
        feedback.removeAll();
        fields.values().forEach(field -> field.inputElement().removeAttribute("aria-invalid"));
        try {
            action.run();
        } catch (InvalidInput invalid) {
            feedback.add(withFocus(validationBanner(invalid)));
        } catch (EngineException error) {
            feedback.add(withFocus(errors.banner(error, getLocale())));
        }
    }

    private MessageBanner validationBanner(InvalidInput invalid) {
        UnorderedList list = new UnorderedList();
        for (InvalidInput.Problem problem : invalid.problems()) {
            String text = errors.text(problem.code(), problem.details(), Map.of(), getLocale());
            list.add(new ListItem(getTranslation("list.member", label(problem.field()), text)));
            if (fields.containsKey(problem.field())) {
                fields.get(problem.field()).inputElement().setAttribute("aria-invalid", "true");
            }
        }
        return MessageBanner.problem(getTranslation("duties.not-saved"), "", list);
    }

    /** Focuses the component once it is displayed. */
    static <T extends Component> T withFocus(T component) {
        component.getElement().setAttribute("tabindex", "-1").callJsFunction("focus");
        return component;
    }
}
