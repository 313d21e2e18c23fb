package org.chancery.processes.comparison;

/** Applies a single change to a model and serialises it with different formatting. */
interface ModelMutator {

    /** @param mayBeCosmetic whether it changed only text, diagram positions or display order */
    record Mutation(String description, boolean mayBeCosmetic) {}

    Mutation mutate();

    String reformat();
}
