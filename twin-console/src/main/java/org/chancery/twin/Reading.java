package org.chancery.twin;

import java.time.Instant;
import java.util.Optional;

/**
 * One value that a device reported.
 *
 * @param device an entity's id
 * @param attribute see {@link Terms}
 * @param at by the device's clock, in whole milliseconds
 * @param value a finite {@link Double}, or a {@link String} of at most 200 characters. Of a household's device it is
 *     neither, and tells nothing, where its key is not used: for followers of the {@link Journal}, and once it is erased
 * @param sequence of the device's message that brought it; under its second key they count from 10,000,000,001, and so on
 */
public record Reading(String device, String attribute, Instant at, Object value, long sequence, Quality quality)
        implements Event {

    /** Empty if the value is no number. */
    public Optional<Double> number() {
        return value instanceof Double number ? Optional.of(number) : Optional.empty();
    }
}
