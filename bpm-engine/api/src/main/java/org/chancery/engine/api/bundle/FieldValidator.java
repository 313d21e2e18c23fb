package org.chancery.engine.api.bundle;

import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;

/** A named validator for a form field, e.g. {@code citizen-id}. */
@FunctionalInterface
public interface FieldValidator {

    /** Returns the canonical form that is validated and stored. By default, strips surrounding white space. */
    default String normalize(String entered) {
        return entered.strip();
    }

    /** Returns this validator using another clock, such as a scenario's. Date-dependent ones must override it. */
    default FieldValidator withClock(InstantSource clock) {
        return this;
    }

    /** Returns the codes that {@link #validate} can return, so that the pack check finds those without a text. */
    default Set<String> errorCodes() {
        return Set.of();
    }

    /** @return the error's message code, or empty if the value is valid */
    Optional<String> validate(String value);
}
