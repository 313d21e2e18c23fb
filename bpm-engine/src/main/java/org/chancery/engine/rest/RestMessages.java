package org.chancery.engine.rest;

import java.util.Locale;
import java.util.Map;
import java.util.ResourceBundle;
import org.chancery.engine.EngineModules;

/** Resolves message codes to Chinese or English text. */
final class RestMessages {

    private RestMessages() {}

    static String format(String code, Map<String, Object> details, Locale requested) {
        Locale language = "zh".equals(requested.getLanguage()) ? Locale.SIMPLIFIED_CHINESE : Locale.ENGLISH;
        for (String name : EngineModules.messageBundles()) {
            ResourceBundle bundle = ResourceBundle.getBundle(name, language);
            if (bundle.containsKey(code)) {
                String text = bundle.getString(code);
                for (Map.Entry<String, Object> detail : details.entrySet()) {
                    text = text.replace("{" + detail.getKey() + "}", String.valueOf(detail.getValue()));
                }
                return text;
            }
        }
        return code; // a custom field check's code, whose text is in its service's bundle
    }
}
