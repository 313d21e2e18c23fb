package org.chancery.engine.modeldiff;

/**
 * A property of a {@link ModelPart}.
 *
 * @param name the property name, e.g. {@code camunda:executionListener}
 * @param qualifier distinguishes properties with the same name, e.g. {@code start}; may be empty
 * @param canonical the canonical value; equal only if the meaning is the same
 * @param display the value for display, which may omit details
 * @param cosmetic whether it is known not to affect any case
 */
record ModelProperty(String name, String qualifier, String canonical, String display, boolean cosmetic) {

    /** The same property in two revisions. One side may be null, but not both. */
    record Difference(ModelProperty before, ModelProperty after) {

        ModelProperty either() {
            return after == null ? before : after;
        }

        boolean isCosmetic() {
            return (before == null || before.cosmetic) && (after == null || after.cosmetic);
        }

        boolean isAddedOrRemoved() {
            return before == null || after == null;
        }
    }

    static ModelProperty of(String name, String value, boolean cosmetic) {
        return new ModelProperty(name, "", value, value, cosmetic);
    }
}
