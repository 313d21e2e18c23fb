package org.chancery.features.city.planning;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.chancery.features.city.importer.CityFile;
import org.xml.sax.Attributes;
import org.xml.sax.helpers.DefaultHandler;

/** Reads and writes SUMO's files, whose data is all in attributes. */
final class SumoXml {

    private SumoXml() {}

    /** Passes each element's name and attributes to the reader, in document order. */
    static void read(Path file, BiConsumer<String, Attributes> reader) throws IOException {
        try {
            CityFile.of(file, "", "").parseXml(new DefaultHandler() {
                @Override
                public void startElement(String uri, String localName, String name, Attributes attributes) {
                    reader.accept(name, attributes);
                }
            });
        } catch (IOException | IllegalArgumentException e) {
            throw new PlanningException("unreadable", file.getFileName() + ": " + e.getMessage());
        }
    }

    /** @throws IllegalArgumentException if the attribute is missing */
    static String text(Attributes attributes, String name) {
        String value = attributes.getValue(name);
        if (value == null) {
            throw new IllegalArgumentException("no " + name);
        }
        return value;
    }

    static double number(Attributes attributes, String name) {
        return Double.parseDouble(text(attributes, name));
    }

    /** Formats without a locale, and escapes every string. */
    static String format(String template, Object... values) {
        return String.format(
                Locale.ROOT,
                template,
                Stream.of(values)
                        .map(value -> value instanceof String text ? escape(text) : value)
                        .toArray());
    }

    private static String escape(String value) {
        return value.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace("\"", "&quot;")
                .replace("'", "&apos;");
    }
}
