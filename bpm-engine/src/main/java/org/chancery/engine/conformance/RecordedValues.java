package org.chancery.engine.conformance;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/** Compares recorded values: numbers numerically, even if stored as strings, and {@code null} as a string. */
public final class RecordedValues {

    /** Maximum number of characters in a formatted value. */
    private static final int MAX_DISPLAY_LENGTH = 400;

    private RecordedValues() {}

    public static boolean areEqual(Object left, Object right) {
        if (left instanceof List<?> leftItems && right instanceof List<?> rightItems) {
            if (leftItems.size() != rightItems.size()) {
                return false;
            }
            for (int i = 0; i < leftItems.size(); i++) {
                if (!areEqual(leftItems.get(i), rightItems.get(i))) {
                    return false;
                }
            }
            return true;
        }
        if (left instanceof Number || right instanceof Number) {
            Optional<BigDecimal> one = numeric(left);
            Optional<BigDecimal> other = numeric(right);
            return one.isPresent() && other.isPresent() && one.get().compareTo(other.get()) == 0;
        }
        return String.valueOf(left).equals(String.valueOf(right));
    }

    private static Optional<BigDecimal> numeric(Object value) {
        try {
            return value == null ? Optional.empty() : Optional.of(new BigDecimal(value.toString()));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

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
