package org.chancery.perf;

/** Invents citizen identity numbers (GB 11643) of adults. */
public final class SyntheticCitizenIds {

    private static final int PER_BIRTH_YEAR = 900;
    private static final int BIRTH_YEARS = 50;

    private SyntheticCitizenIds() {}

    /** Returns the number for a non-negative serial. The numbers repeat after 45,000 serials. */
    public static String of(long serial) {
        String digits = "650102%d0307%03d"
                .formatted(1950 + serial / PER_BIRTH_YEAR % BIRTH_YEARS, 100 + serial % PER_BIRTH_YEAR);
        int sum = digits.chars().reduce(0, (rest, digit) -> (rest + digit - '0') * 2 % 11);
        return digits + "10X98765432".charAt(sum);
    }
}
