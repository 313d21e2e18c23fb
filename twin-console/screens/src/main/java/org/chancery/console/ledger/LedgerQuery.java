package org.chancery.console.ledger;

import com.vaadin.flow.router.QueryParameters;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The ledger explorer's search, as stored in the URL. An empty value matches every entry.
 *
 * @param text an entry number, a case number, words, or an id or hash
 * @param service a process key
 * @param kind see {@link LedgerEntrySummary#kind}
 * @param until the last day, in the office's time zone
 */
record LedgerQuery(String text, String service, String kind, Optional<LocalDate> until) {

    static final int MAX_LENGTH = 100;

    static LedgerQuery from(QueryParameters url) {
        return of(value(url, "q"), value(url, "service"), value(url, "kind"), value(url, "until"));
    }

    /** Shortens long values, and ignores an invalid day. */
    static LedgerQuery of(String text, String service, String kind, String until) {
        Optional<LocalDate> day;
        try {
            day = Optional.of(LocalDate.parse(until));
        } catch (DateTimeParseException invalid) {
            day = Optional.empty();
        }
        return new LedgerQuery(shorten(text), shorten(service), shorten(kind), day);
    }

    private static String value(QueryParameters url, String name) {
        return url.getSingleParameter(name).orElse("");
    }

    private static String shorten(String value) {
        return value.substring(0, Math.min(value.length(), MAX_LENGTH)).strip();
    }

    boolean isEmpty() {
        return parameters().isEmpty();
    }

    /** Returns the URL parameters, in a new mutable map. */
    Map<String, String> parameters() {
        String day = until.map(LocalDate::toString).orElse("");
        Map<String, String> all = new HashMap<>(Map.of("q", text, "service", service, "kind", kind, "until", day));
        all.values().removeIf(String::isEmpty);
        return all;
    }
}
