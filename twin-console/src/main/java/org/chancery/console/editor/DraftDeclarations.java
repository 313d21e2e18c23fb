package org.chancery.console.editor;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.chancery.engine.ModelFiles;
import org.chancery.engine.ModelXmlParser;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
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

    /** @param suffix {@code .form}, or that of a module's declarations */
    static Map<String, String> findForms(ModelFiles files, String suffix) {
        Map<String, String> declared = new LinkedHashMap<>();
        for (String form : files.filterBySuffix(suffix).values()) {
            try {
                add(declared, JsonMapper.shared().readTree(form).path("id").stringValue(""), "");
            } catch (JacksonException unreadable) {
                continue;
            }
        }
        return declared;
    }

    /** Returns the keys of the option texts that the forms and declarations use, apart from one file. */
    static Set<String> findOptionKeys(ModelFiles files, String except) {
        Set<String> keys = new TreeSet<>();
        files.texts().forEach((file, form) -> {
            if (file.equals(except) || !(file.endsWith(".form") || ModelFiles.isDeclaration(file))) {
                return;
            }
            try {
                for (JsonNode field : JsonMapper.shared().readTree(form).findParents("values")) {
                    String prefix = "option." + field.path("key").asString("") + ".";
                    field.path("values")
                            .forEach(option ->
                                    keys.add(prefix + option.path("value").asString("")));
                }
            } catch (JacksonException unreadable) {
                return;
            }
        });
        return keys;
    }

    private static void add(Map<String, String> declared, String key, String name) {
        if (!key.isEmpty()) {
            declared.put(key, name.isEmpty() || name.equals(key) ? key : key + " · " + name);
        }
    }
}
