package org.chancery.ledger;

import java.time.Instant;

/**
 * A device reading as it appears in a receipt. The format is described in {@code org.chancery.ledger.verify}.
 *
 * @param at time by the device's clock
 * @param value a number or text, in display form
 * @param sequence sequence number of the device message that carried it, from 1; or {@link #UNSIGNED}
 * @param quality {@code trusted}, or the reason it is not
 */
public record ReceiptReading(String device, String attribute, Instant at, String value, long sequence, String quality) {

    /** The sequence of a reading that came in no message signed by the device. Its gateway vouches for it. */
    public static final long UNSIGNED = 0;
}
