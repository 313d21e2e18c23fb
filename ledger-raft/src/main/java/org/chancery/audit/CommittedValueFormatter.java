package org.chancery.audit;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.chancery.ledger.CommittedValue;
import org.chancery.ledger.CommittedValue.Disclosure;
import org.chancery.ledger.verify.StrictJson;

/**
 * Formats committed values for display; verification always uses the raw text. A variable is committed as the engine's
 * type, a colon and text; a decision input or output as JSON; a personal field as a nested base64url commitment. Other
 * forms and unknown types are shown unchanged.
 *
 * @param zone the time zone, shown with each time
 * @param titles {@code field.<name>} and {@code option.<name>.<value>} from the case's files; none for a receipt
 */
record CommittedValueFormatter(VerifierMessages messages, ZoneId zone, Map<String, String> titles) {

    /** A monetary amount has two decimals; a number without them is often an identifier. */
    private static final Pattern AMOUNT = Pattern.compile("-?\\d{4,15}\\.\\d{2}");

    private static final Set<String> TAGS = Set.of("$number", "$date", "$time", "$dateTime", "$duration");
    private static final Pattern TYPED = Pattern.compile("([a-zA-Z]+):(.*)", Pattern.DOTALL);
    private static final Pattern COMMITMENT = Pattern.compile("[-_A-Za-z0-9]{43}");
    private static final Pattern ENTRY = Pattern.compile("(.+)\\[(\\d{1,9})]");
    private static final Pattern DECISION_VALUE = Pattern.compile("(inputs|outputs)\\.(.+)");
    private static final Pattern INTEGER = Pattern.compile("-?\\d+");
    private static final Pattern DECIMAL = Pattern.compile("(-?\\d+)(?:\\.(\\d+))?");

    /** Returns a value's title from the case's files, or else its name in the record. */
    String formatName(String name) {
        Matcher entry = ENTRY.matcher(name);
        if (entry.matches()) {
            return formatName(entry.group(1)) + " " + (Integer.parseInt(entry.group(2)) + 1L);
        }
        Matcher part = DECISION_VALUE.matcher(name);
        return part.matches()
                ? messages.format("name." + part.group(1), formatName(part.group(2)))
                : titles.getOrDefault("field." + name, name);
    }

    String formatValue(CommittedValue value) {
        return value.opened()
                .map(disclosure -> formatDisclosure(value.name(), disclosure))
                .orElseGet(() -> messages.format("values.withheld"));
    }

    private String formatDisclosure(String name, Disclosure disclosure) {
        if (disclosure.personal().isPresent()) {
            return formatText(name, disclosure.personal().get().text());
        }
        String value = disclosure.value();
        if (COMMITMENT.matcher(value).matches()) {
            return messages.format("value.sealed", value);
        }
        Matcher typed = TYPED.matcher(value);
        if (typed.matches()) {
            return formatTyped(name, typed.group(1), typed.group(2));
        }
        Matcher part = DECISION_VALUE.matcher(name);
        boolean output = part.matches() && part.group(1).equals("outputs");
        // a missing output is recorded as the string "null"
        return output && value.equals("\"null\"")
                ? messages.format("value.none")
                : StrictJson.parseValue(value)
                        .map(json -> formatJson(part.matches() ? part.group(2) : name, json))
                        .orElse(value);
    }

    private String formatTyped(String name, String type, String text) {
        if (type.equals("string")) {
            return formatText(name, text);
        }
        if (text.isEmpty()) {
            return messages.format("value.none");
        }
        Optional<String> known = switch (type) {
            case "boolean" ->
                text.equals("0") || text.equals("1") ? Optional.of(messages.format("value." + text)) : Optional.empty();
            case "date" -> instant(text).map(time -> messages.formatTime(time, zone));
            case "long", "integer", "short" ->
                INTEGER.matcher(text).matches() ? Optional.of(formatNumber(text)) : Optional.empty();
            case "decimal" -> formatDecimal(text);
            case "temporal", "json" -> StrictJson.parseValue(text).map(json -> formatJson(name, json));
            case "personal" -> Optional.of(messages.format("value.sealed", text));
            default -> Optional.empty();
        };
        return known.orElseGet(() -> messages.format("value.other", type, text));
    }

    private static Optional<Instant> instant(String millis) {
        try {
            return Optional.of(Instant.ofEpochMilli(Long.parseLong(millis)));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    private static Optional<String> formatDecimal(String text) {
        try {
            new BigDecimal(text);
            return Optional.of(formatNumber(text));
        } catch (NumberFormatException e) {
            return Optional.empty(); // NaN or infinite
        }
    }

    /** Formats plain text, a choice by its title, or a JSON list item by item. */
    private String formatText(String name, String text) {
        if (text.isEmpty()) {
            return messages.format("value.empty");
        }
        boolean list = text.startsWith("[")
                || text.startsWith("{") && ENTRY.matcher(name).matches();
        return (list ? StrictJson.parseValue(text) : Optional.empty())
                .map(parsed -> formatJson(name, parsed))
                .orElseGet(() -> formatChoice(name, text));
    }

    /** Formats a choice by its title and an amount as in the console; other text is unchanged. */
    private String formatChoice(String name, String text) {
        String title = titles.get("option." + name + "." + text);
        return title != null ? title : AMOUNT.matcher(text).matches() ? formatNumber(text) : text;
    }

    /** Formats a value that {@link StrictJson} has parsed. */
    String formatJson(String name, Object value) {
        return switch (value) {
            case Boolean bool -> messages.format(bool ? "value.1" : "value.0");
            case StrictJson.Number number -> formatNumber(number.literal());
            case String text when text.isEmpty() -> messages.format("value.empty");
            case String text -> formatTime(text).orElseGet(() -> formatChoice(name, text));
            case List<?> list when list.isEmpty() -> messages.format("value.empty");
            case List<?> list ->
                list.stream()
                        .map(each -> formatJson(name, each))
                        .collect(Collectors.joining(messages.format("list.and")));
            case Map<?, ?> members when members.isEmpty() -> messages.format("value.empty");
            case Map<?, ?> tagged
            when tagged.size() == 1
                    && TAGS.containsAll(tagged.keySet())
                    && tagged.values().iterator().next() instanceof String text ->
                tagged.containsKey("$number") ? formatNumber(text) : formatJson(name, text);
            case Map<?, ?> members ->
                members.entrySet().stream()
                        .map(each -> messages.format(
                                "list.member",
                                formatName((String) each.getKey()),
                                formatJson((String) each.getKey(), each.getValue())))
                        .collect(Collectors.joining(messages.format("list.and")));
            default -> messages.format("value.none");
        };
    }

    private Optional<String> formatTime(String text) {
        try {
            return Optional.of(messages.formatTime(Instant.parse(text), zone));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /** Adds digit grouping without rounding. */
    private static String formatNumber(String text) {
        Matcher plain = DECIMAL.matcher(text);
        if (!plain.matches()) {
            return text;
        }
        String fraction = plain.group(2);
        String sign = text.startsWith("-") ? "-" : "";
        String grouped = String.format(Locale.ROOT, "%,d", new BigInteger(plain.group(1)).abs());
        return sign + grouped + (fraction == null || fraction.equals("0") ? "" : "." + fraction);
    }

    /** @return empty if there is no such zone */
    static Optional<ZoneId> parseZone(String name) {
        try {
            return Optional.of(ZoneId.of(name));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }
}
