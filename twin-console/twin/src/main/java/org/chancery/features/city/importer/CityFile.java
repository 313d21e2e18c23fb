package org.chancery.features.city.importer;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.parsers.SAXParser;
import javax.xml.parsers.SAXParserFactory;
import org.xml.sax.SAXException;
import org.xml.sax.SAXParseException;
import org.xml.sax.helpers.DefaultHandler;

/**
 * A file to import. Its name selects the format, and may end in {@code .gz}.
 *
 * @param crs the coordinate system; empty for the one that the file declares, or else WGS 84
 * @param defaultType the entity type of rows without one; may be empty
 */
public record CityFile(String name, Content content, String crs, String defaultType, Limits limits) {

    /** The file's bytes, which may be read several times. */
    public interface Content {
        InputStream open() throws IOException;
    }

    /**
     * @param megabytes the size after decompression
     * @param positions in all geometries; each needs about 200 bytes of memory
     */
    public record Limits(int megabytes, int positions) {

        /** For the command line, which reads the file in its own process. */
        public static final Limits COMMAND_LINE = new Limits(1024, 4_000_000);

        /** For a file that a running node reads. */
        public static final Limits UPLOAD = new Limits(64, 800_000);

        void checkBytes(long bytes) {
            if (bytes > (long) megabytes << 20) {
                throw new CityImportException("too-large", megabytes);
            }
        }

        void checkPositions(long count) {
            if (count > positions) {
                throw new CityImportException("too-many-positions", positions);
            }
        }
    }

    /** Returns a local file with the limits of the command line. */
    public static CityFile of(Path path, String crs, String defaultType) {
        return new CityFile(
                String.valueOf(path.getFileName()),
                () -> Files.newInputStream(path),
                crs,
                defaultType,
                Limits.COMMAND_LINE);
    }

    /** @throws CityImportException if the file as a whole is unusable */
    ImportRows read() {
        ImportRows rows =
                new ImportRows(limits, CoordinateSystem.parse(crs.isEmpty() ? CoordinateSystem.DEFAULT : crs));
        try {
            if (hasExtension("net\\.xml")) {
                new SumoNetworkReader(this, rows).read();
            } else if (hasExtension("osm|xml|pbf")) {
                new OsmReader(this, rows).read();
            } else if (isGeoJson()) {
                new GeoJsonFileReader(this, rows).read();
            } else if (hasExtension("csv")) {
                new DeviceCsvReader(this, rows).read();
            } else {
                throw new CityImportException("unknown-format", name);
            }
        } catch (CityImportException known) {
            throw known;
        } catch (IOException | RuntimeException e) { // each library has its own exceptions for damaged input
            throw new CityImportException(
                    "unreadable", Objects.toString(e.getMessage(), e.getClass().getSimpleName()));
        }
        return rows;
    }

    /** Returns whether the rows are numbered features, not lines. */
    public boolean isGeoJson() {
        return hasExtension("geojson|json");
    }

    boolean hasExtension(String pattern) {
        return name.matches("(?i).*\\.(" + pattern + ")(\\.gz)?");
    }

    /** Opens the decompressed content. Reading beyond the limit throws {@link CityImportException}. */
    InputStream open() throws IOException {
        InputStream raw = content.open();
        return new BufferedInputStream(new FilterInputStream(hasExtension("gz") ? new GZIPInputStream(raw) : raw) {
            private long total;

            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                try {
                    int count = super.read(buffer, offset, length);
                    total += Math.max(0, count);
                    limits.checkBytes(total);
                    return count;
                } catch (EOFException truncated) { // the XML parser would take it for the regular end
                    throw new IOException("the compressed data ends early", truncated);
                }
            }
        });
    }

    /** Parses the content as XML, without a document type or external entities. */
    public void parseXml(DefaultHandler handler) throws IOException {
        try (InputStream in = open()) {
            SAXParserFactory factory = SAXParserFactory.newDefaultInstance();
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            SAXParser parser = factory.newSAXParser();
            parser.setProperty("jdk.xml.maxElementDepth", 20);
            // Since Java 24, 100,000 escaped characters exceed these limits. Without a document type, nothing can
            // expand.
            parser.setProperty("jdk.xml.maxGeneralEntitySizeLimit", 0);
            parser.setProperty("jdk.xml.totalEntitySizeLimit", 0);
            parser.parse(in, handler);
        } catch (SAXParseException e) {
            throw new IOException("line " + e.getLineNumber() + ": " + e.getMessage(), e);
        } catch (SAXException | ParserConfigurationException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
