package org.chancery.console.workbench;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import org.chancery.console.shell.Field;
import org.chancery.engine.Drafts;

/** Base class of the forms that create a draft. Each has a description, input fields and a submit button. */
abstract class WayToBegin extends Section {

    private static final long serialVersionUID = 1;

    final Div fields = new Div();
    final NativeButton button;

    private final String name;
    private final Paragraph problem = new Paragraph();

    /** @param name the prefix of the form's message keys, after {@code workbench.} */
    WayToBegin(String name) {
        this.name = name;
        getElement().setAttribute("data-way", name);
        Paragraph hint = new Paragraph(text("hint"));
        hint.addClassName("hint");
        problem.addClassName("way-problem");
        problem.getElement().setAttribute("role", "alert");
        button = new NativeButton(text("run"), click -> {
            problem.setText("");
            begin();
        });
        button.addClassName("action");
        add(new H3(text("title")), hint, fields, problem, button);
    }

    abstract void begin();

    /** Adds a single-line text field. */
    final Field line(String key, String hint) {
        Field field = Field.line(name + "-" + key, text(key), hint);
        field.control().setAttribute("maxlength", String.valueOf(Drafts.LONGEST_NAME));
        fields.add(field);
        return field;
    }

    /** Returns whether the value matches the pattern. If not, shows an error and focuses the field. */
    final boolean holds(Field field, String pattern, String key) {
        boolean fits = field.value().matches(pattern);
        field.control().setAttribute("aria-invalid", String.valueOf(!fits));
        if (!fits) {
            problem.setText(text(key + ".missing"));
            field.control().callJsFunction("focus");
        }
        return fits;
    }

    final void say(String text) {
        problem.setText(text);
    }

    final String text(String key) {
        return getTranslation("workbench." + name + "." + key);
    }
}
