package org.chancery.engine.rest;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import jakarta.ws.rs.ext.ContextResolver;
import java.io.IOException;
import java.util.Date;
import org.chancery.engine.api.value.CaseValueCodec;
import org.chancery.engine.api.value.ValueKind;
import org.operaton.bpm.engine.rest.dto.VariableValueDto;
import org.operaton.bpm.engine.rest.dto.history.HistoricVariableUpdateDto;
import org.operaton.bpm.engine.rest.mapper.JacksonConfigurator;

/** Writes the values of variables as Camunda's clients expect them for their REST types, and never a ciphertext. */
public final class CaseValueJacksonConfigurator implements ContextResolver<ObjectMapper> {

    private final ObjectMapper mapper = JacksonConfigurator.configureObjectMapper(new ObjectMapper())
            .addMixIn(VariableValueDto.class, ValueMixIn.class)
            .addMixIn(HistoricVariableUpdateDto.class, ValueMixIn.class);

    private interface ValueMixIn {
        @JsonSerialize(using = ValueWriter.class)
        Object getValue();
    }

    private static final class ValueWriter extends JsonSerializer<Object> {
        @Override
        public void serialize(Object value, JsonGenerator out, SerializerProvider serializers) throws IOException {
            ValueKind kind = ValueKind.of(value).orElse(ValueKind.NULL);
            serializers.defaultSerializeValue(
                    switch (kind) {
                        case NULL -> null;
                        case LIST, CONTEXT -> CaseValueCodec.write(value);
                        default -> value instanceof Date ? value : CaseValueCodec.toPlain(value);
                    },
                    out);
        }
    }

    @Override
    public ObjectMapper getContext(Class<?> type) {
        return mapper;
    }
}
