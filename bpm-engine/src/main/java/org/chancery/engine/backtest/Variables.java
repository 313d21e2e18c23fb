package org.chancery.engine.backtest;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.chancery.engine.conformance.Facts;

/** The variables of one scope, nested in those of its parent scopes. */
final class Variables {

    /** Placeholder for a value that was never supplied. */
    static final Object UNKNOWN = new Object();

    private final Optional<Variables> outer;
    private final Map<String, Effect.Assigned> own = new HashMap<>();
    private final Consumer<String> withheldRead;

    /** @param withheldRead called with the name of each non-public value that is read */
    Variables(Consumer<String> withheldRead) {
        this(Optional.empty(), withheldRead);
    }

    private Variables(Optional<Variables> outer, Consumer<String> withheldRead) {
        this.outer = outer;
        this.withheldRead = withheldRead;
    }

    Variables inner() {
        return new Variables(Optional.of(this), withheldRead);
    }

    void setHere(Effect.Assigned variable) {
        own.put(variable.name(), variable);
    }

    /** Sets a variable in the nearest scope that has it, or else in the root scope. */
    void set(Effect.Assigned variable) {
        holder(variable.name()).setHere(variable);
    }

    /** Returns a variable's value, or null if it is not set. */
    Object read(String name) {
        Effect.Assigned found = holder(name).own.get(name);
        if (found != null && found.withheld()) {
            withheldRead.accept(name);
        }
        return found == null ? null : found.value();
    }

    /**
     * Returns all variables visible from this scope. This does not count as a read, so the values may be compared but
     * must never be shown.
     */
    Map<String, Effect.Assigned> visible() {
        Map<String, Effect.Assigned> all = outer.map(Variables::visible).orElseGet(HashMap::new);
        all.putAll(own);
        return all;
    }

    private Variables holder(String name) {
        Variables at = this;
        while (!at.own.containsKey(name) && at.outer.isPresent()) {
            at = at.outer.get();
        }
        return at;
    }

    /** Returns a lazy view for FEEL. A name is resolved when FEEL checks that it is known, before reading it. */
    Facts facts() {
        Map<String, Object> asked = new HashMap<>();
        return new Facts(asked, name -> {
            Object value = read(name);
            // convert dates as the engine does for FEEL
            asked.put(name, value instanceof Instant at ? LocalDateTime.ofInstant(at, ZoneId.systemDefault()) : value);
            return value == UNKNOWN;
        });
    }
}
