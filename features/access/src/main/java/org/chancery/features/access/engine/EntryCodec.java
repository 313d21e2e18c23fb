package org.chancery.features.access.engine;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.util.UUID;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.RecordId;

/** Converts entries and consents to JSON, with times in ISO 8601. Its errors never quote the content. */
final class EntryCodec {

    private static final ObjectMapper JSON = new ObjectMapper()
            .registerModule(new JavaTimeModule())
            .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS);

    private EntryCodec() {}

    /** Returns a random id, which also serves as a salt. */
    static String newId() {
        return RecordId.format(UUID.randomUUID());
    }

    static String write(Object value) {
        return JSON.valueToTree(value).toString();
    }

    static <T> T read(String json, Class<T> type) {
        try {
            return JSON.readValue(json, type);
        } catch (JsonProcessingException e) {
            throw new EngineException.Failed("a stored " + type.getSimpleName() + " cannot be read", null);
        }
    }
}
