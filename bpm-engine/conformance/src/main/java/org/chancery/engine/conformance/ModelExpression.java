package org.chancery.engine.conformance;

/**
 * A condition or other expression as written in the model.
 *
 * @param language as given in the model; empty for the default, which is FEEL in DMN and JUEL in BPMN
 */
public record ModelExpression(String text, String language) {

    /** Returns whether the language is FEEL, by name or by its DMN URI. */
    public boolean isFeel() {
        return language.equalsIgnoreCase("feel") || language.contains("/FEEL/") || language.endsWith("feel");
    }
}
