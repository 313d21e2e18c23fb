package org.chancery.engine.scripting;

import java.util.List;
import java.util.Set;
import org.chancery.engine.api.value.CaseValues;
import org.operaton.bpm.engine.impl.variable.serializer.StringValueSerializer;
import org.operaton.bpm.engine.impl.variable.serializer.TypedValueSerializer;
import org.operaton.bpm.engine.impl.variable.serializer.ValueFields;
import org.operaton.bpm.engine.impl.variable.serializer.VariableSerializers;
import org.operaton.bpm.engine.variable.value.StringValue;

/**
 * Restricts process variables to {@linkplain CaseValues case values}. The serialisers for Java objects, files and bytes
 * are removed, so the engine rejects them at every entry point.
 */
public final class RestrictedVariableSerializer extends StringValueSerializer {

    private static final Set<String> FORBIDDEN_SERIALIZERS = Set.of("serializable", "file", "bytes");

    private RestrictedVariableSerializer() {}

    public static void install(VariableSerializers serializers) {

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
        if (value.getValue() != null && value.getValue().length() > CaseValues.MAX_LENGTH) {
            throw CaseValues.tooLarge();
        }
        super.writeValue(value, fields);
    }
}
