package org.chancery.engine.model;

import java.io.IOException;
import java.util.Map;
import org.chancery.engine.EngineException.ModelRefused.Finding;
import org.chancery.engine.ModelXmlParser;
import org.w3c.dom.Element;
import org.xml.sax.SAXException;
import org.xml.sax.SAXParseException;

/**
 * An XML file of a deployment, parsed by {@link ModelXmlParser}.
 *
 * @param name the file name
 * @param root the document element
 */
public record ModelFile(String name, Element root) {

    static final int MAX_DEPTH = ModelXmlParser.MAX_DEPTH;

    /** The JDK's error code for the nesting limit (java.xml, "JDK-specific XML processing limits"). */
    private static final String TOO_DEEP = "JAXP00010006";

    /** Thrown if a file cannot be parsed. */
    public static final class UnreadableModelException extends Exception {
        private final transient Finding finding;

        private UnreadableModelException(Finding finding, Throwable cause) {
            super(finding.code(), cause);
            this.finding = finding;
        }

        public Finding finding() {
            return finding;
        }
    }

    public static ModelFile read(String name, byte[] content) throws UnreadableModelException {
        try {
            return new ModelFile(name, ModelXmlParser.parse(content));
        } catch (SAXParseException e) {
            if (e.getMessage().contains(TOO_DEEP)) {
                throw new UnreadableModelException(
                        new Finding(name, "", "model.too-deep", Map.of("max", MAX_DEPTH)), e);
            }
            String code = e.getMessage().contains("DOCTYPE") ? "model.doctype" : "model.malformed";
            throw new UnreadableModelException(
                    new Finding(
                            name,
                            "",
                            code,
                            Map.of("line", e.getLineNumber(), "column", e.getColumnNumber(), "reason", e.getMessage())),
                    e);
        } catch (SAXException | IOException e) {
            throw new UnreadableModelException(
                    new Finding(
                            name,
                            "",
                            "model.malformed",
                            Map.of("line", 0, "column", 0, "reason", String.valueOf(e.getMessage()))),
                    e);
        }
    }
}
