package org.chancery.engine.backtest;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.chancery.engine.conformance.Facts;

/** The variables of one scope, within those of the scopes around it. */
final class Variables {

    /** Stands for a value that nobody gave. */
    static final Object UNKNOWN = new Object();

    private final Optional<Variables> outer;
    private final Map<String, Effect.Assigned> own = new HashMap<>();
    private final Consumer<String> withheldRead;

    /** @param withheldRead is told the name of each value that is read and is no public fact */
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

    /** In the nearest scope that has one of this name, or else in the outermost. */
    void set(Effect.Assigned variable) {
        holder(variable.name()).setHere(variable);
    }

    /** Null if there is none. */
    Object read(String name) {
        Effect.Assigned found = holder(name).own.get(name);
        if (found != null && found.withheld()) {
            withheldRead.accept(name);
        }
        return found == null ? null : found.value();
    }

    /** All that can be read from here. It does not count as reading them: they may be compared, and never shown. */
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

    /** For FEEL, which asks of each name whether it is known before it takes the value: only those are looked up. */
    Facts facts() {
        Map<String, Object> asked = new HashMap<>();
        return new Facts(asked, name -> {
            Object value = read(name);
            // as the engine hands a date to FEEL
            asked.put(name, value instanceof Instant at ? LocalDateTime.ofInstant(at, ZoneId.systemDefault()) : value);
            return value == UNKNOWN;
        });
    }
}
