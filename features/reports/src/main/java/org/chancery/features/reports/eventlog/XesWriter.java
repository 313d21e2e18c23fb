package org.chancery.features.reports.eventlog;

import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.chancery.features.reports.api.CaseHistory;
import org.chancery.features.reports.api.CaseHistory.ActivityRun;
import org.chancery.features.reports.api.CaseHistory.Event;

/** Writes XES (IEEE 1849-2016) with one trace per case. Like the standard's schema, it uses no namespace. */
record XesWriter(EventLogExport log, StreamingXmlWriter xml) {

    private static final String NAME = "concept:name";
    private static final String TRANSITION = "lifecycle:transition";
    private static final String TIME = "time:timestamp";

    void write() {
        xml.document(() -> xml.parentElement(
                "log",
                () -> {
                    writeHeader();
                    log.cases().accept(history -> xml.parentElement("trace", () -> writeTrace(history)));
                },
                "xes.version",
                "1849.2016"));
    }

    private void writeHeader() {
        writeExtension("Concept", "concept");
        writeExtension("Time", "time");
        writeExtension("Lifecycle", "lifecycle");
        writeExtension("Organizational", "org");
        xml.parentElement("global", () -> writeAttribute("string", NAME, ""), "scope", "trace");
        xml.parentElement(
                "global",
                () -> {
                    List.of(NAME, "element").forEach(key -> writeAttribute("string", key, ""));
                    writeAttribute("string", TRANSITION, XesLifecycleMapper.COMPLETE);
                    writeAttribute("date", TIME, Instant.EPOCH);
                    writeAttribute("int", "ledger_index", 0);
                },
                "scope",
                "event");
        xml.emptyElement("classifier", "name", "Activity", "keys", NAME);
        xml.emptyElement("classifier", "name", "Element", "keys", "element");
        xml.emptyElement("classifier", "name", "ActivityAndTransition", "keys", NAME + " " + TRANSITION);
        writeAttribute("string", NAME, log.service());
        writeAttribute("string", "lifecycle:model", "standard");
        writeAttribute("string", "model_sha256", log.sha256());
    }

    private void writeExtension(String name, String prefix) {
        String uri = "http://www.xes-standard.org/" + prefix + ".xesext";
        xml.emptyElement("extension", "name", name, "prefix", prefix, "uri", uri);
    }

    private void writeTrace(CaseHistory history) {
        writeAttribute("string", NAME, history.pseudonym());
        writeAttribute("string", "shard", history.shard());
        writeAttribute("string", "outcome", history.outcome());
        XesLifecycleMapper lifecycle = new XesLifecycleMapper(history);
        for (Event event : history.events()) {
            xml.parentElement(
                    "event",
                    () -> writeEvent(
                            event, history.activityRuns().get(event.activityRun()), lifecycle.nextTransition(event)));
        }
    }

    private void writeEvent(Event event, ActivityRun instance, String transition) {
        writeAttribute("string", NAME, log.activityName(instance.step()));
        writeAttribute("string", "concept:instance", event.activityRun());
        writeAttribute("string", "element", instance.step().element());
        writeAttribute("string", TRANSITION, transition);
        writeAttribute("date", TIME, event.at());
        writeAttribute("int", "ledger_index", event.entry());
        if (!instance.step().departments().isEmpty()) {
            writeAttribute(
                    "string", "org:group", String.join(",", instance.step().departments()));
        }
        if (!instance.decisions().isEmpty() && transition.equals(XesLifecycleMapper.COMPLETE)) {
            writeAttribute(
                    "string",
                    "rules",
                    instance.decisions().stream()
                            .flatMap(evaluation -> evaluation.rules().stream())
                            .collect(Collectors.joining(",")));
        }
    }

    private void writeAttribute(String type, String key, Object value) {
        xml.emptyElement(type, "key", key, "value", value.toString());
    }
}
