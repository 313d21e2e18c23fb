package org.chancery.engine.gate;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.chancery.engine.value.CaseValueCodec;
import org.chancery.engine.value.ValueKind;
import org.operaton.bpm.engine.delegate.VariableScope;

/** Converts the values that conditions read to their JSON form in records. */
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
}
