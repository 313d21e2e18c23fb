package org.chancery.engine.gate;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.temporal.Temporal;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.chancery.engine.value.CaseValueCodec;
import org.chancery.engine.value.ValueKind;
import org.operaton.bpm.engine.delegate.VariableScope;

/** Converts the values that conditions and decisions read to their JSON form in records. */
final class FactEncoder {

    private FactEncoder() {}

    /** Returns the values of those names that are variables. */
    static Map<String, Object> read(VariableScope scope, Set<String> names) {
        Map<String, Object> facts = new TreeMap<>();
        for (String name : names) {
            if (scope.hasVariable(name) && ValueKind.of(scope.getVariable(name)).isPresent()) {
                facts.put(name, CaseValueCodec.encode(new ExpressionScope(scope).read(name)));
            }
        }
        return facts;
    }

    /** Converts a value to a string, number, boolean or {@code null}. Times become ISO 8601 in UTC. */
    static Object toJsonValue(Object value) {
        return switch (value) {
            case null -> null;
            case String text -> text;
            case Boolean bool -> bool;
            case BigDecimal decimal -> decimal.toPlainString();
            case Double number when number.isInfinite() || number.isNaN() -> number.toString();
            case Number number -> number;
            case Date date -> Instant.ofEpochMilli(date.getTime()).toString();
            case Temporal time -> time.toString();
            case List<?> list ->
                list.stream()
                        .map(FactEncoder::toJsonValue)
                        .map(o -> o == null ? "null" : o)
                        .toList();
            default -> value.toString();
        };
    }
}
