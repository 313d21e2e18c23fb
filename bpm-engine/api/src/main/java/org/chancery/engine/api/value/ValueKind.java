package org.chancery.engine.api.value;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.ZonedDateTime;
import java.util.Collection;
import java.util.Date;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The types of case values. They correspond to FEEL's (DMN 1.5 §10.3.2.3). */
public enum ValueKind {
    NULL("null"),
    STRING("string"),
    BOOLEAN("boolean"),
    NUMBER("number"),
    DATE("date"),
    TIME("time"),
    DATE_TIME("dateTime"),
    DURATION("duration"),
    LIST("list"),
    CONTEXT("context");

    private final String typeName;

    ValueKind(String typeName) {
        this.typeName = typeName;
    }

    /** Returns the name that encoded values and the REST API use. */
    public String typeName() {
        return typeName;
    }

    public boolean isTemporal() {
        return this == DATE || this == TIME || this == DATE_TIME || this == DURATION;
    }

    public static Optional<ValueKind> forTypeName(String name) {
        return Stream.of(values()).filter(kind -> kind.typeName.equals(name)).findFirst();
    }

    /** Returns the kind that an object has once it is normalised; empty if it cannot be a case value. */
    public static Optional<ValueKind> of(@Nullable Object value) {
        return Optional.ofNullable(
                switch (value) {
                    case null -> NULL;
                    case String text -> STRING;
                    case Boolean flag -> BOOLEAN;
                    case Number number -> NUMBER;
                    case LocalDate date -> DATE;
                    case LocalTime time -> TIME;
                    case OffsetTime time -> TIME;
                    case LocalDateTime time -> DATE_TIME;
                    case OffsetDateTime time -> DATE_TIME;
                    case ZonedDateTime time -> DATE_TIME;
                    case Instant time -> DATE_TIME;
                    case Date time -> DATE_TIME;
                    case Duration duration -> DURATION;
                    case Period period -> DURATION;
                    case Collection<?> list -> LIST;
                    case Map<?, ?> context -> CONTEXT;
                    default -> null;
                });
    }
}
