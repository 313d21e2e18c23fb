package org.chancery.ledger;

/** Makes untrusted text safe to display. */
public final class TextSanitizer {

    private TextSanitizer() {}

    /**
     * Escapes, as in JSON, invisible characters that affect rendering: terminal controls, bidirectional overrides and
     * zero-width characters. Line feeds are preserved.
     */
    public static String sanitize(String text) {
        if (text.chars().noneMatch(TextSanitizer::isInvisible)) {
            return text;
        }
        StringBuilder sanitized = new StringBuilder();
        text.codePoints().forEach(c -> {
            if (isInvisible(c)) {
                sanitized.append(String.format("\\u%04x", c));
            } else {
                sanitized.appendCodePoint(c);
            }
        });
        return sanitized.toString();
    }

    private static boolean isInvisible(int c) {
        return switch (Character.getType(c)) {
            case Character.CONTROL -> c != '\n';
            case Character.FORMAT, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR, Character.SURROGATE -> true;
            default -> false;
        };
    }
}
