package org.chancery.engine.expression;

import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.kie.dmn.api.core.DMNVersion;
import org.kie.dmn.api.feel.runtime.events.FEELEvent;
import org.kie.dmn.feel.lang.EvaluationContext;
import org.kie.dmn.feel.lang.FEELDialect;
import org.kie.dmn.feel.lang.impl.EvaluationContextImpl;
import org.kie.dmn.feel.lang.impl.SilentWrappingEvaluationContextImpl;
import org.kie.dmn.feel.runtime.FEELFunction;

/** The names visible at one point of an evaluation. Unlike the library's context, it never uses reflection. */
final class FeelScope extends SilentWrappingEvaluationContextImpl {

    private static final int FRAMES_PER_UNIT = 4;

    /** Answers the library's questions about its configuration, and holds no values. */
    private static final EvaluationContext DEFAULTS =
            new EvaluationContextImpl((ClassLoader) null, null, FEELDialect.FEEL, DMNVersion.V1_5);

    private static final class Frame {
        final Frame parent;
        final Map<String, Object> values = new HashMap<>();
        boolean read;

        Frame(Frame parent) {
            this.parent = parent;
        }
    }

    final EvaluationBudget budget;
    private final FeelEnvironment environment;
    private final Map<String, Optional<Object>> variables;
    private Frame frame;
    private boolean errorReported;

    FeelScope(FeelEnvironment environment) {
        super(DEFAULTS);
        this.environment = environment;
        budget = new EvaluationBudget();
        variables = new HashMap<>();
        frame = new Frame(null);
    }

    private FeelScope(FeelScope original) {
        super(DEFAULTS);
        environment = original.environment;
        budget = original.budget;
        variables = original.variables;
        frame = original.frame;
    }

    /** Returns the scope behind a context, which the library may have wrapped. */
    static FeelScope of(EvaluationContext context) {
        return (FeelScope) context.getRootObject();
    }

    ZoneId zone() {
        return environment.zone();
    }

    FeelScope newChild() {
        FeelScope child = current();
        child.enterFrame();
        return child;
    }

    /** Returns whether a name of the innermost frame has been read. */
    boolean wasRead() {
        return frame.read;
    }

    /** Returns whether the library has reported an error to this instance. */
    boolean hasError() {
        return errorReported;
    }

    /** Reads a local name or a variable. A variable in UTC is an instant, and is read in the office's zone. */
    Object read(String name) {
        Frame owner = findOwner(name);
        if (owner != null) {
            owner.read = true;
            return owner.values.get(name);
        }
        try {
            Object value = variables
                    .computeIfAbsent(name, environment.variables().andThen(Optional::ofNullable))
                    .orElse(null);
            return value instanceof OffsetDateTime moment && moment.getOffset().equals(ZoneOffset.UTC)
                    ? moment.atZoneSameInstant(zone()).toOffsetDateTime()
                    : value;
        } catch (RuntimeException e) {
            throw budget.fail(e);
        }
    }

    private Frame findOwner(String name) {
        Frame owner = frame;
        int searched = 0;
        for (; owner != null && !owner.values.containsKey(name); searched++) {
            owner = owner.parent;
        }
        budget.spend(searched / FRAMES_PER_UNIT);
        return owner;
    }

    /** Resolves a function. Variables never hide one, so a field may be called {@code date} or {@code count}. */
    @Override
    public Object getValue(String name) {
        Frame owner = findOwner(name);
        return owner != null && owner.values.get(name) instanceof FEELFunction local
                ? local
                : FeelFunctions.LIBRARY.get(name);
    }

    @Override
    public boolean isDefined(String localName) {
        return findOwner(localName) != null;
    }

    @Override
    public void setValue(String name, Object value) {
        budget.spend(EvaluationBudget.ITEM_UNITS);
        frame.values.put(name, value);
    }

    @Override
    public void enterFrame() {
        frame = new Frame(frame);
    }

    @Override
    public void exitFrame() {
        frame = frame.parent;
    }

    @Override
    public FeelScope current() {
        return new FeelScope(this);
    }

    /** Makes the fields of a filtered item visible. */
    @Override
    public void setRootObject(Object item) {
        if (item instanceof Map<?, ?> fields) {
            fields.forEach((name, value) -> setValue((String) name, value));
        }
    }

    @Override
    public Object getRootObject() {
        return this;
    }

    @Override
    public void notifyEvt(Supplier<FEELEvent> event) {
        errorReported |= event.get().getSeverity() == FEELEvent.Severity.ERROR;
    }
}
