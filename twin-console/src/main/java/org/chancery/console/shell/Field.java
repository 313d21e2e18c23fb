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
import org.chancery.engine.Seals;

/** A native form control with a label and an optional hint. */
public class Field extends Div {

    private static final long serialVersionUID = 1;

    private final Element input;

    private Field(String id, String label, String hint, Element input) {
        this.input = input;
        addClassName("ground-field");
        NativeLabel name = new NativeLabel(label);
        name.setFor(id);
        input.setAttribute("id", id);
        input.addPropertyChangeListener("value", "input", change -> {});
        add(name);
        if (!hint.isEmpty()) {
            Paragraph below = new Paragraph(hint);
            below.setId(id + "-hint");
            below.addClassName("muted");
            input.setAttribute("aria-describedby", id + "-hint");
            add(below);
        }
        getElement().appendChild(input);
    }

    public static Field line(String id, String label, String hint) {
        Element input = new Element("input");
        input.setAttribute("autocomplete", "off");
        input.setAttribute("autocapitalize", "none");
        input.setAttribute("spellcheck", "false");
        return new Field(id, label, hint, input);
    }

    /**
     * Creates a field for a reason that will be recorded in the ledger.
     *
     * @param typed called on each change
     */
    public static Field ground(String id, String label, String hint, String text, Consumer<String> typed) {
        Element area = new Element("textarea");
        area.setAttribute("rows", "3");
        area.setAttribute("maxlength", String.valueOf(Seals.LONGEST_GROUND));
        area.setProperty("value", text);
        area.addPropertyChangeListener("value", change -> typed.accept(String.valueOf(change.getValue())));
        return new Field(id, label, hint, area);
    }

    public static Field text(String id, String label, String hint) {
        Element area = new Element("textarea");
        area.setAttribute("rows", "4");
        area.setAttribute("spellcheck", "false");
        return new Field(id, label, hint, area);
    }

    public static Field password(String id, String label) {
        Element input = new Element("input");
        input.setAttribute("type", "password");
        input.setAttribute("autocomplete", "current-password");
        return new Field(id, label, "", input);
    }

    /** @param none the label of the empty option */
    public static Field choice(String id, String label, String none, List<String> values) {
        return choice(id, label, none, values, value -> value);
    }

    /** @param words returns the label for a value */
    public static Field choice(String id, String label, String none, List<String> values, UnaryOperator<String> words) {
        Element select = new Element("select");
        Map<String, String> options = new LinkedHashMap<>();
        options.put("", none);
        values.forEach(value -> options.put(value, words.apply(value)));
        options.forEach((value, text) -> {
            Element option = new Element("option");
            option.setAttribute("value", value);
            option.setText(text);
            select.appendChild(option);
        });
        return new Field(id, label, "", select);
    }

    public String value() {
        return input.getProperty("value", "").strip();
    }

    public void set(String value) {
        input.setProperty("value", value);
    }

    public void onChange(Runnable changed) {
        input.addPropertyChangeListener("value", change -> changed.run());
    }

    /** Returns the native element, for setting its type and state. */
    public Element control() {
        return input;
    }

    public void clear() {
        input.setProperty("value", "");
    }
}
