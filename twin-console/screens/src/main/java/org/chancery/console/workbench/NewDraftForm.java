package org.chancery.console.workbench;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.workbench.DraftService;

/** Base class of the forms that create a draft. Each has a description, input fields and a submit button. */
abstract class NewDraftForm extends Section {

    final Div fields = new Div();
    final NativeButton button;

    private final String name;
    private final Paragraph error = Widgets.styled(new Paragraph(), "way-problem");

    /** @param name the prefix of the form's message keys, after {@code workbench.} */
    NewDraftForm(String name) {
        this.name = name;
        getElement().setAttribute("data-way", name);
        Paragraph hint = Widgets.styled(new Paragraph(text("hint")), "hint");
        error.getElement().setAttribute("role", "alert");
        button = new ActionButton(text("run"), () -> {
            error.setText("");
            submit();
        });
        add(new H3(text("title")), hint, fields, error, button);
    }

    abstract void submit();

    /** Adds a single-line text field. */
    final LabelledField addTextField(String key, String hint) {
        LabelledField field = LabelledField.textInput(name + "-" + key, text(key), hint);
        field.inputElement().setAttribute("maxlength", String.valueOf(DraftService.MAX_NAME_LENGTH));
        fields.add(field);
        return field;
    }

    /** Returns whether the value matches the pattern. If not, shows an error and focuses the field. */
    final boolean validate(LabelledField field, String pattern, String key) {
        boolean valid = field.value().matches(pattern);
        field.inputElement().setAttribute("aria-invalid", String.valueOf(!valid));
        if (!valid) {
            error.setText(text(key + ".missing"));
            field.inputElement().callJsFunction("focus");
        }
        return valid;
    }

    final void showError(String text) {
        error.setText(text);
    }

    final String text(String key) {
        return getTranslation("workbench." + name + "." + key);
    }
}
