package org.chancery.features.reports.eventlog;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.xml.transform.stream.StreamSource;
import javax.xml.validation.SchemaFactory;
import org.chancery.features.reports.eventlog.EventLogExport.Format;
import org.xml.sax.SAXException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Validates against the official schemas, which cannot be bundled here. Download these into a directory and pass it
 * with {@code -Dchancery.schemas=DIRECTORY}:
 *
 * <ul>
 *   <li>https://www.xes-standard.org/downloads/xes-ieee-1849-2016-April-15-2020.xsd, saved without the date
 *   <li>https://www.ocel-standard.org/2.0/ocel20-schema-json.json
 *   <li>https://www.ocel-standard.org/2.0/ocel20-schema-xml.xsd
 * </ul>
 */
public final class EventLogSchemaValidator {

    private EventLogSchemaValidator() {}

    /** Always applies {@link EventLogAssertions}; also validates against the schema if a directory is configured. */
    public static void check(Format format, byte[] log) throws Exception {
        EventLogAssertions.check(format, log);
        String directory = System.getProperty("chancery.schemas");
        if (directory != null) {
            validate(Path.of(directory), format, log);
        }
    }

    private static void validate(Path directory, Format format, byte[] log) throws IOException, SAXException {
        if (format == Format.OCEL_JSON) {
            try (InputStream schema = Files.newInputStream(directory.resolve("ocel20-schema-json.json"))) {
                assertThat(SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7)
                                .getSchema(schema)
                                .validate(JsonMapper.shared().readTree(log)))
                        .isEmpty();
            }
            return;
        }
        Path schema = directory.resolve(format == Format.XES ? "xes-ieee-1849-2016.xsd" : "ocel20-schema-xml.xsd");
        SchemaFactory.newDefaultInstance()
                .newSchema(schema.toFile())
                .newValidator()
                .validate(new StreamSource(new ByteArrayInputStream(log)));
    }
}
