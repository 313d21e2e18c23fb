package org.chancery.console.ledger;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Pre;
import com.vaadin.flow.router.RouterLink;
import java.util.Map;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ShardUrls;
import org.chancery.console.shell.Widgets;
import org.chancery.ledger.Leaf;

/** A page of ledger entries, newest first. Each expands to show as much of its record as the user may read. */
class LedgerEntryList extends Div {

    /** The size to which the list may grow through live updates. */
    private static final int MAX_ENTRIES = 200;

    private final transient LedgerSearch search;
    private final transient LedgerQuery query;
    private final transient ShardUrls shard;
    private final transient DateTimeFormats time;
    private final transient LedgerEntryFormatter formatter;
    private long nextIndex;

    /** @param before lists the matching entries below this index */
    LedgerEntryList(
            LedgerSearch search,
            LedgerQuery query,
            ShardUrls shard,
            DateTimeFormats time,
            LedgerEntryFormatter formatter,
            long before) {
        this.search = search;
        this.query = query;
        this.shard = shard;
        this.formatter = formatter;
        this.time = time;
        addClassName("entries");
        showPage(before);
    }

    private void showPage(long before) {
        removeAll();
        long size = search.ledger().head().size();
        nextIndex = Math.min(before, size);
        LedgerSearch.Page page = search.find(query, nextIndex);
        page.entries().forEach(entry -> add(row(entry)));
        if (page.next() > 0 && page.entries().size() < LedgerSearch.PAGE_SIZE) {
            add(Widgets.muted(getTranslation("ledger.search.partial", String.valueOf(page.next()))));
        } else if (page.entries().isEmpty()) {
            add(new Paragraph(getTranslation(query.isEmpty() ? "ledger.entries.none" : "ledger.search.none")));
        }
        Div pager = Widgets.box("pager");
        if (before < size) {
            pager.add(link("ledger.entries.newest", query.parameters()));
        }
        if (page.next() > 0) {
            Map<String, String> older = query.parameters();
            older.put("before", String.valueOf(page.next()));
            pager.add(link("ledger.entries.older", older));
        }
        add(pager);
    }

    /** Adds new entries at the top of an unfiltered list, preserving expanded entries and the keyboard focus. */
    void prependNewEntries() {
        long size = search.ledger().head().size();
        if (nextIndex == 0 || size - nextIndex > LedgerSearch.PAGE_SIZE || getComponentCount() > MAX_ENTRIES) {
            showPage(Long.MAX_VALUE);
            return;
        }
        for (Leaf leaf : search.ledger().leaves(nextIndex, size)) {
            addComponentAsFirst(row(search.summarize(leaf)));
        }
        nextIndex = size;
    }

    private RouterLink link(String key, Map<String, String> parameters) {
        RouterLink link = new RouterLink(getTranslation(key), LedgerView.class);
        link.setQueryParameters(shard.queryParameters(parameters));
        return link;
    }

    private NativeDetails row(LedgerEntrySummary entry) {
        String at = entry.time()
                .map(instant -> time.dateTimeWithSeconds(instant, getLocale()))
                .orElse("");
        Div line = Widgets.box(
                "entry-line",
                Widgets.span("entry-index", String.valueOf(entry.index())),
                Widgets.span("entry-time", at),
                Widgets.span("entry-kind", formatter.subject(entry)),
                Widgets.span(
                        "entry-what",
                        entry.signer()
                                .map(member -> getTranslation("ledger.signed", formatter.summary(entry), member))
                                .orElseGet(() -> formatter.summary(entry))));
        String text = entry.json().isMissingNode() ? entry.text() : entry.json().toPrettyString();
        Pre pre = Widgets.styled(new Pre(text), "note");
        pre.getElement().setAttribute("tabindex", "0");
        return new NativeDetails(line, pre);
    }
}
