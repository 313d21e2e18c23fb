package org.chancery.console.editor;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import org.chancery.engine.ModelFiles;
import org.chancery.engine.ModelXmlParser;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Maps the keys declared in a draft's files to display names. Skips unreadable files, which the checks report. */
final class DraftDeclarations {

    private DraftDeclarations() {}

    /** @param kind the local name of the XML elements, such as {@code decision} */
    static Map<String, String> find(Collection<String> files, String kind) {
        Map<String, String> declared = new LinkedHashMap<>();
        for (String file : files) {
            try {
                NodeList all = ModelXmlParser.parse(file.getBytes(StandardCharsets.UTF_8))
                        .getElementsByTagNameNS("*", kind);
                for (int i = 0; i < all.getLength(); i++) {
                    Element one = (Element) all.item(i);
                    add(declared, one.getAttribute("id"), one.getAttribute("name"));
                }
            } catch (SAXException | IOException unreadable) {
                continue;
            }
        }
        return declared;
    }

    static Map<String, String> findForms(ModelFiles files) {
        Map<String, String> declared = new LinkedHashMap<>();
        for (String form : files.filterBySuffix(".form").values()) {
            try {
                add(declared, JsonMapper.shared().readTree(form).path("id").stringValue(""), "");
            } catch (JacksonException unreadable) {
                continue;
            }
        }
        return declared;
    }

    private static void add(Map<String, String> declared, String key, String name) {
        if (!key.isEmpty()) {
            declared.put(key, name.isEmpty() || name.equals(key) ? key : key + " · " + name);
        }
    }
}
