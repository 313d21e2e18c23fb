package org.chancery.engine.model;

import java.util.List;
import java.util.Set;
import org.operaton.bpm.engine.BadUserRequestException;
import org.operaton.bpm.engine.impl.variable.serializer.StringValueSerializer;
import org.operaton.bpm.engine.impl.variable.serializer.TypedValueSerializer;
import org.operaton.bpm.engine.impl.variable.serializer.ValueFields;
import org.operaton.bpm.engine.impl.variable.serializer.VariableSerializers;
import org.operaton.bpm.engine.variable.value.StringValue;

/**
 * Restricts process variables to strings, numbers, booleans, dates and null. The serialisers for Java objects, files
 * and bytes are removed, so the engine rejects them at every entry point. The only exception is a transient decision
 * result, which is passed to its task's output parameters.
 */
public final class RestrictedVariableSerializer extends StringValueSerializer {

    /** Maximum string length in UTF-16 units, which is the column width. */
    public static final int MAX_TEXT_LENGTH = 4_000;

    private static final Set<String> FORBIDDEN_SERIALIZERS = Set.of("serializable", "file", "bytes");

    private RestrictedVariableSerializer() {}

    public static void install(VariableSerializers serializers) {
        serializers.addSerializer(new DecisionResultSerializer());
        List<TypedValueSerializer<?>> registered = List.copyOf(serializers.getSerializers());
        for (TypedValueSerializer<?> serializer : registered) {
            if (FORBIDDEN_SERIALIZERS.contains(serializer.getName())) {
                serializers.removeSerializer(serializer);
            } else if (serializer instanceof StringValueSerializer) {
                int index = serializers.getSerializerIndex(serializer);
                serializers.removeSerializer(serializer);
                serializers.addSerializer(new RestrictedVariableSerializer(), index);
            }
        }
    }

    @Override
    public void writeValue(StringValue value, ValueFields fields) {
        if (value.getValue() != null && value.getValue().length() > MAX_TEXT_LENGTH) {
            throw new BadUserRequestException("A variable can hold at most " + MAX_TEXT_LENGTH
                    + " characters, but this one has " + value.getValue().length());
        }
        super.writeValue(value, fields);
    }
}
