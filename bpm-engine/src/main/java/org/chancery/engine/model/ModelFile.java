package org.chancery.engine.model;

import java.io.IOException;
import java.util.Map;
import java.util.stream.Stream;
import org.chancery.engine.EngineException;
import org.chancery.engine.EngineException.ModelRefused.Finding;
import org.chancery.engine.ModelXmlParser;
import org.chancery.engine.model.graph.BpmnDefinitions;
import org.w3c.dom.Element;
import org.xml.sax.SAXException;
import org.xml.sax.SAXParseException;

/**
 * An XML file of a deployment, parsed by {@link ModelXmlParser}.
 *
 * @param name the file name
 * @param root the document element
 * @param graph has no processes unless this is a BPMN file
 */
public record ModelFile(String name, Element root, BpmnDefinitions graph) {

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
            Element root = ModelXmlParser.parse(content);
            ExtensionNormalizer.normalize(root);
            return new ModelFile(name, root, new BpmnDefinitions(root));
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

    /** @throws EngineException.Failed if the file cannot be parsed */
    static ModelFile readDeployed(String name, byte[] content) {
        try {
            return read(name, content);
        } catch (UnreadableModelException e) {
            throw new EngineException.Failed("deployed model cannot be read: " + name, e);
        }
    }

    /** Returns nothing for an unreadable file, which is reported by the checks and at deployment. */
    static Stream<ModelFile> tryRead(String name, byte[] content) {
        try {
            return Stream.of(read(name, content));
        } catch (UnreadableModelException unreadable) {
            return Stream.empty();
        }
    }
}
