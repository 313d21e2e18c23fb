package org.chancery.console.ledger;

import com.vaadin.flow.component.Component;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.console.shell.ModelTextCache;
import tools.jackson.databind.JsonNode;

/**
 * Describes ledger entries in the user's language. An event type's name is the message {@code act.TYPE}.
 *
 * @param view provides the translations
 * @param definitions the definition ids by process key and version, separated by a space
 * @param services the titles by process key
 */
record LedgerEntryFormatter(
        Component view,
        Locale locale,
        ModelTextCache texts,
        Map<String, String> definitions,
        Map<String, String> services) {

    private static final int MAX_SUMMARY_ITEMS = 5;

    /** Returns the service that a case's entry concerns, or else the kind of entry. */
    String subject(LedgerEntrySummary entry) {
        return entry.kind().equals("business") && entry.services().size() == 1
                ? title(entry.services().getFirst())
                : view.getTranslation("entry." + entry.kind());
    }

    /** Summarises the first events and counts duplicates. */
    String summary(LedgerEntrySummary entry) {
        Map<String, Integer> described = new LinkedHashMap<>();
        events(entry).forEach(event -> described.merge(event, 1, Integer::sum));
        List<String> phrases = described.entrySet().stream()
                .limit(MAX_SUMMARY_ITEMS)
                .map(item -> item.getValue() == 1
                        ? item.getKey()
                        : view.getTranslation("act.times", String.valueOf(item.getValue()), item.getKey()))
                .collect(Collectors.toCollection(ArrayList::new));
        if (described.size() > MAX_SUMMARY_ITEMS) {
            phrases.add(view.getTranslation("act.more", String.valueOf(described.size() - MAX_SUMMARY_ITEMS)));
        }
        return String.join(view.getTranslation("list.and"), phrases);
    }

    /** Returns the texts by which the entry can be found, including the events that its summary omits. */
    Stream<String> words(LedgerEntrySummary entry) {
        return Stream.concat(Stream.of(subject(entry)), events(entry));
    }

    /** Taken flows are omitted as redundant. */
    private Stream<String> events(LedgerEntrySummary entry) {
        return entry.transitions()
                .filter(transition -> !transition.path("type").stringValue("").equals("taken"))
                .map(transition -> describe(transition, transition.has("process") ? transition : entry.json()));
    }

    /** @param source has the transition's process and version */
    private String describe(JsonNode transition, JsonNode source) {
        String element = transition.path("element").stringValue("");
        String definition = definitions.get(source.path("process").stringValue("")
                + ' '
                + source.path("version").asString(""));
        String name =
                definition == null || element.isEmpty() ? element : texts.elementName(definition, element, "", locale);
        String type = transition.path("type").stringValue("");
        String described = view.getTranslation("act." + type, name);
        return described.equals("act." + type) ? (type + " " + name).strip() : described;
    }

    private String title(String service) {
        return services.getOrDefault(service, service);
    }
}
