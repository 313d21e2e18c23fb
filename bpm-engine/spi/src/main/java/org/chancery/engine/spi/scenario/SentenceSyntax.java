package org.chancery.engine.spi.scenario;

/** A sentence of the scenario language, either built in or added by a module. */
public interface SentenceSyntax {

    SentenceWording wording();

    /** Returns whether this is an action rather than an assertion. */
    boolean isAction();

    /** Returns whether indented values may follow the sentence. */
    boolean takesValues();
}
