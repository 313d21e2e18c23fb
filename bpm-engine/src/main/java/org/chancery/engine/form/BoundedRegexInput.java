package org.chancery.engine.form;

import java.util.regex.Pattern;

/**
 * Limits the number of characters that a regular expression may read. Catastrophic backtracking could otherwise run for
 * years and ignores interrupts. Counting reads instead of time gives every node the same result.
 */
final class BoundedRegexInput implements CharSequence {

    private static final long BASE_READ_BUDGET = 1_000_000;

    private final String text;
    private long remainingReads;

    private static final class BudgetExceededException extends RuntimeException {}

    private BoundedRegexInput(String text) {
        this.text = text;
        remainingReads = BASE_READ_BUDGET
                + 2L * text.length() * text.length(); // enough to scan to the end and back from each character
    }

    /** @return false if there is no match or the budget is exhausted */
    static boolean find(String text, Pattern pattern) {
        try {
            return pattern.matcher(new BoundedRegexInput(text)).find();
        } catch (BudgetExceededException | StackOverflowError exhausted) {
            return false;
        }
    }

    @Override
    public char charAt(int index) {
        if (--remainingReads < 0) {
            throw new BudgetExceededException();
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
