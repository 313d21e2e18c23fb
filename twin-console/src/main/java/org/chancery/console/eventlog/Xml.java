package org.chancery.console.eventlog;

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
final class Xml {

    /** Characters that XML 1.0 §2.2 does not allow, but that a model's texts may contain. */
    private static final Pattern UNSAYABLE =
            Pattern.compile("[^\\x20-\\x{D7FF}\\x{E000}-\\x{FFFD}\\x{10000}-\\x{10FFFF}]");

    private interface Writing {
        void run() throws XMLStreamException;
    }

    private XMLStreamWriter writer;

    Xml(OutputStream out) {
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

    void around(String name, Runnable content, String... attributes) {
        element(name, "\n", content, attributes);
    }

    void text(String name, String text, String... attributes) {
        element(name, sayable(text), () -> {}, attributes);
    }

    void empty(String name, String... attributes) {
        write(() -> {
            writer.writeEmptyElement(name);
            attributes(attributes);
            writer.writeCharacters("\n");
        });
    }

    private void element(String name, String text, Runnable content, String... attributes) {
        write(() -> {
            writer.writeStartElement(name);
            attributes(attributes);
            writer.writeCharacters(text);
            content.run();
            writer.writeEndElement();
            writer.writeCharacters("\n");
        });
    }

    private void attributes(String... attributes) throws XMLStreamException {
        for (int i = 0; i < attributes.length; i += 2) {
            writer.writeAttribute(attributes[i], sayable(attributes[i + 1]));
        }
    }

    static String sayable(String text) {
        return UNSAYABLE.matcher(text).replaceAll(" ");
    }

    private static void write(Writing writing) {
        try {
            writing.run();
        } catch (XMLStreamException e) {
            throw new UncheckedIOException(new IOException(e));
        }
    }
}
