package org.chancery.console.eventlog;

import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.chancery.engine.CaseHistory;
import org.chancery.engine.CaseHistory.Event;
import org.chancery.engine.CaseHistory.Visit;

/** Writes XES (IEEE 1849-2016) with one trace per case. Like the standard's schema, it uses no namespace. */
record Xes(EventLog log, Xml xml) {

    private static final String NAME = "concept:name";
    private static final String TRANSITION = "lifecycle:transition";
    private static final String TIME = "time:timestamp";

    void write() {
        xml.document(() -> xml.around(
                "log",
                () -> {
                    head();
                    log.cases().accept(history -> xml.around("trace", () -> trace(history)));
                },
                "xes.version",
                "1849.2016"));
    }

    private void head() {
        extension("Concept", "concept");
        extension("Time", "time");
        extension("Lifecycle", "lifecycle");
        extension("Organizational", "org");
        xml.around("global", () -> put("string", NAME, ""), "scope", "trace");
        xml.around(
                "global",
                () -> {
                    List.of(NAME, "element").forEach(key -> put("string", key, ""));
                    put("string", TRANSITION, Lifecycle.COMPLETE);
                    put("date", TIME, Instant.EPOCH);
                    put("int", "ledger_index", 0);
                },
                "scope",
                "event");
        xml.empty("classifier", "name", "Activity", "keys", NAME);
        xml.empty("classifier", "name", "Element", "keys", "element");
        xml.empty("classifier", "name", "ActivityAndTransition", "keys", NAME + " " + TRANSITION);
        put("string", NAME, log.service());
        put("string", "lifecycle:model", "standard");
        put("string", "model_sha256", log.sha256());
    }

    private void extension(String name, String prefix) {
        String uri = "http://www.xes-standard.org/" + prefix + ".xesext";
        xml.empty("extension", "name", name, "prefix", prefix, "uri", uri);
    }

    private void trace(CaseHistory history) {
        put("string", NAME, history.pseudonym());
        put("string", "shard", history.shard());
        put("string", "outcome", history.outcome());
        Lifecycle lifecycle = new Lifecycle(history);
        for (Event event : history.events()) {
            xml.around("event", () -> event(event, history.visits().get(event.visit()), lifecycle.next(event)));
        }
    }

    private void event(Event event, Visit visit, String transition) {
        put("string", NAME, log.name(visit.step()));
        put("string", "concept:instance", event.visit());
        put("string", "element", visit.step().element());
        put("string", TRANSITION, transition);
        put("date", TIME, event.at());
        put("int", "ledger_index", event.entry());
        if (!visit.step().departments().isEmpty()) {
            put("string", "org:group", String.join(",", visit.step().departments()));
        }
        if (!visit.rulings().isEmpty() && transition.equals(Lifecycle.COMPLETE)) {
            put(
                    "string",
                    "rules",
                    visit.rulings().stream()
                            .flatMap(ruling -> ruling.rules().stream())
                            .collect(Collectors.joining(",")));
        }
    }

    private void put(String type, String key, Object value) {
        xml.empty(type, "key", key, "value", value.toString());
    }
}
