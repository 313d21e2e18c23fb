package org.chancery.audit;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Localised messages for conformance findings, one sentence per code. The {@linkplain StructuredMessage#plain plain}
 * English message is the reason that witnesses sign. The {@code findings} bundles (zh-CN and en) are also built into
 * the browser verifier.
 */
public final class FindingMessages {

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{([a-zA-Z]+)(?::([a-z]+))?}");
    private static final String ELEMENT = "element";
    private static final String TITLE_PREFIX = "what.";

    private final ResourceBundle bundle;

    /** @param locale Chinese; any other locale selects English */
    public FindingMessages(Locale locale) {
        bundle = ResourceBundle.getBundle(
                "org.chancery.ledger.findings",
                locale.getLanguage().equals("zh") ? Locale.SIMPLIFIED_CHINESE : Locale.ENGLISH,
                ResourceBundle.Control.getNoFallbackControl(ResourceBundle.Control.FORMAT_PROPERTIES));
    }

    /**
     * @param code the finding's code
     * @param element the model element; may be empty
     * @param details the finding's named values; {@code NAMEOrg} is the organisation of the person NAME
     * @return empty if the code is unknown
     */
    public Optional<StructuredMessage> of(String code, String element, Map<String, String> details) {
        return bundle.containsKey(code) && !code.startsWith(TITLE_PREFIX)
                ? Optional.of(expand(bundle.getString(code), element, details))
                : Optional.empty();
    }

    /** Returns the short title of a finding; empty if the code is unknown. */
    public Optional<String> title(String code) {
        String key = TITLE_PREFIX + code;
        return bundle.containsKey(key) ? Optional.of(bundle.getString(key)) : Optional.empty();
    }

    private static StructuredMessage expand(String text, String element, Map<String, String> details) {
        List<StructuredMessage.Part> parts = new ArrayList<>();
        Matcher placeholder = PLACEHOLDER.matcher(text);
        int at = 0;
        while (placeholder.find()) {
            String name = placeholder.group(1);
            addText(parts, text.substring(at, placeholder.start()));
            at = placeholder.end();
            if (name.equals(ELEMENT)) {
                parts.add(new StructuredMessage.Term(StructuredMessage.Kind.ELEMENT, element, ""));
            } else if (details.containsKey(name)) {
                parts.add(new StructuredMessage.Term(
                        parseKind(placeholder.group(2)), details.get(name), details.getOrDefault(name + "Org", "")));
            } else {
                addText(parts, "{" + name + "}"); // the detail was not supplied
            }
        }
        addText(parts, text.substring(at));
        return new StructuredMessage(parts);
    }

    private static void addText(List<StructuredMessage.Part> parts, String text) {
        if (!text.isEmpty()) {
            parts.add(new StructuredMessage.Text(text));
        }
    }

    private static StructuredMessage.Kind parseKind(String label) {
        return label == null
                ? StructuredMessage.Kind.VALUE
                : StructuredMessage.Kind.valueOf(label.toUpperCase(Locale.ROOT));
    }
}
