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
class KeyboardShortcutsDialog extends Div {

    private static final String ID = "key-help";

    KeyboardShortcutsDialog() {
        H2 title = new H2(getTranslation("keys.title"));
        title.setId(ID + "-title");
        // otherwise, in a short window, the dialog would open scrolled past the list to its first control
        title.getElement().setAttribute("tabindex", "-1").setAttribute("autofocus", true);
        HtmlContainer dialog = new HtmlContainer(
                "dialog",
                title,
                new Paragraph(getTranslation("keys.lead")),
                shortcutList(),
                singleKeyCheckbox(),
                closeButton());
        dialog.setId(ID);
        dialog.addClassName("keys");
        dialog.getElement().setAttribute("aria-labelledby", ID + "-title");
        Span announcement = new Span();
        announcement.setId(ID + "-said");
        announcement.addClassName("heard-only");
        announcement
                .getElement()
                .setAttribute("aria-live", "polite")
                .setAttribute("data-nothing", getTranslation("keys.nothing"));
        add(dialog, announcement);
    }

    @Override
    protected void onAttach(AttachEvent attached) {
        attached.getUI().getPage().addJavaScript("context://console/keys.js");
    }

    /** Returns a button that opens the dialog from anywhere on the page. */
    NativeButton openButton() {
        NativeButton button = Widgets.styled(new NativeButton(getTranslation("keys.title")), "keys-button");
        button.getElement().setAttribute("data-icon", "keyboard").setAttribute("aria-haspopup", "dialog");
        return button;
    }

    private KeyValueList shortcutList() {
        KeyValueList keys = new KeyValueList();
        keys.setClassName("key-list"); // two columns, even on a phone
        return keys.addItem(getTranslation("keys.search"), key("Alt+K"))
                .addItem(getTranslation("keys.pages"), key("Alt+Shift+1…9"))
                .addItem(getTranslation("keys.next"), key("Ctrl+Alt+N"))
                .addItem(getTranslation("keys.claim"), key("Ctrl+Alt+C"))
                .addItem(getTranslation("keys.list"), key("Ctrl+Alt+L"))
                .addItem(getTranslation("keys.form"), key("Ctrl+Alt+F"))
                .addItem(getTranslation("keys.papers"), key("Ctrl+Alt+P"))
                .addItem(getTranslation("keys.filters"), key("Ctrl+Shift+F"))
                .addItem(getTranslation("keys.help"), key("?"))
                .addItem(getTranslation("keys.escape"), key("Esc"));
    }

    private static HtmlContainer key(String keys) {
        HtmlContainer key = new HtmlContainer("kbd");
        key.setText(keys);
        return key;
    }

    private HtmlCheckbox singleKeyCheckbox() {
        HtmlCheckbox checkbox = new HtmlCheckbox(
                ID + "-single",
                getTranslation("keys.single"),
                on -> UserPreferences.setSingleKeyShortcuts(UI.getCurrent(), on));
        checkbox.setChecked(UserPreferences.hasSingleKeyShortcuts());
        return checkbox;
    }

    private NativeButton closeButton() {
        NativeButton close = new NativeButton(getTranslation("keys.close"));
        close.setId(ID + "-close");
        close.addClassName("action");
        return close;
    }
}
