package org.chancery.engine.conformance;

import java.math.BigDecimal;

/** Formats recorded values for findings. */
public final class RecordedValues {

    /** Maximum number of characters in a formatted value. */
    private static final int MAX_DISPLAY_LENGTH = 400;

    private RecordedValues() {}

    /** Formats a value for signed messages, truncating long ones. */
    public static String format(Object value) {
        String text = switch (value) {
            case null -> "null";
            case BigDecimal decimal when Math.abs((long) decimal.scale()) > MAX_DISPLAY_LENGTH -> decimal.toString();
            case BigDecimal decimal -> decimal.stripTrailingZeros().toPlainString();
            default -> value.toString();
        };
        return text.length() <= MAX_DISPLAY_LENGTH
                ? text
                : text.substring(
                                0,
                                Character.isHighSurrogate(text.charAt(MAX_DISPLAY_LENGTH - 1))
                                        ? MAX_DISPLAY_LENGTH - 1
                                        : MAX_DISPLAY_LENGTH)
                        + "…";
    }
}
