package org.chancery.engine.reevaluation;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.chancery.engine.conformance.EvaluationFacts;

/** The variables of one scope, nested in those of its parent scopes. */
public final class ReplayedVariables {

    /** Placeholder for a value that was never supplied. */
    public static final Object UNKNOWN = new Object();

    private final Optional<ReplayedVariables> parent;
    private final Map<String, StepEffect.Assigned> local = new HashMap<>();
    private final Consumer<StepEffect.Assigned> onRead;

    /** In the root scope, the personal fields. A simulation never decrypts them. */
    public final Set<String> personalFields = new HashSet<>();

    /** @param onRead called with each variable that is read */
    public ReplayedVariables(Consumer<StepEffect.Assigned> onRead) {
        this(Optional.empty(), onRead);
    }

    private ReplayedVariables(Optional<ReplayedVariables> parent, Consumer<StepEffect.Assigned> onRead) {
        this.parent = parent;
        this.onRead = onRead;
    }

    public ReplayedVariables newChildScope() {
        return new ReplayedVariables(Optional.of(this), onRead);
    }

    public void setLocal(StepEffect.Assigned variable) {
        local.put(variable.name(), variable);
    }

    /** Sets a variable in the nearest scope that has it, or else in the root scope. */
    public void set(StepEffect.Assigned variable) {
        owningScope(variable.name()).setLocal(variable);
    }

    /** Returns a variable's value, or null if it is not set. */
    public Object read(String name) {
        StepEffect.Assigned found = owningScope(name).local.get(name);
        if (found != null) {
            onRead.accept(found);
        }
        return found != null ? found.value() : owningScope(name).personalFields.contains(name) ? UNKNOWN : null;
    }

    /**
     * Returns all variables visible from this scope. This does not count as a read, so the values may be compared but
     * must never be shown.
     */
    public Map<String, StepEffect.Assigned> visible() {
        Map<String, StepEffect.Assigned> all =
                parent.map(ReplayedVariables::visible).orElseGet(HashMap::new);
        all.putAll(local);
        return all;
    }

    private ReplayedVariables owningScope(String name) {
        ReplayedVariables at = this;
        while (!at.local.containsKey(name) && at.parent.isPresent()) {
            at = at.parent.get();
        }
        return at;
    }

    /** Returns a lazy view for FEEL. A name is resolved when FEEL checks that it is known, before reading it. */
    public EvaluationFacts facts() {
        Map<String, Object> resolved = new HashMap<>();
        return new EvaluationFacts(resolved, name -> {
            Object value = read(name);
            resolved.put(name, value);
            return value == UNKNOWN;
        });
    }
}
