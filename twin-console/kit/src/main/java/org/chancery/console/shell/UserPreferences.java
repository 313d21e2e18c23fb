package org.chancery.console.shell;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.page.ColorScheme;
import com.vaadin.flow.server.ServiceInitEvent;
import com.vaadin.flow.server.VaadinRequest;
import com.vaadin.flow.server.VaadinService;
import com.vaadin.flow.server.VaadinServiceInitListener;
import com.vaadin.flow.server.VaadinSession;
import jakarta.servlet.http.Cookie;
import java.util.Locale;
import java.util.Optional;

/**
 * The user's language, appearance and shortcut preferences. They are stored in cookies, so they also apply before
 * login. The defaults are the browser's language and text size and the system's colour scheme.
 */
public final class UserPreferences implements VaadinServiceInitListener {

    public static final String LANGUAGE = "chancery-language";
    public static final String SCHEME = "chancery-scheme";
    public static final String TEXT_SIZE = "chancery-type";
    private static final String SINGLE_KEYS = "chancery-single-keys";
    public static final int YEAR_SECONDS = 365 * 24 * 3600;

    @Override
    public void serviceInit(ServiceInitEvent init) {
        init.addIndexHtmlRequestListener(page -> {
            VaadinRequest request = page.getVaadinRequest();
            language(request).ifPresent(language -> {
                if (VaadinSession.getCurrent() != null) {
                    VaadinSession.getCurrent().setLocale(language);
                }
            });
            // set before the first paint, so that a dark page does not flash white
            String scheme = cookie(request, SCHEME).orElse("system");
            page.getDocument()
                    .selectFirst("html")
                    .attr("data-type", textSize(hasLargeText(request)))
                    .attr("style", "color-scheme: " + toColorScheme(scheme).getValue());
        });
        init.getSource().addUIInitListener(started -> {
            VaadinRequest request = VaadinService.getCurrentRequest();
            UI ui = started.getUI();
            language(request).ifPresent(ui::setLocale);
            ui.getPage()
                    .executeJs(
                            "document.documentElement.lang = $0", ui.getLocale().toLanguageTag());
            String scheme = cookie(request, SCHEME).orElse("system");
            ui.getPage().setColorScheme(toColorScheme(scheme));
        });
    }

    static void select(UI ui, Locale language) {
        setCookie(ui, LANGUAGE, language.getLanguage());
        ui.getSession().setLocale(language);
    }

    static void select(UI ui, boolean dark) {
        setCookie(ui, SCHEME, dark ? "dark" : "light");
        ui.getPage().setColorScheme(dark ? ColorScheme.Value.DARK : ColorScheme.Value.LIGHT);
    }

    static boolean hasLargeText() {
        return hasLargeText(VaadinService.getCurrentRequest());
    }

    private static boolean hasLargeText(VaadinRequest request) {
        return cookie(request, TEXT_SIZE).filter(textSize(true)::equals).isPresent();
    }

    static void setLargeText(UI ui, boolean large) {
        setCookie(ui, TEXT_SIZE, textSize(large));
        ui.getPage().executeJs("document.documentElement.dataset.type = $0", textSize(large));
    }

    private static String textSize(boolean large) {
        return large ? "large" : "usual";
    }

    /** Returns whether shortcuts without Ctrl or Alt are enabled; speech input can trigger them (WCAG 2.2, 2.1.4). */
    static boolean hasSingleKeyShortcuts() {
        return cookie(VaadinService.getCurrentRequest(), SINGLE_KEYS)
                .map(Boolean::parseBoolean)
                .orElse(true);
    }

    static void setSingleKeyShortcuts(UI ui, boolean on) {
        setCookie(ui, SINGLE_KEYS, String.valueOf(on));
    }

    private static void setCookie(UI ui, String name, String value) {
        ui.getPage()
                .executeJs(
                        "document.cookie = $0 + '=' + $1 + '; path=/; max-age=' + $2 + '; samesite=lax'",
                        name,
                        value,
                        YEAR_SECONDS);
    }

    private static Optional<Locale> language(VaadinRequest request) {
        return cookie(request, LANGUAGE).map(tag -> tag.equals("en") ? MessageBundles.ENGLISH : MessageBundles.CHINESE);
    }

    private static ColorScheme.Value toColorScheme(String scheme) {
        return switch (scheme) {
            case "dark" -> ColorScheme.Value.DARK;
            case "light" -> ColorScheme.Value.LIGHT;
            default -> ColorScheme.Value.SYSTEM;
        };
    }

    /** @param request may be null */
    public static Optional<String> cookie(VaadinRequest request, String name) {
        Cookie[] cookies = request == null ? null : request.getCookies();
        if (cookies != null) {
            for (Cookie cookie : cookies) {
                if (cookie.getName().equals(name)) {
                    return Optional.of(cookie.getValue());
                }
            }
        }
        return Optional.empty();
    }
}
