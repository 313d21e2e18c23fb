package org.chancery.console.shell;

import com.vaadin.flow.component.AttachEvent;
import com.vaadin.flow.component.HtmlContainer;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;

/**
 * Lists the keyboard shortcuts, which {@code keys.js} implements. A view opts in by setting {@code data-key} on an
 * element: {@code claim} and {@code next} are clicked; {@code search}, {@code list}, {@code form}, {@code papers} and
 * {@code filters} get the focus, or their current or first item does.
 */
class KeyHelp extends Div {

    private static final long serialVersionUID = 1;
    private static final String ID = "key-help";

    KeyHelp() {
        H2 title = new H2(getTranslation("keys.title"));
        title.setId(ID + "-title");
        // otherwise, in a short window, the dialog would open scrolled past the list to its first control
        title.getElement().setAttribute("tabindex", "-1").setAttribute("autofocus", true);
        HtmlContainer dialog = new HtmlContainer(
                "dialog", title, new Paragraph(getTranslation("keys.lead")), keys(), singleKeys(), close());
        dialog.setId(ID);
        dialog.addClassName("keys");
        dialog.getElement().setAttribute("aria-labelledby", ID + "-title");
        Span said = new Span();
        said.setId(ID + "-said");
        said.addClassName("heard-only");
        said.getElement()
                .setAttribute("aria-live", "polite")
                .setAttribute("data-nothing", getTranslation("keys.nothing"));
        add(dialog, said);
    }

    @Override
    protected void onAttach(AttachEvent attached) {
        attached.getUI().getPage().addJavaScript("context://console/keys.js");
    }

    /** Returns a button that opens the dialog from anywhere on the page. */
    NativeButton button() {
        NativeButton button = new NativeButton(getTranslation("keys.title"));
        button.addClassName("keys-button");
        button.getElement().setAttribute("data-icon", "keyboard").setAttribute("aria-haspopup", "dialog");
        return button;
    }

    private Facts keys() {
        Facts keys = new Facts();
        keys.setClassName("key-list"); // two columns, even on a phone
        return keys.fact(getTranslation("keys.search"), key("Alt+K"))
                .fact(getTranslation("keys.pages"), key("Alt+Shift+1…9"))
                .fact(getTranslation("keys.next"), key("Ctrl+Alt+N"))
                .fact(getTranslation("keys.claim"), key("Ctrl+Alt+C"))
                .fact(getTranslation("keys.list"), key("Ctrl+Alt+L"))
                .fact(getTranslation("keys.form"), key("Ctrl+Alt+F"))
                .fact(getTranslation("keys.papers"), key("Ctrl+Alt+P"))
                .fact(getTranslation("keys.filters"), key("Ctrl+Shift+F"))
                .fact(getTranslation("keys.help"), key("?"))
                .fact(getTranslation("keys.escape"), key("Esc"));
    }

    private static HtmlContainer key(String keys) {
        HtmlContainer key = new HtmlContainer("kbd");
        key.setText(keys);
        return key;
    }

    private Tick singleKeys() {
        Tick tick = new Tick(
                ID + "-single", getTranslation("keys.single"), on -> Preferences.chooseSingleKeys(UI.getCurrent(), on));
        tick.set(Preferences.hasSingleKeys());
        return tick;
    }

    private NativeButton close() {
        NativeButton close = new NativeButton(getTranslation("keys.close"));
        close.setId(ID + "-close");
        close.addClassName("action");
        return close;
    }
}
