package org.chancery.features.city.twin.ngsi;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The media types of responses and notifications, in order of precedence (6.3.4). */
enum NgsiMediaType {
    JSON("application/json"),
    JSON_LD("application/ld+json"),
    GEO_JSON("application/geo+json");

    private static final Pattern WEIGHT = Pattern.compile(";q=([01](?:\\.\\d{0,3})?)");

    final String type;

    NgsiMediaType(String type) {
        this.type = type;
    }

    static Optional<NgsiMediaType> find(String type) {
        return Arrays.stream(values()).filter(media -> media.type.equals(type)).findAny();
    }

    /** Selects the type with the highest weight in an {@code Accept} header (RFC 9110, 12.5.1). */
    static NgsiMediaType negotiate(String accept, List<NgsiMediaType> supported) {
        List<String> ranges =
                List.of(accept.toLowerCase(Locale.ROOT).replace(" ", "").split(","));
        return supported.stream()
                .filter(media -> media.weight(ranges) > 0)
                .reduce((first, next) -> next.weight(ranges) > first.weight(ranges) ? next : first)
                .orElseThrow(() -> NgsiException.Kind.NOT_ACCEPTABLE.exception("The supported media types are "
                        + supported.stream().map(media -> media.type).toList() + "."));
    }

    private double weight(List<String> ranges) {
        for (String name : List.of(type, "application/*", "*/*")) {
            for (String range : ranges) {
                if (range.equals(name) || range.startsWith(name + ";")) {
                    Matcher weight = WEIGHT.matcher(range);
                    return weight.find() ? Double.parseDouble(weight.group(1)) : 1;
                }
            }
        }
        return 0;
    }
}
