package org.chancery.engine.api.model;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.xml.sax.SAXException;
import org.xml.sax.SAXParseException;
import org.xml.sax.helpers.DefaultHandler;

/**
 * Parses model XML without following external references. DOCTYPE declarations are rejected, which prevents external
 * entities and entity expansion. Thread-safe.
 */
public final class ModelXmlParser {

    /** Maximum nesting depth. Real models have a few dozen levels at most, and traversal is recursive. */
    public static final int MAX_DEPTH = 100;

    private ModelXmlParser() {}

    /**
     * @return the namespace-aware document element
     * @throws SAXException if the XML is malformed, too deeply nested or has a DOCTYPE
     * @throws IOException if the content does not match its declared encoding
     */
    public static Element parse(byte[] content) throws SAXException, IOException {
        return builder().parse(new ByteArrayInputStream(content)).getDocumentElement();
    }

    /** Returns the document element; empty if the file is unreadable, which model validation reports. */
    public static Optional<Element> tryParse(String text) {
        try {
            return Optional.of(parse(text.getBytes(StandardCharsets.UTF_8)));
        } catch (SAXException | IOException unreadable) {
            return Optional.empty();
        }
    }

    private static DocumentBuilder builder() {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
            factory.setNamespaceAware(true);
            factory.setXIncludeAware(false);
            factory.setExpandEntityReferences(false);
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            factory.setFeature("http://apache.org/xml/features/dom/defer-node-expansion", false); // all nodes are read
            factory.setAttribute("jdk.xml.maxElementDepth", MAX_DEPTH);
            factory.setAttribute(XMLConstants.ACCESS_EXTERNAL_DTD, "");
            factory.setAttribute(XMLConstants.ACCESS_EXTERNAL_SCHEMA, "");
            DocumentBuilder builder = factory.newDocumentBuilder();
            // The parser's own handler prints to stderr; errors are reported as findings instead.
            builder.setErrorHandler(new DefaultHandler() {
                @Override
                public void error(SAXParseException e) throws SAXException {
                    throw e;
                }
            });
            return builder;
        } catch (ParserConfigurationException e) {
            throw new IllegalStateException("this JDK's XML parser cannot be configured securely", e);
        }
    }
}
