package org.chancery.engine.form;

import java.util.regex.Pattern;

/**
 * Limits the number of characters that a regular expression may read. Catastrophic backtracking could otherwise run for
 * years and ignores interrupts. Counting reads instead of time gives every node the same result.
 */
final class RationedText implements CharSequence {

    private static final long LEAST_READINGS = 1_000_000;

    private final String text;
    private long left;

    private static final class UsedUp extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private RationedText(String text) {
        this.text = text;
        left = LEAST_READINGS + 2L * text.length() * text.length(); // enough to scan to the end and back from each character
    }

    /** @return false if there is no match or the budget is exhausted */
    static boolean has(String text, Pattern pattern) {
        try {
            return pattern.matcher(new RationedText(text)).find();
        } catch (UsedUp | StackOverflowError endless) {
            return false;
        }
    }

    @Override
    public char charAt(int index) {
        if (--left < 0) {
            throw new UsedUp();
        }
        return text.charAt(index);
    }

    @Override
    public int length() {
        return text.length();
    }

    @Override
    public CharSequence subSequence(int start, int end) {
        return text.subSequence(start, end);
    }

    @Override
    public String toString() {
        return text;
    }
}
