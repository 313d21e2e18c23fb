package org.chancery.features.city.twin;

import java.time.Instant;
import java.util.Optional;
import org.chancery.ledger.ReceiptReading;

/**
 * One value reported by a device.
 *
 * @param device an entity id
 * @param attribute see {@link CityVocabulary}
 * @param at the device time, in whole milliseconds
 * @param value a finite {@link Double}, or a {@link String} of at most 200 characters. A household device's value is an
 *     opaque object where it is not decrypted: for {@link TwinJournal} listeners, and after erasure
 * @param sequence the sequence number of the message; under the device's second key, numbers start at 10,000,000,001,
 *     and so on. {@link ReceiptReading#UNSIGNED} if the device did not sign it
 */
public record SensorReading(
        String device, String attribute, Instant at, Object value, long sequence, ReadingQuality quality)
        implements TwinEvent {

    /** Returns the value if it is numeric. */
    public Optional<Double> number() {
        return value instanceof Double number ? Optional.of(number) : Optional.empty();
    }

    /** Returns whether only the device's gateway was authenticated, and not the device. */
    public boolean isVouchedByGateway() {
        return sequence == ReceiptReading.UNSIGNED;
    }
}
