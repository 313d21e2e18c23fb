package org.chancery.console.form;

import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    /** @param district the start of its street's key */
    record Address(String field, String register, String district, String text) {}

    /** Returns the addresses whose street or house number is not in the register. */
    static List<Address> findUnknown(JsonNode schema, Map<String, Object> values) {
        if (FormLookupConnector.beans(SuggestionProvider.class).findAny().isEmpty()) {
            return List.of(); // no feature offers registers to forms
        }
        return schema.findParents("key").stream()
                .filter(field -> !field.at("/properties/streets").asString("").isEmpty())
                .flatMap(field -> read(field, values).stream())
                .filter(address -> !isKnown(address))
                .toList();
    }

    private static Optional<Address> read(JsonNode field, Map<String, Object> values) {
        String key = field.path("key").asString("");
        String district = field.at("/properties/district").asString("");
        return values.get(key) instanceof String text && !text.isBlank()
                ? Optional.of(new Address(
                        key,
                        field.at("/properties/streets").asString(),
                        district.isEmpty() ? "" : values.get(district) + "/",
                        text.strip()))
                : Optional.empty();
    }

    private static boolean isKnown(Address address) {
        return FORMATS.stream()
                .map(format -> format.matcher(address.text()))
                .filter(Matcher::matches)
                .anyMatch(parts -> {
                    String key = address.district() + parts.group("street");
                    int number = Integer.parseInt(parts.group("number"));
                    return FormLookupConnector.suggest(address.register(), key).stream()
                            .anyMatch(street -> street.key().equalsIgnoreCase(key)
                                    && number >= column(street, "firstNumber", 0)
                                    && number <= column(street, "lastNumber", Integer.MAX_VALUE));
                });
    }

    private static int column(SuggestionProvider.Suggestion street, String name, int fallback) {
        return JsonMapper.shared().valueToTree(street.columns()).path(name).asInt(fallback);
    }
}
