package org.chancery.console.shell;

import com.vaadin.flow.i18n.I18NProvider;
import java.text.MessageFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.MissingResourceException;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.stream.Stream;
import org.chancery.engine.api.module.EngineModules;

/** The message bundles of the console, the engine and the services, in Chinese and English. */
public final class MessageBundles implements I18NProvider {

    public static final Locale CHINESE = Locale.SIMPLIFIED_CHINESE;
    public static final Locale ENGLISH = Locale.ENGLISH;

    private static final ResourceBundle.Control EXACT =
            ResourceBundle.Control.getNoFallbackControl(ResourceBundle.Control.FORMAT_PROPERTIES);

    private final List<String> bundles;
    private final Map<Locale, String> officeNames;

    /** @param bundles base names, in lookup order */
    public MessageBundles(List<String> bundles) {
        this(bundles, Map.of());
    }

    /** @param officeNames replace the product's name, by language; an empty one replaces nothing */
    public MessageBundles(List<String> bundles, Map<Locale, String> officeNames) {
        this.officeNames = Map.copyOf(officeNames);
        this.bundles = List.copyOf(bundles);
    }

    /** Returns the base names of the bundles of the console, the engine and the installed modules. */
    public static List<String> installed() {
        return Stream.concat(Stream.of("org.chancery.console.messages"), EngineModules.messageBundles().stream())
                .toList();
    }

    @Override
    public List<Locale> getProvidedLocales() {
        return List.of(CHINESE, ENGLISH);
    }

    /** Returns the text, or the key if it is missing, so that the gap is visible on screen and in the bundle test. */
    @Override
    public String getTranslation(String key, Locale locale, Object... parameters) {
        return find(key, locale)
                .map(text -> parameters.length == 0 ? text : new MessageFormat(text, locale).format(parameters))
                .orElse(key);
    }

    public Optional<String> find(String key, Locale locale) {
        Locale language = locale.getLanguage().equals("en") ? ENGLISH : CHINESE;
        if (key.equals("product.name")
                && !officeNames.getOrDefault(language, "").isEmpty()) {
            return Optional.of(officeNames.get(language));
        }
        for (String base : bundles) {
            try {
                ResourceBundle bundle =
                        ResourceBundle.getBundle(base, language, MessageBundles.class.getClassLoader(), EXACT);
                if (bundle.containsKey(key)) {
                    return Optional.of(bundle.getString(key));
                }
            } catch (MissingResourceException missing) {
                continue; // a service may have no texts of its own
            }
        }
        return Optional.empty();
    }
}
