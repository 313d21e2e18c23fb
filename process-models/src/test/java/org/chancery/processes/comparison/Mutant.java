package org.chancery.processes.comparison;

/** A model that can be changed in one place, and written in another way. */
interface Mutant {

    /** @param mayBeCosmetic whether it touched nothing but words, places in a drawing or order on a page */
    record Mutation(String what, boolean mayBeCosmetic) {}

    Mutation mutate();

    String respelt();
}
