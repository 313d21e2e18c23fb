package org.chancery.engine.operaton;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.chancery.engine.api.value.CaseValueCodec;
import org.chancery.engine.api.value.ValueKind;
import org.chancery.engine.scripting.ExpressionScope;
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
