package org.chancery.console.ledger;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Pre;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.router.RouterLink;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ShardUrls;
import org.chancery.console.shell.Widgets;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A page of ledger entries, newest first. Each expands to show its public part, which names no person. */
class LedgerEntryList extends Div {

    private static final int PAGE_SIZE = 20;
    /** The size to which the list may grow through live updates. */
    private static final int MAX_ENTRIES = 200;

    private static final int MAX_SUMMARY_ITEMS = 5;
    private static final JsonMapper JSON = JsonMapper.shared();

    private final transient Ledger ledger;
    private final transient ShardUrls shard;
    private final transient DateTimeFormats time;
    private final transient BiFunction<JsonNode, JsonNode, String> names;
    private long nextIndex;

    /**
     * @param names maps a record and one of its transitions to the element's name, or to an empty string
     * @param before lists the entries below this index, newest first
     */
    LedgerEntryList(
            Ledger ledger,
            ShardUrls shard,
            DateTimeFormats time,
            BiFunction<JsonNode, JsonNode, String> names,
            long before) {
        this.ledger = ledger;
        this.shard = shard;
        this.names = names;
        this.time = time;
        addClassName("entries");
        showPage(before);
    }

    private void showPage(long before) {
        removeAll();
        long size = ledger.head().size();
        long end = Math.min(before, size);
        long start = Math.max(0, end - PAGE_SIZE);
        nextIndex = end;
        if (end == 0) {
            add(new Paragraph(getTranslation("ledger.entries.none")));
            return;
        }
        ledger.leaves(start, end).reversed().forEach(leaf -> add(entry(leaf)));
        Div pager = Widgets.box("pager");
        if (end < size) {
            pager.add(link("ledger.entries.newest", Map.of()));
        }
        if (start > 0) {
            pager.add(link("ledger.entries.older", Map.of("before", String.valueOf(start))));
        }
        add(pager);
    }

    /** Adds new entries at the top, preserving expanded entries and the keyboard focus. */
    void prependNewEntries() {
        long size = ledger.head().size();
        if (nextIndex == 0 || size - nextIndex > PAGE_SIZE || getComponentCount() > MAX_ENTRIES) {
            showPage(size);
            return;
        }
        for (Leaf leaf : ledger.leaves(nextIndex, size)) {
            addComponentAsFirst(entry(leaf));
        }
        nextIndex = size;
    }

    private RouterLink link(String key, Map<String, String> query) {
        RouterLink link = new RouterLink(getTranslation(key), LedgerView.class);
        link.setQueryParameters(shard.queryParameters(query));
        return link;
    }

    private NativeDetails entry(Leaf leaf) {
        String text = new String(leaf.publicPart(), StandardCharsets.UTF_8);
        Span index = Widgets.span("entry-index", String.valueOf(leaf.index()));
        Span kind = Widgets.styled(new Span(), "entry-kind");
        Span description = Widgets.styled(new Span(), "entry-what");
        try {
            JsonNode json = JSON.readTree(text);
            kind.setText(getTranslation("entry." + json.path("kind").asString("other")));
            description.setText(summary(json));
            text = JSON.writerWithDefaultPrettyPrinter().writeValueAsString(json);
        } catch (JacksonException notJson) {
            kind.setText(getTranslation("entry.other")); // show the raw text
        }
        Div line = Widgets.box("entry-line", index, kind, description);
        Pre pre = Widgets.styled(new Pre(text), "note");
        pre.getElement().setAttribute("tabindex", "0");
        return new NativeDetails(line, pre);
    }

    /** Summarises the first transitions and counts duplicates. Taken flows are omitted as redundant. */
    private String summary(JsonNode json) {
        Map<String, Integer> described = new LinkedHashMap<>();
        for (JsonNode transition : json.path("transitions")) {
            String type = transition.path("type").asString("");
            if (!type.equals("taken")) {
                described.merge(describeTransition(type, names.apply(json, transition)), 1, Integer::sum);
            }
        }
        List<String> phrases = described.entrySet().stream()
                .limit(MAX_SUMMARY_ITEMS)
                .map(item -> item.getValue() == 1
                        ? item.getKey()
                        : getTranslation("act.times", String.valueOf(item.getValue()), item.getKey()))
                .collect(Collectors.toCollection(ArrayList::new));
        if (described.size() > MAX_SUMMARY_ITEMS) {
            phrases.add(getTranslation("act.more", String.valueOf(described.size() - MAX_SUMMARY_ITEMS)));
        }
        return phrases.isEmpty()
                ? formatTime(json.path("time").asString(""))
                : String.join(getTranslation("list.and"), phrases);
    }

    private String describeTransition(String type, String element) {
        String key = "act." + type;
        String described = getTranslation(key, element);
        return described.equals(key) ? (type + " " + element).strip() : described;
    }

    private String formatTime(String instant) {
        try {
            return time.dateTimeWithSeconds(Instant.parse(instant), getLocale());
        } catch (DateTimeParseException e) {
            return instant;
        }
    }
}
