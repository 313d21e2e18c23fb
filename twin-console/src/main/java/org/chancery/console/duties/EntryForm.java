package org.chancery.console.duties;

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
import org.chancery.console.shell.Field;
import org.chancery.console.shell.Notice;
import org.chancery.console.shell.Refusals;
import org.chancery.engine.EngineException;
import org.chancery.engine.EngineException.InvalidInput;

/** A small form with one action. Validation errors are listed above the fields, and the input is preserved. */
@Tag("form")
class EntryForm extends HtmlContainer {

    private static final long serialVersionUID = 1;
    private static final Pattern BETWEEN = Pattern.compile("(?U)[\\s,;，；、]+");

    private final transient Refusals refusals;
    private final String id;
    private final Div above = new Div();
    private final Div buttons = new Div();
    private final HashMap<String, Field> fields = new HashMap<>();

    /** @param id the prefix of the field ids */
    EntryForm(Refusals refusals, String id) {
        this.refusals = refusals;
        this.id = id;
        addClassName("entry-form");
        buttons.addClassName("entry-buttons");
        add(above);
    }

    /** @param name the field's name in the engine's validation errors */
    Field line(String name, String hint, String value) {
        return field(name, Field.line(id + "-" + name, label(name), hint), value);
    }

    Field choice(String name, String none, List<String> values, UnaryOperator<String> words, String value) {
        Field field = Field.choice(id + "-" + name, label(name), none, values, words);
        field.control()
                .getChildren()
                .forEach(option -> option.setAttribute("selected", value.equals(option.getAttribute("value"))));
        return field(name, field, value);
    }

    private Field field(String name, Field field, String value) {
        field.control().setProperty("value", value);
        fields.put(name, field);
        add(field);
        return field;
    }

    private String label(String name) {
        return getTranslation("duties.field." + name);
    }

    /** Splits a field's value into codes at any common separator. */
    static Set<String> codes(Field field) {
        return BETWEEN.splitAsStream(field.value())
                .filter(code -> !code.isEmpty())
                .collect(Collectors.toSet());
    }

    /** Completes the form with its submit button, which Enter also triggers. */
    void submits(String label, Runnable act) {
        NativeButton submit = new NativeButton(label);
        submit.addClassNames("action", "primary");
        submit.getElement().setAttribute("type", "submit");
        getElement().addEventListener("submit", event -> attempt(act)).preventDefault();
        buttons.add(submit);
        add(buttons);
    }

    /** Adds a secondary button. */
    void offers(String label, Runnable act) {
        NativeButton button = new NativeButton(label, click -> attempt(act));
        button.addClassNames("action", "plain");
        button.getElement().setAttribute("type", "button");
        buttons.add(button);
    }

    private void attempt(Runnable act) {
        above.removeAll();
        fields.values().forEach(field -> field.control().removeAttribute("aria-invalid"));
        try {
            act.run();
        } catch (InvalidInput unfit) {
            above.add(focused(problems(unfit)));
        } catch (EngineException refusal) {
            above.add(focused(refusals.notice(refusal, getLocale())));
        }
    }

    private Notice problems(InvalidInput unfit) {
        UnorderedList list = new UnorderedList();
        for (InvalidInput.Problem problem : unfit.problems()) {
            String text = refusals.text(problem.code(), problem.details(), Map.of(), getLocale());
            list.add(new ListItem(getTranslation("list.member", label(problem.field()), text)));
            if (fields.containsKey(problem.field())) {
                fields.get(problem.field()).control().setAttribute("aria-invalid", "true");
            }
        }
        return new Notice(Notice.Kind.PROBLEM, getTranslation("duties.not-saved"), "", list);
    }

    /** Focuses the component once it is displayed. */
    static <T extends Component> T focused(T shown) {
        shown.getElement().setAttribute("tabindex", "-1").callJsFunction("focus");
        return shown;
    }
}
