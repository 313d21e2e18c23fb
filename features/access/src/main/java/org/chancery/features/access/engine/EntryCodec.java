package org.chancery.features.access.engine;

import java.util.UUID;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.RecordId;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.json.JsonMapper;

/** Converts entries and consents to JSON, with times in ISO 8601. Its errors never quote the content. */
final class EntryCodec {

    private static final ObjectMapper JSON = JsonMapper.builderWithJackson2Defaults()
            .disable(DateTimeFeature.WRITE_DATES_AS_TIMESTAMPS)
            .build();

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
        } catch (JacksonException e) {
            throw new EngineException.Failed("a stored " + type.getSimpleName() + " cannot be read", null);
        }
    }
}
