package org.chancery.console.workbench;

import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * A file from another tool, converted to UTF-8 and with the extension namespaces of Camunda 7's relatives mapped to the
 * one that the engine reads. Nothing else is changed.
 *
 * @param notes the conversions applied, and warnings for the user
 */
record ImportedFile(String text, List<Note> notes) {

    private static final String BPMN = "http://www.omg.org/spec/BPMN/20100524/MODEL";
    private static final String CAMUNDA = "http://camunda.org/schema/1.0/bpmn";
    private static final String ZEEBE = "http://camunda.org/schema/zeebe/1.0";

    private static final List<Map.Entry<String, String>> NAMESPACE_ALIASES = List.of(
            Map.entry("http://operaton.org/schema/1.0/bpmn", CAMUNDA),
            Map.entry("http://activiti.org/bpmn", CAMUNDA),
            Map.entry("http://operaton.org/schema/1.0/dmn", "http://camunda.org/schema/1.0/dmn"));

    /** XML 1.0 §4.3.3. */
    private static final Pattern ENCODING_DECLARATION =
            Pattern.compile("^(<\\?xml[^>]*?encoding\\s*=\\s*[\"'])([\\w.-]+)");

    private static final int MAX_DECLARATION_LENGTH = 200;

    /** @param code the message key without the prefix {@code workbench.import.} */
    record Note(String code, String detail) {}

    record ProcessInfo(String key, boolean executable, boolean hasStartForm) {}

    static ImportedFile of(String name, byte[] content) throws ImportedFileSet.ImportException {
        List<Note> notes = new ArrayList<>();
        Charset charset = detectCharset(content);
        String text = decode(content, charset).replaceFirst("^\uFEFF", "");
        if (!charset.equals(StandardCharsets.UTF_8)) {
            notes.add(new Note("converted", charset.name()));
            text = ENCODING_DECLARATION.matcher(text).replaceFirst("$1UTF-8");
        }
        if (name.endsWith(".bpmn") || name.endsWith(".dmn")) {
            for (Map.Entry<String, String> alias : NAMESPACE_ALIASES) {
                Matcher declared = declaration(alias.getKey()).matcher(text);
                if (declared.find()) {
                    notes.add(new Note("mapped", alias.getKey()));
                    text = declared.replaceAll("$1" + alias.getValue() + "$2");
                }
            }
            if (declaration(ZEEBE).matcher(text).find()) {
                notes.add(new Note("zeebe", ""));
            }
        }
        return new ImportedFile(text, List.copyOf(notes));
    }

    private static Pattern declaration(String namespace) {
        return Pattern.compile("(\\sxmlns:[\\w.-]+\\s*=\\s*[\"'])" + Pattern.quote(namespace) + "([\"'])");
    }

    private static Charset detectCharset(byte[] content) throws ImportedFileSet.ImportException {
        String head =
                new String(content, 0, Math.min(content.length, MAX_DECLARATION_LENGTH), StandardCharsets.ISO_8859_1);
        if (head.startsWith("\u00FE\u00FF") || head.startsWith("\u00FF\u00FE")) {
            return StandardCharsets.UTF_16;
        }
        Matcher declared = ENCODING_DECLARATION.matcher(head);
        try {
            return declared.find() ? Charset.forName(declared.group(2)) : StandardCharsets.UTF_8;
        } catch (IllegalArgumentException unknown) {
            throw new ImportedFileSet.ImportException("encoding");
        }
    }

    private static String decode(byte[] content, Charset charset) throws ImportedFileSet.ImportException {
        try {
            return charset.newDecoder().decode(ByteBuffer.wrap(content)).toString();
        } catch (CharacterCodingException broken) {
            throw new ImportedFileSet.ImportException("encoding");
        }
    }

    /** Returns the processes that precede the first XML error; none if the file is not BPMN. */
    List<ProcessInfo> processes() {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        List<ProcessInfo> found = new ArrayList<>();
        try {
            XMLStreamReader xml = factory.createXMLStreamReader(new StringReader(text));
            while (xml.hasNext()) {
                if (xml.next() == XMLStreamConstants.START_ELEMENT && BPMN.equals(xml.getNamespaceURI())) {
                    collectProcess(xml, found);
                }
            }
        } catch (XMLStreamException malformed) {
            return found; // the checks report the error
        }
        return found;
    }

    private static void collectProcess(XMLStreamReader reader, List<ProcessInfo> found) {
        if (reader.getLocalName().equals("process") && reader.getAttributeValue(null, "id") != null) {
            found.add(new ProcessInfo(
                    reader.getAttributeValue(null, "id"),
                    "true".equals(reader.getAttributeValue(null, "isExecutable")),
                    false));
        } else if (reader.getLocalName().equals("startEvent")
                && reader.getAttributeValue(CAMUNDA, "formRef") != null
                && !found.isEmpty()) {
            ProcessInfo last = found.removeLast();
            found.add(new ProcessInfo(last.key(), last.executable(), true));
        }
    }
}
