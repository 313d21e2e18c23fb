package org.chancery.features.reports.eventlog;

import java.io.OutputStream;
import java.util.Map;
import java.util.function.Consumer;
import org.chancery.features.reports.api.CaseHistory;
import org.chancery.features.reports.api.CaseHistory.Step;

/**
 * An export of the cases of one service version. It can be written once.
 *
 * @param sha256 the hash of the version's BPMN file
 * @param texts the service's texts, in the language for activity names
 * @param cases passes each case to the given consumer
 */
public record EventLogExport(
        String service, String sha256, Map<String, String> texts, Consumer<Consumer<CaseHistory>> cases) {

    public enum Format {
        XES("xes", "application/xml"),
        OCEL_JSON("jsonocel", "application/json"),
        OCEL_XML("xmlocel", "application/xml");

        public final String extension;
        public final String mediaType;

        Format(String extension, String mediaType) {
            this.extension = extension;
            this.mediaType = mediaType;
        }
    }

    /**
     * Writes UTF-8, holding one case in memory at a time. After a failure the output is malformed, so that no tool
     * mistakes it for a complete log.
     *
     * @param out is left open
     * @throws java.io.UncheckedIOException or Jackson's equivalent, if writing fails
     */
    public void write(Format format, OutputStream out) {
        if (format == Format.XES) {
            new XesWriter(this, new StreamingXmlWriter(out)).write();
            return;
        }
        try (OcelLog ocel = new OcelLog(this)) {
            cases.accept(ocel::add);
            if (format == Format.OCEL_JSON) {
                OcelJsonWriter.write(ocel, out);
            } else {
                new OcelXmlWriter(new StreamingXmlWriter(out)).write(ocel);
            }
        }
    }

    String activityName(Step step) {
        return texts.getOrDefault("element." + step.element(), step.name().isBlank() ? step.element() : step.name());
    }
}
