package org.chancery.engine.scripting;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.time.temporal.TemporalAmount;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.chancery.engine.api.value.CaseValueCodec;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.engine.api.value.StoredVariable;
import org.chancery.engine.api.value.ValueKind;
import org.chancery.engine.spi.privacy.PersonalValue;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.operaton.bpm.engine.impl.variable.ValueTypeResolverImpl;
import org.operaton.bpm.engine.impl.variable.serializer.AbstractTypedValueSerializer;
import org.operaton.bpm.engine.impl.variable.serializer.ValueFields;
import org.operaton.bpm.engine.variable.Variables;
import org.operaton.bpm.engine.variable.impl.type.AbstractValueTypeImpl;
import org.operaton.bpm.engine.variable.impl.value.AbstractTypedValue;
import org.operaton.bpm.engine.variable.impl.value.UntypedValueImpl;
import org.operaton.bpm.engine.variable.type.ValueType;
import org.operaton.bpm.engine.variable.type.ValueTypeResolver;
import org.operaton.bpm.engine.variable.value.TypedValue;

/**
 * Stores the case values that Operaton has no exact type for. The REST API shows them with types that Camunda's clients
 * know: a decimal as Double, a list or context as Json, and a date, time or duration as String.
 */
public final class CaseValueSerializer extends AbstractTypedValueSerializer<TypedValue> {

    private static final ValueType JSON_TYPE = new TextType(StoredVariable.JSON);

    /** Keeps {@code DOUBLE_}, which only queries use, clear of the values that databases round differently. */
    private static final int APPROXIMATE_SCALE = 30;

    private final String name;
    private final Predicate<Object> accepts;

    private CaseValueSerializer(String name, ValueType type, Predicate<Object> accepts) {
        super(type);
        this.name = name;
        this.accepts = accepts;
    }

    /** Puts these serialisers before Operaton's own. */
    public static void install(ProcessEngineConfigurationImpl engine) {
        ValueTypeResolver types = new ValueTypeResolverImpl();
        types.addType(JSON_TYPE);
        engine.setValueTypeResolver(types);
        engine.setCustomPreVariableSerializers(List.of(
                new CaseValueSerializer("long", ValueType.LONG, CaseValueSerializer::isLong),
                new CaseValueSerializer(
                        "date",
                        ValueType.DATE,
                        value -> value instanceof Temporal time && time.isSupported(ChronoField.INSTANT_SECONDS)),
                new CaseValueSerializer(
                        StoredVariable.DECIMAL,
                        ValueType.DOUBLE,
                        value -> value instanceof BigDecimal || value instanceof BigInteger || value instanceof Double),
                new CaseValueSerializer(
                        StoredVariable.TEMPORAL,
                        new TextType("string"),
                        value -> value instanceof Temporal || value instanceof TemporalAmount),
                new CaseValueSerializer(
                        StoredVariable.JSON, JSON_TYPE, value -> value instanceof Collection || value instanceof Map),
                new CaseValueSerializer(
                        StoredVariable.PERSONAL,
                        new TextType("null"),
                        value -> value instanceof PersonalValue || value instanceof PersonalValue.Encrypted)));
    }

    private static boolean isLong(Object value) {
        return value instanceof BigDecimal
                && CaseValues.normalize(value) instanceof BigDecimal number
                && number.scale() == 0
                && number.unscaledValue().bitLength() < Long.SIZE;
    }

    @Override
    public String getName() {
        return name;
    }

    @Override
    protected boolean canWriteValue(TypedValue value) {
        return accepts.test(value.getValue());
    }

    @Override
    public TypedValue convertToTypedValue(UntypedValueImpl untyped) {
        Object value = untyped.getValue();
        if (untyped.isTransient()) { // a decision's result, which stays in memory
            return new UntypedValueImpl(value, true);
        }
        return toTyped(
                switch (value) {
                    case PersonalValue personal ->
                        PersonalValueStore.current().orElseThrow().encrypt(personal);
                    case PersonalValue.Encrypted encrypted -> encrypted;
                    default -> CaseValues.normalize(value);
                });
    }

    private TypedValue toTyped(Object value) {
        return switch (value) {
            case BigDecimal number when valueType == ValueType.LONG -> Variables.longValue(number.longValue());
            case OffsetDateTime time when Math.abs(time.getYear()) > 9999 -> throw CaseValues.tooLarge();
            case OffsetDateTime time -> Variables.dateValue(Date.from(time.toInstant()));
            case null, default -> new AbstractTypedValue<>(value, valueType); // null once a variable is deleted
        };
    }

    @Override
    public void writeValue(TypedValue typed, ValueFields fields) {
        if (typed.isTransient()) {
            return;
        }
        switch (typed.getValue()) {
            case Date instant -> fields.setLongValue(instant.getTime());
            case Long number -> {
                fields.setLongValue(number);
                fields.setTextValue(number.toString());
            }
            case Number number -> {
                BigDecimal exact = (BigDecimal) CaseValues.normalize(number);
                fields.setTextValue(exact.toPlainString());
                fields.setDoubleValue(exact.setScale(APPROXIMATE_SCALE, RoundingMode.HALF_EVEN)
                        .doubleValue());
            }
            case PersonalValue.Encrypted encrypted -> {
                fields.setTextValue(encrypted.commitment());
                fields.setByteArrayValue(encrypted.ciphertext());
            }
            default -> {
                String json = CaseValueCodec.write(typed.getValue());
                if (json.length() > CaseValues.MAX_LENGTH) {
                    throw CaseValues.tooLarge();
                }
                fields.setTextValue(json);
            }
        }
    }

    @Override
    public TypedValue readValue(ValueFields fields, boolean deserialize, boolean asTransient) {
        StoredVariable stored = StoredVariable.ofRow(name, fields.getTextValue(), fields.getLongValue());
        return toTyped(
                stored.isPersonal()
                        ? new PersonalValue.Encrypted(fields.getByteArrayValue(), stored.text())
                        : stored.value());
    }

    /** A type whose values the REST API exchanges as text. */
    private static final class TextType extends AbstractValueTypeImpl {

        TextType(String name) {
            super(name);
        }

        @Override
        public boolean isPrimitiveValueType() {
            return true;
        }

        @Override
        public Map<String, Object> getValueInfo(TypedValue typed) {
            return ValueKind.of(typed.getValue())
                    .map(kind -> Map.<String, Object>of("kind", kind.typeName()))
                    .orElse(Map.of("withheld", true));
        }

        @Override
        public TypedValue createValue(Object json, Map<String, Object> valueInfo) {
            return Variables.untypedValue(CaseValueCodec.read(String.valueOf(json)));
        }
    }
}
