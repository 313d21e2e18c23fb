package org.chancery.engine.model.graph;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.regex.Pattern;
import javax.xml.XMLConstants;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.operaton.bpm.model.xml.ModelParseException;

/** Refuses a BPMN model that names an XML schema, because the model API would fetch it from any URL or file. */
public final class SchemaLocationGuard {

    /** Many editors name a schema for this namespace. That is harmless, since the model API uses its own copy. */
    private static final String BUNDLED_NAMESPACE = "http://www.omg.org/spec/BPMN/20100524/MODEL";

    private SchemaLocationGuard() {}

    /**
     * @return the content, for the model API to read
     * @throws ModelParseException if it is malformed or names another schema
     */
    public static InputStream check(byte[] content) {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        try {
            XMLStreamReader reader = factory.createXMLStreamReader(new ByteArrayInputStream(content));
            while (reader.hasNext()) {
                if (reader.next() == XMLStreamReader.START_ELEMENT && namesSchema(reader)) {
                    throw new ModelParseException("the model names an XML schema");
                }
            }
            return new ByteArrayInputStream(content);
        } catch (XMLStreamException e) {
            throw new ModelParseException("the model is not well-formed XML", e);
        }
    }

    private static boolean namesSchema(XMLStreamReader element) {
        String pairs = element.getAttributeValue(XMLConstants.W3C_XML_SCHEMA_INSTANCE_NS_URI, "schemaLocation");
        return pairs != null && !pairs.strip().matches(Pattern.quote(BUNDLED_NAMESPACE) + "\\s+\\S+")
                || element.getAttributeValue(XMLConstants.W3C_XML_SCHEMA_INSTANCE_NS_URI, "noNamespaceSchemaLocation")
                        != null;
    }
}
