package org.chancery.console.editor;

import java.io.StringReader;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.chancery.engine.ModelFiles;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** What a draft's files declare: key to a name for people. A file that cannot be read is passed over; the checks name it. */
final class Declared {

    private Declared() {}

    /** @param kind the local name of the XML elements, such as {@code decision} */
    static Map<String, String> in(Collection<String> files, String kind) {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        Map<String, String> declared = new LinkedHashMap<>();
        for (String file : files) {
            try {
                XMLStreamReader xml = factory.createXMLStreamReader(new StringReader(file));
                while (xml.hasNext()) {
                    if (xml.next() == XMLStreamConstants.START_ELEMENT && xml.getLocalName().equals(kind)) {
                        add(declared, xml.getAttributeValue("", "id"), xml.getAttributeValue("", "name"));
                    }
                }
            } catch (XMLStreamException unreadable) {
                continue;
            }
        }
        return declared;
    }

    static Map<String, String> forms(ModelFiles files) {
        Map<String, String> declared = new LinkedHashMap<>();
        for (String form : files.ending(".form").values()) {
            try {
                add(declared, JsonMapper.shared().readTree(form).path("id").stringValue(null), null);
            } catch (JacksonException unreadable) {
                continue;
            }
        }
        return declared;
    }

    private static void add(Map<String, String> declared, String key, String name) {
        if (key != null) {
            declared.put(key, name == null || name.equals(key) ? key : key + " · " + name);
        }
    }
}
