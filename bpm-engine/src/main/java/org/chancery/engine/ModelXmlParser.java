package org.chancery.engine;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.xml.sax.ErrorHandler;
import org.xml.sax.SAXException;
import org.xml.sax.SAXParseException;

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

    private static DocumentBuilder builder() {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newInstance();
            factory.setNamespaceAware(true);
            factory.setXIncludeAware(false);
            factory.setExpandEntityReferences(false);
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            factory.setAttribute("jdk.xml.maxElementDepth", MAX_DEPTH);
            factory.setAttribute(XMLConstants.ACCESS_EXTERNAL_DTD, "");
            factory.setAttribute(XMLConstants.ACCESS_EXTERNAL_SCHEMA, "");
            DocumentBuilder builder = factory.newDocumentBuilder();
            builder.setErrorHandler(ThrowingErrorHandler.INSTANCE);
            return builder;
        } catch (ParserConfigurationException e) {
            throw new IllegalStateException("this JDK's XML parser cannot be configured securely", e);
        }
    }

    /** Replaces the default handler, which prints to stderr; errors are reported as findings instead. */
    private enum ThrowingErrorHandler implements ErrorHandler {
        INSTANCE;

        @Override
        public void warning(SAXParseException e) {}

        @Override
        public void error(SAXParseException e) throws SAXException {
            throw e;
        }

        @Override
        public void fatalError(SAXParseException e) throws SAXException {
            throw e;
        }
    }
}
