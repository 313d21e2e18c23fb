package org.chancery.console.shell;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.dom.Element;
import java.util.Locale;

/** The switches for language, large text and colour scheme, shown on every view. */
class PreferenceControls extends Div {

    PreferenceControls() {
        addClassName("controls");
        add(languageButton(), largeTextButton(), colourSchemeButton());
    }

    private NativeButton languageButton() {
        boolean english = getLocale().getLanguage().equals("en");
        Locale other = english ? MessageBundles.CHINESE : MessageBundles.ENGLISH;
        NativeButton button = new NativeButton(english ? "中文" : "English", click -> {
            UI ui = UI.getCurrent();
            UserPreferences.select(ui, other);
            ui.getPage().executeJs("window.location.reload()");
        });
        button.getElement().setAttribute("lang", other.toLanguageTag());
        button.addClassName("bare");
        return button;
    }

    private NativeButton largeTextButton() {
        NativeButton button = Widgets.styled(new NativeButton(), "bare");
        button.setTitle(getTranslation("type.large"));
        Element element = button.getElement()
                .setAttribute("data-icon", "type")
                .setAttribute("aria-label", getTranslation("type.large"))
                .setAttribute("aria-pressed", String.valueOf(UserPreferences.hasLargeText()));
        button.addClickListener(click -> {
            boolean large = !Boolean.parseBoolean(element.getAttribute("aria-pressed"));
            element.setAttribute("aria-pressed", String.valueOf(large));
            UserPreferences.setLargeText(UI.getCurrent(), large);
        });
        return button;
    }

    private NativeButton colourSchemeButton() {
        NativeButton button = Widgets.styled(new NativeButton(), "bare", "scheme");
        button.getElement().setAttribute("data-icon", "scheme");
        button.getElement().setAttribute("aria-label", getTranslation("scheme.switch"));
        button.setTitle(getTranslation("scheme.switch"));
        // Only the browser knows what 'system' resolves to.
        button.addClickListener(click -> UI.getCurrent()
                .getPage()
                .executeJs("const own = getComputedStyle(document.documentElement).colorScheme;"
                        + " return own.includes('light dark') || own === 'normal'"
                        + " ? matchMedia('(prefers-color-scheme: dark)').matches : own.includes('dark')")
                .then(Boolean.class, dark -> UserPreferences.select(UI.getCurrent(), !dark)));
        return button;
    }
}
