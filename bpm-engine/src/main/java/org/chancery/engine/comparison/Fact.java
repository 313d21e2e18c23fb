package org.chancery.engine.comparison;

/**
 * One thing that a file says of a {@link Part}.
 *
 * @param term what it is about, e.g. {@code camunda:executionListener}
 * @param which which one of those, e.g. {@code start}; or empty
 * @param exact equal only where the file means the same
 * @param shown the same for people, who can do without some of it
 * @param cosmetic whether it is known that no case depends on it
 */
record Fact(String term, String which, String exact, String shown, boolean cosmetic) {

    /** The same fact of a part in two editions; either may be missing, not both. */
    record Difference(Fact was, Fact is) {

        Fact either() {
            return is == null ? was : is;
        }

        boolean cosmetic() {
            return (was == null || was.cosmetic) && (is == null || is.cosmetic);
        }

        boolean cameOrWent() {
            return was == null || is == null;
        }
    }

    static Fact of(String term, String value, boolean cosmetic) {
        return new Fact(term, "", value, value, cosmetic);
    }
}
