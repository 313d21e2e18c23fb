package org.chancery.console.eventlog;

import java.io.OutputStream;
import java.util.Map;
import java.util.function.Consumer;
import org.chancery.engine.CaseHistory;
import org.chancery.engine.CaseHistory.Step;

/**
 * The cases of one version of a service, to be written once.
 *
 * @param sha256 of its BPMN file
 * @param texts the service's texts, in the language in which activities are to be named
 * @param cases tells each to whom it is given
 */
public record EventLog(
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
     * In UTF-8, with one case in memory at a time. After a failure what was written is not well-formed, so that no tool
     * takes a part for the whole.
     *
     * @param out is left open
     * @throws java.io.UncheckedIOException or Jackson's like, if it cannot be written to
     */
    public void write(Format format, OutputStream out) {
        if (format == Format.XES) {
            new Xes(this, new Xml(out)).write();
            return;
        }
        try (Ocel ocel = new Ocel(this)) {
            cases.accept(ocel::add);
            if (format == Format.OCEL_JSON) {
                OcelJson.write(ocel, out);
            } else {
                new OcelXml(new Xml(out)).write(ocel);
            }
        }
    }

    String name(Step step) {
        return texts.getOrDefault("element." + step.element(), step.name().isBlank() ? step.element() : step.name());
    }
}
