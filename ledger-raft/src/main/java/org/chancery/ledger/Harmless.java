package org.chancery.ledger;

/** Makes untrusted text safe to display. */
public final class Harmless {

    private Harmless() {}

    /**
     * Escapes, as in JSON, invisible characters that affect rendering: terminal controls, bidirectional overrides and
     * zero-width characters. Line feeds are preserved.
     */
    public static String of(String text) {
        if (text.chars().noneMatch(Harmless::mayHide)) {
            return text;
        }
        StringBuilder shown = new StringBuilder();
        text.codePoints().forEach(c -> {
            if (mayHide(c)) {
                shown.append(String.format("\\u%04x", c));
            } else {
                shown.appendCodePoint(c);
            }
        });
        return shown.toString();
    }

    private static boolean mayHide(int c) {
        return switch (Character.getType(c)) {
            case Character.CONTROL -> c != '\n';
            case Character.FORMAT, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR, Character.SURROGATE -> true;
            default -> false;
        };
    }
}
