package org.chancery.engine;

import java.time.InstantSource;
import java.util.Optional;

/** A named check of one form field, e.g. {@code citizen-id}. */
@FunctionalInterface
public interface FieldCheck {

    /**
     * The one way in which this value is written, which is checked and kept: without white space around it, unless the
     * check knows more.
     */
    default String kept(String entered) {
        return entered.strip();
    }

    /** The same check by another clock, such as a scenario's. One that asks what day it is has to answer anew. */
    default FieldCheck by(InstantSource clock) {
        return this;
    }

    /** @return the message code of what is wrong, or empty if the value is acceptable */
    Optional<String> problem(String value);
}
