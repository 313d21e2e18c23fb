package org.chancery.engine.rest;

import java.util.Locale;
import java.util.Map;
import java.util.MissingResourceException;
import java.util.ResourceBundle;

/** Resolves message codes to Chinese or English text. */
final class RestMessages {

    private static final String BUNDLE = "org.chancery.engine.messages";

    private RestMessages() {}

    static String format(String code, Map<String, Object> details, Locale requested) {
        Locale language = "zh".equals(requested.getLanguage()) ? Locale.SIMPLIFIED_CHINESE : Locale.ENGLISH;
        try {
            String text = ResourceBundle.getBundle(BUNDLE, language).getString(code);
            for (Map.Entry<String, Object> detail : details.entrySet()) {
                text = text.replace("{" + detail.getKey() + "}", String.valueOf(detail.getValue()));
            }
            return text;
        } catch (MissingResourceException e) {
            return code; // a custom field check's code, whose text is in its service's bundle
        }
    }
}
