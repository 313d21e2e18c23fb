package org.chancery.processes.comparison;

/** Applies a single change to a model and serialises it with different formatting. */
interface Mutant {

    /** @param mayBeCosmetic whether it changed only text, diagram positions or display order */
    record Mutation(String what, boolean mayBeCosmetic) {}

    Mutation mutate();

    String respelt();
}
