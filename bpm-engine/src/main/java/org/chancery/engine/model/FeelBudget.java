package org.chancery.engine.model;

import static camundajar.impl.scala.jdk.javaapi.CollectionConverters.asJava;

import java.time.Duration;
import java.util.Map;
import org.camunda.feel.context.Context;
import org.camunda.feel.impl.interpreter.EvalContext;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValContext;
import org.camunda.feel.syntaxtree.ValList;
import org.camunda.feel.syntaxtree.ValNumber;
import org.camunda.feel.syntaxtree.ValString;
import org.camunda.feel.valuemapper.ValueMapper;
import org.chancery.engine.EngineException;

/**
 * The time and memory that one FEEL evaluation may use (I10). Both are counted in units of about one character, so the
 * outcome does not depend on the machine. Every intermediate value is charged in full. Not thread-safe.
 */
final class FeelBudget {

    /** The most entries in one value, and the most iterations of one loop. */
    static final int MAX_ITEMS = 2_000;

    static final int MAX_TEXT_LENGTH = 20_000;
    static final int MAX_DIGITS = 1_000;

    private static final int ITEM_UNITS = 50;
    private static final long MAX_UNITS = 5_000_000;

    /** For library functions that take longer than their arguments suggest. */
    private static final Duration MAX_TIME = Duration.ofSeconds(5);

    /** Cheaper evaluations are not timed, so that a paused machine does not fail them. */
    private static final long UNTIMED_UNITS = 50_000;

    private final long started = System.nanoTime();
    private long spent;
    private boolean exceeded;

    static EngineException exceeded() {
        return new EngineException.NotPermitted("model.budget-exceeded", Map.of());
    }

    static EngineException forbidden(String part) {
        return new EngineException.NotPermitted("model.feel", Map.of("part", part));
    }

    /** Keeps failing after the first failure, because the library's {@code sort} swallows exceptions. */
    void require(boolean withinLimit) {
        exceeded |= !withinLimit;
        if (exceeded) {
            throw exceeded();
        }
    }

    void spend(long units) {
        spent += units;
        require(spent <= UNTIMED_UNITS || spent <= MAX_UNITS && System.nanoTime() - started <= MAX_TIME.toNanos());
    }

    long spent() {
        return spent;
    }

    /** Charges for a value. Refuses Java objects, whose methods the library would call. */
    Val charge(Val value) {
        charge(value, spent + (MAX_ITEMS + 1) * ITEM_UNITS);
        return value;
    }

    private void charge(Val value, long limit) {
        spend(ITEM_UNITS);
        require(spent <= limit);
        switch (value) {
            case ValString text -> {
                require(text.value().length() <= MAX_TEXT_LENGTH);
                spend(text.value().length());
            }
            case ValNumber number ->
                require(number.value().precision()
                                + Math.abs((long) number.value().scale())
                        <= MAX_DIGITS);
            case ValList list -> asJava(list.items()).forEach(item -> charge(item, limit));
            case ValContext object
            when !(object.context() instanceof EvalContext
                    || object.context() instanceof Context.StaticContext
                    || object.context() instanceof Context.EmptyContext$) -> throw forbidden("Java");
            case ValContext entries ->
                asJava(entries.context().variableProvider().getVariables()).forEach((key, entry) -> {
                    spend(key.length());
                    charge(ValueMapper.defaultValueMapper().toVal(entry), limit);
                });
            default -> {}
        }
    }
}
