package org.chancery.console.form;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Looks up the address fields of a form in a register of streets. Such a field names the register in its property
 * {@code streets}, and may name the field with its district in {@code district}.
 */
final class AddressChecker {

    /** 示范路88号3栋, and 88 Elm Road, Springfield. */
    private static final List<Pattern> FORMATS = List.of(
            Pattern.compile("(?<street>\\D+)(?<number>\\d{1,5})号.*", Pattern.DOTALL),
            Pattern.compile("(?<number>\\d{1,5}) (?<street>[^,]+).*", Pattern.DOTALL));

    private AddressChecker() {}

    /** Returns the keys of the fields whose street or house number is not in the register. */
    static List<String> findUnknown(JsonNode schema, Map<String, Object> values) {
        if (FormLookupConnector.beans(SuggestionProvider.class).findAny().isEmpty()) {
            return List.of(); // no feature offers registers to forms
        }
        return schema.findParents("key").stream()
                .filter(field -> !field.at("/properties/streets").asString("").isEmpty())
                .filter(field -> values.get(field.path("key").asString("")) instanceof String address
                        && !address.isBlank()
                        && !isKnown(field.path("properties"), address.strip(), values))
                .map(field -> field.path("key").asString())
                .toList();
    }

    private static boolean isKnown(JsonNode properties, String address, Map<String, Object> values) {
        String district = properties.path("district").asString("");
        return FORMATS.stream()
                .map(format -> format.matcher(address))
                .filter(Matcher::matches)
                .anyMatch(parts -> {
                    String key = (district.isEmpty() ? "" : values.get(district) + "/") + parts.group("street");
                    int number = Integer.parseInt(parts.group("number"));
                    return FormLookupConnector.suggest(
                                    properties.path("streets").asString(), key)
                            .stream()
                            .anyMatch(street -> street.key().equalsIgnoreCase(key)
                                    && number >= column(street, "firstNumber", 0)
                                    && number <= column(street, "lastNumber", Integer.MAX_VALUE));
                });
    }

    private static int column(SuggestionProvider.Suggestion street, String name, int fallback) {
        return JsonMapper.shared().valueToTree(street.columns()).path(name).asInt(fallback);
    }
}
