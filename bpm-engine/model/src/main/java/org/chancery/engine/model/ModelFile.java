package org.chancery.engine.model;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.ModelXmlParser;
import org.chancery.engine.model.graph.BpmnDefinitions;
import org.chancery.engine.model.graph.BpmnDom;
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
    public static ModelFile readDeployed(String name, byte[] content) {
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

    /** Reads the files with this suffix, and skips those that are unreadable. */
    public static Stream<ModelFile> readAll(ModelFiles files, String suffix) {
        return files.filterBySuffix(suffix).entrySet().stream()
                .flatMap(file -> tryRead(file.getKey(), file.getValue().getBytes(StandardCharsets.UTF_8)));
    }

    /** Returns the keys of the executable processes in a BPMN file. */
    public Stream<String> processKeys() {
        return graph().executableProcesses().map(at -> at.getAttribute("id").strip());
    }

    /** Returns the keys of the decisions in a DMN file. */
    public Stream<String> decisionKeys() {
        return BpmnDom.children(root())
                .filter(at -> "decision".equals(at.getLocalName()))
                .map(at -> at.getAttribute("id").strip());
    }
}
