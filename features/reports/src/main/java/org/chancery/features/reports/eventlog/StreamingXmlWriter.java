package org.chancery.features.reports.eventlog;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/** Streams XML with one element per line. Attributes are passed as alternating names and values. */
final class StreamingXmlWriter {

    /** Characters that XML 1.0 §2.2 does not allow, but that a model's texts may contain. */
    private static final Pattern ILLEGAL_CHARACTERS =
            Pattern.compile("[^\\x20-\\x{D7FF}\\x{E000}-\\x{FFFD}\\x{10000}-\\x{10FFFF}]");

    private interface WriteAction {
        void run() throws XMLStreamException;
    }

    private XMLStreamWriter writer;

    StreamingXmlWriter(OutputStream out) {
        write(() -> writer = XMLOutputFactory.newDefaultFactory()
                .createXMLStreamWriter(new BufferedWriter(new OutputStreamWriter(out, StandardCharsets.UTF_8))));
    }

    void document(Runnable root) {
        write(() -> {
            writer.writeStartDocument("UTF-8", "1.0");
            writer.writeCharacters("\n");
            root.run();
            writer.flush();
        });
    }

    void parentElement(String name, Runnable content, String... attributes) {
        element(name, "\n", content, attributes);
    }

    void textElement(String name, String text, String... attributes) {
        element(name, sanitize(text), () -> {}, attributes);
    }

    void emptyElement(String name, String... attributes) {
        write(() -> {
            writer.writeEmptyElement(name);
            writeAttributes(attributes);
            writer.writeCharacters("\n");
        });
    }

    private void element(String name, String text, Runnable content, String... attributes) {
        write(() -> {
            writer.writeStartElement(name);
            writeAttributes(attributes);
            writer.writeCharacters(text);
            content.run();
            writer.writeEndElement();
            writer.writeCharacters("\n");
        });
    }

    private void writeAttributes(String... attributes) throws XMLStreamException {
        for (int i = 0; i < attributes.length; i += 2) {
            writer.writeAttribute(attributes[i], sanitize(attributes[i + 1]));
        }
    }

    static String sanitize(String text) {
        return ILLEGAL_CHARACTERS.matcher(text).replaceAll(" ");
    }

    private static void write(WriteAction action) {
        try {
            action.run();
        } catch (XMLStreamException e) {
            throw new UncheckedIOException(new IOException(e));
        }
    }
}
