package org.chancery.engine.comparison;

/**
 * A property of a {@link Part}.
 *
 * @param term the property name, e.g. {@code camunda:executionListener}
 * @param which distinguishes properties with the same name, e.g. {@code start}; may be empty
 * @param exact the canonical value; equal only if the meaning is the same
 * @param shown the value for display, which may omit details
 * @param cosmetic whether it is known not to affect any case
 */
record Fact(String term, String which, String exact, String shown, boolean cosmetic) {

    /** The same property in two revisions. One side may be null, but not both. */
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
