package org.chancery.features.reports.eventlog;

import java.io.OutputStream;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Writes the JSON format of OCEL 2.0 §8. */
final class OcelJsonWriter {

    private static final JsonMapper JSON = JsonMapper.builder()
            .disable(SerializationFeature.FLUSH_AFTER_WRITE_VALUE)
            .build();

    private OcelJsonWriter() {}

    /** Never closes the generator, since that would terminate the arrays of an incomplete log. */
    static void write(OcelLog ocel, OutputStream out) {
        JsonGenerator json = JSON.createGenerator(out);
        json.writeStartObject();
        json.writePOJOProperty("objectTypes", OcelLog.OBJECT_TYPES);
        json.writePOJOProperty("eventTypes", ocel.eventTypes());
        json.writeArrayPropertyStart("objects");
        ocel.objects.forEach(json::writePOJO);
        json.writeEndArray();
        json.writeArrayPropertyStart("events");
        ocel.events.forEach(json::writePOJO);
        json.writeEndArray();
        json.writeEndObject();
        json.flush();
    }
}
