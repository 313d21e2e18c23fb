package org.chancery.console.shell;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeLabel;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.dom.Element;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.chancery.engine.api.cases.CaseCertificationService;

/** A native form control with a label and an optional hint. */
public class LabelledField extends Div {

    private final Element input;

    private LabelledField(String id, String label, String hint, Element input) {
        this.input = input;
        addClassName("ground-field");
        NativeLabel name = new NativeLabel(label);
        name.setFor(id);
        input.setAttribute("id", id);
        input.addPropertyChangeListener("value", "input", change -> {});
        add(name);
        if (!hint.isEmpty()) {
            Paragraph hintText = new Paragraph(hint);
            hintText.setId(id + "-hint");
            hintText.addClassName("muted");
            input.setAttribute("aria-describedby", id + "-hint");
            add(hintText);
        }
        getElement().appendChild(input);
    }

    public static LabelledField textInput(String id, String label, String hint) {
        Element input = new Element("input");
        input.setAttribute("autocomplete", "off");
        input.setAttribute("autocapitalize", "none");
        input.setAttribute("spellcheck", "false");
        return new LabelledField(id, label, hint, input);
    }

    /**
     * Creates a field for a reason that will be recorded in the ledger.
     *
     * @param onChange called on each change
     */
    public static LabelledField reasonInput(
            String id, String label, String hint, String text, Consumer<String> onChange) {
        Element area = new Element("textarea");
        area.setAttribute("rows", "3");
        area.setAttribute("maxlength", String.valueOf(CaseCertificationService.MAX_REASON_LENGTH));
        area.setProperty("value", text);
        area.addPropertyChangeListener("value", change -> onChange.accept(String.valueOf(change.getValue())));
        return new LabelledField(id, label, hint, area);
    }

    public static LabelledField textArea(String id, String label, String hint) {
        Element area = new Element("textarea");
        area.setAttribute("rows", "4");
        area.setAttribute("spellcheck", "false");
        return new LabelledField(id, label, hint, area);
    }

    public static LabelledField password(String id, String label) {
        Element input = new Element("input");
        input.setAttribute("type", "password");
        input.setAttribute("autocomplete", "current-password");
        return new LabelledField(id, label, "", input);
    }

    /** Creates a field for choosing a password. */
    public static LabelledField newPassword(String id, String label, String hint) {
        return new LabelledField(id, label, hint, new Element("input").setAttribute("type", "password"))
                .with("autocomplete", "new-password");
    }

    /** Creates a field for a numeric one-time code. */
    public static LabelledField code(String id, String label, String hint) {
        return textInput(id, label, hint).with("autocomplete", "one-time-code").with("inputmode", "numeric");
    }

    /** Sets an attribute of the input element. */
    public LabelledField with(String attribute, String value) {
        input.setAttribute(attribute, value);
        return this;
    }

    boolean isPassword() {
        return "password".equals(input.getAttribute("type"));
    }

    /** @param placeholder the label of the empty option */
    public static LabelledField select(String id, String label, String placeholder, List<String> values) {
        return select(id, label, placeholder, values, value -> value);
    }

    /** @param labels returns the label for a value */
    public static LabelledField select(
            String id, String label, String placeholder, List<String> values, UnaryOperator<String> labels) {
        Element select = new Element("select");
        Map<String, String> options = new LinkedHashMap<>();
        options.put("", placeholder);
        values.forEach(value -> options.put(value, labels.apply(value)));
        options.forEach((value, text) -> {
            Element option = new Element("option");
            option.setAttribute("value", value);
            option.setText(text);
            select.appendChild(option);
        });
        return new LabelledField(id, label, "", select);
    }

    public String value() {
        String value = input.getProperty("value", "");
        return isPassword() ? value : value.strip();
    }

    public void setValue(String value) {
        input.setProperty("value", value);
    }

    public void onChange(Runnable listener) {
        input.addPropertyChangeListener("value", change -> listener.run());
    }

    /** Returns the native element, for setting its type and state. */
    public Element inputElement() {
        return input;
    }

    public void clear() {
        input.setProperty("value", "");
    }
}
