package org.chancery.engine.spi.expression;

import java.util.List;
import java.util.Locale;
import java.util.Set;

/** What is known about the type of a value before a case runs. */
public enum StaticType {
    STRING,
    /** One of the strings that the model quotes. */
    CLASS,
    NUMBER,
    BOOLEAN,
    /** A date, a time or both. */
    DATE,
    DURATION,
    /** A number or a duration. */
    QUANTITY,
    LIST,
    CONTEXT,
    ANY;

    /** Returns the type for a FEEL or Camunda type name; {@link #ANY} for any other name. */
    public static StaticType named(String name) {
        return switch (name) {
            case "string" -> STRING;
            case "number", "integer", "long", "double" -> NUMBER;
            case "boolean" -> BOOLEAN;
            case "date", "time", "dateTime", "date and time" -> DATE;
            default -> name.matches(".*[dD]uration") ? DURATION : ANY;
        };
    }

    /** Returns false if a value of this type is wrong there. Dates and durations may be written as text. */
    public boolean fits(StaticType expected) {
        if (this == CLASS || expected == CLASS) {
            return widen().fits(expected.widen());
        }
        if (this == QUANTITY || expected == QUANTITY) {
            return Set.of(NUMBER, DURATION, QUANTITY, ANY).containsAll(List.of(this, expected));
        }
        return this == expected
                || this == ANY
                || expected == ANY
                || this == STRING && expected.isTemporal()
                || isTemporal() && expected == STRING;
    }

    public StaticType widen() {
        return this == CLASS ? STRING : this;
    }

    private boolean isTemporal() {
        return this == DATE || this == DURATION;
    }

    @Override
    public String toString() {
        return (this == QUANTITY ? NUMBER : widen()).name().toLowerCase(Locale.ROOT);
    }
}
